/** Decides how the bytes of a user's file become text. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

/**
 * The decoder for a file: by its byte order mark, else in the encoding that the user chose, else in UTF-8. The decoder
 * throws on invalid bytes. Throws a `RangeError` if `chosenEncoding` is unknown.
 */
export function createFileDecoder(bytes: Uint8Array, chosenEncoding?: string): TextDecoder {
  return new TextDecoder(getBOMEncoding(bytes) ?? chosenEncoding ?? "utf-8", { fatal: true });
}

/** Replaces invalid bytes, so the text serves only to recognise a file's format before the file is decoded. */
export function peekText(bytes: Uint8Array): string {
  return new TextDecoder(createFileDecoder(bytes).encoding).decode(bytes);
}
