/** Converts texts in any encoding to UTF-8, so that the readers handle only UTF-8. */
import { concatBytes } from "../../base/concatBytes.ts";
import { hasSignature, textStart, tryDecodeUtf8 } from "./bytes.ts";
import { rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** Number of bytes that are decoded at a time, so that a large file never becomes one string. */
const CHUNK_BYTES = 1 << 20;

function encodingFromBom(bytes: Uint8Array): string | undefined {
  if (textStart(bytes) > 0) return "utf-8";
  if (hasSignature(bytes, "\xff\xfe")) return "utf-16le";
  return hasSignature(bytes, "\xfe\xff") ? "utf-16be" : undefined;
}

/** True for UTF-16 without a byte order mark: there every other byte of Latin text is zero, and no other. */
function looksLikeUtf16(bytes: Uint8Array): boolean {
  const head = [...bytes.subarray(0, 64)];
  const countZeros = (start: number) => head.filter((byte, index) => byte === 0 && index % 2 === start).length;
  return head.length >= 4 && Math.abs(countZeros(0) - countZeros(1)) * 3 > head.length;
}

/** True if the first bytes are no text: they have control characters, and are neither UTF-8 nor UTF-16. */
export function isBinary(bytes: Uint8Array, { encoding = "" }: VectorReadOptions): boolean {
  if (encodingFromBom(bytes) !== undefined || looksLikeUtf16(bytes) || /16/.test(encoding)) return false;
  const head = bytes.subarray(0, 1 << 12);
  const controlCount = head.filter((byte) => byte < 9).length;
  return (
    controlCount > 0 && (controlCount * 4 > head.length || new TextDecoder().decode(head).split("\ufffd").length > 3)
  );
}

function refuseText(message: string): never {
  rejectFile(message, { wantsEncoding: true });
}

function decoderOf(encoding: string): TextDecoder {
  try {
    return new TextDecoder(encoding, { fatal: true });
  } catch {
    refuseText(`Unknown encoding ${JSON.stringify(encoding)}. Use a name such as windows-1252, shift_jis or utf-16le.`);
  }
}

/** Gives each byte the character of the same number, so "€" and curly quotes become control characters. */
function decodeAsCodePoints(bytes: Uint8Array): string {
  return new TextDecoder("utf-16le").decode(Uint16Array.from(bytes));
}

/** Converts text to UTF-8. A byte order mark takes precedence over the user's choice of encoding. */
export function asUtf8(bytes: Uint8Array, { encoding, queries = false, isLatin1 }: VectorReadOptions): Uint8Array {
  const declaredEncoding = encodingFromBom(bytes) ?? encoding;
  if (declaredEncoding === undefined && looksLikeUtf16(bytes)) {
    refuseText("The file seems to be UTF-16 without a byte order mark: choose the encoding utf-16le or utf-16be.");
  }
  const decoder = decoderOf(declaredEncoding ?? "utf-8");
  // The chosen encoding applies to the data file. A query file may already be UTF-8.
  if (decoder.encoding === "utf-8" || (queries && tryDecodeUtf8(bytes) !== undefined)) return bytes;
  // Some versions of Node decode windows-1252 as Latin-1 unless the decoder has streamed.
  decoder.decode(new Uint8Array(), { stream: true });
  const pieces: Uint8Array[] = [];
  for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
    try {
      const chunk = bytes.subarray(offset, offset + CHUNK_BYTES);
      const text =
        isLatin1 && decoder.encoding === "windows-1252"
          ? decodeAsCodePoints(chunk)
          : decoder.decode(chunk, { stream: offset + CHUNK_BYTES < bytes.length });
      pieces.push(new TextEncoder().encode(text));
    } catch {
      refuseText(`The file is not ${decoder.encoding} text: there is an invalid character after byte ${offset}.`);
    }
  }
  return concatBytes(pieces);
}
