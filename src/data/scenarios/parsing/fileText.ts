/** Decodes scenario files in the encodings that text editors commonly save. */
import { createFileDecoder } from "../../formats/textDecoder.ts";
import type { ScenarioResult } from "../scenario.ts";

/** Limit of bytes in a file. Every JavaScript engine can hold a text of this size. */
const MAX_FILE_BYTES = 400_000_000;

/** The text of a file in UTF-8, or in UTF-16 with a byte order mark, as editors save it. */
export function decodeTextFile(bytes: Uint8Array): ScenarioResult<string> {
  if (bytes.length > MAX_FILE_BYTES) {
    return { ok: false, problem: `the file is too large. The limit is ${MAX_FILE_BYTES / 1_000_000} MB of text` };
  }
  const decoder = createFileDecoder(bytes);
  const problem = `the file is not ${decoder.encoding.toUpperCase()} text. Save it as UTF-8`;
  try {
    const text = decoder.decode(bytes);
    // A zero is valid UTF-8, but only a binary file or another encoding has one.
    return text.includes("\0") ? { ok: false, problem } : { ok: true, value: text };
  } catch {
    return { ok: false, problem };
  }
}
