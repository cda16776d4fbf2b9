/** Converts a text file to UTF-8, so that the readers handle nothing else. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { concatBytes } from "../../base/concatBytes.ts";
import { createFileDecoder, peekText } from "../formats/textDecoder.ts";
import { type ReadResult, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** Number of bytes that are decoded at a time, so that a large file never becomes one string. */
const CHUNK_BYTES = 1 << 20;
/** Number of bytes that tell a binary file from a text file. */
const SNIFF_BYTES = 1 << 12;
const TAB = 9;
const SPACE = 32;

function createDecoder(bytes: Uint8Array, encoding: string | undefined): TextDecoder {
  try {
    return createFileDecoder(bytes, encoding);
  } catch {
    rejectFile(`Unknown encoding ${JSON.stringify(encoding)}.`, { wantsEncoding: true });
  }
}

/** True if about every other byte is a control character. Real tabs and line breaks fall on both even and odd offsets. */
function hasAlternatingControls(bytes: Uint8Array): boolean {
  const countControls = (parity: number): number =>
    bytes.filter((byte, offset) => byte < SPACE && offset % 2 === parity).length;
  return Math.abs(countControls(0) - countControls(1)) * 4 > bytes.length;
}

/** True if the first bytes are no text: they have many control characters, or some among invalid UTF-8. */
export function isBinary(bytes: Uint8Array, encoding: string | undefined, kind: "vectors" | "texts"): boolean {
  if (getBOMEncoding(bytes) !== null || createDecoder(bytes, encoding).encoding.startsWith("utf-16")) return false;
  const head = bytes.subarray(0, SNIFF_BYTES);
  const controlCount = head.filter((byte) => byte < TAB).length;
  if (controlCount === 0) return false;
  // Any lines would pass as texts, even garbled ones. The readers of vectors refuse those for their lack of numbers.
  if (kind === "texts" && hasAlternatingControls(head)) return true;
  return controlCount * 4 > head.length || peekText(head).split("\ufffd").length > 3;
}

export function toUtf8(
  bytes: Uint8Array,
  { encoding, sample, model }: VectorReadOptions = {},
): ReadResult<{ readonly text: Uint8Array }> {
  const decoder = createDecoder(bytes, encoding);
  // A file in UTF-8 is only checked, because a copy would double the memory that the file takes.
  const isUtf8 = decoder.encoding === "utf-8";
  // A sample, or the reading of a stored import, needs only its own rows to be valid, and the readers check those.
  if (isUtf8 && (sample ?? model) !== undefined) return { ok: true, text: bytes };
  const pieces: Uint8Array[] = [];
  try {
    for (let start = 0; start < bytes.length; start += CHUNK_BYTES) {
      const end = start + CHUNK_BYTES;
      const piece = decoder.decode(bytes.subarray(start, end), { stream: end < bytes.length });
      if (!isUtf8) pieces.push(new TextEncoder().encode(piece));
    }
  } catch {
    const message = `The file is not ${decoder.encoding.toUpperCase()} text.`;
    return { ok: false, problem: { message, wantsEncoding: true } };
  }
  return { ok: true, text: isUtf8 ? bytes : concatBytes(pieces) };
}
