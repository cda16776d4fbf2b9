/** Reads files for commands. */
import { readFileSync } from "node:fs";
import { errorMessage } from "../base/formatText.ts";

/** Returns the file's bytes, or an error message. */
export function tryReadFile(path: string, folderAdvice = ""): Uint8Array | string {
  try {
    return readFileSync(path);
  } catch (error) {
    const code = error instanceof Error && "code" in error ? error.code : undefined;
    if (code === "EISDIR") return `is a folder: name a file in it. ${folderAdvice}`.trim();
    return `cannot be read: ${code === "ENOENT" ? "there is no such file" : errorMessage(error)}`;
  }
}
