/** Reads files for commands. */
import { readFileSync } from "node:fs";
import { errorWords } from "../base/wording.ts";

/** The content of the file at `path`, or a text that says why it cannot be read. */
export function bytesIn(path: string): Uint8Array | string {
  try {
    return readFileSync(path);
  } catch (error) {
    return `cannot be read: ${errorWords(error)}`;
  }
}
