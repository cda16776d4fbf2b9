/** Reads files for commands. */
import { readFileSync } from "node:fs";
import { errorMessage } from "../base/formatText.ts";

/** Returns the file's bytes, or an error message. */
export function tryReadFile(path: string): Uint8Array | string {
  try {
    return readFileSync(path);
  } catch (error) {
    const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
    return `cannot be read: ${isMissing ? "there is no such file" : errorMessage(error)}`;
  }
}
