/** Decodes scenario files in the encodings that text editors commonly save. */
import type { ScenarioResult } from "../scenario.ts";

function encodingOf([firstByte, secondByte]: Uint8Array): string {
  if (firstByte === 0xff && secondByte === 0xfe) return "utf-16le";
  return firstByte === 0xfe && secondByte === 0xff ? "utf-16be" : "utf-8";
}

/** Limit of bytes in a file. Every JavaScript engine can hold a text of this size. */
const MAX_FILE_BYTES = 400_000_000;

/** The text of a file in UTF-8, or in UTF-16 with a byte order mark, as editors save it. */
export function decodeTextFile(bytes: Uint8Array): ScenarioResult<string> {
  if (bytes.length > MAX_FILE_BYTES) {
    return { ok: false, problem: `the file is too large. The limit is ${MAX_FILE_BYTES / 1_000_000} MB of text` };
  }
  const encoding = encodingOf(bytes);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return { ok: false, problem: `the file is not ${encoding.toUpperCase()} text. Save it as UTF-8` };
  }
  // Plain text in UTF-16 has a zero in every other byte, which never occurs in UTF-8.
  return text.includes("\0")
    ? { ok: false, problem: "the file seems to be UTF-16 text without a byte order mark. Save it as UTF-8" }
    : { ok: true, value: text };
}
