/** Byte-level helpers for the file readers: text decoding, signatures, whitespace and escapes. */
import { rejectFile } from "./vectorTable.ts";

/** A range of bytes: `end` is the first byte after it. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A record or line of a text file. */
export interface TextLine extends Span {
  /** Number of the line in the file, from 1. */
  readonly line: number;
}

export const LINE_FEED = 10;
export const BACKSLASH = 92;

/** A UTF-8 decoder that fails on invalid bytes, and keeps a byte order mark as a character. */
export const strictUtf8Decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

const latin = new TextDecoder("latin1");

/** The text of the bytes, or of a span of them; undefined if its bytes are not valid UTF-8. */
export function tryDecodeUtf8(bytes: Uint8Array, span?: Span): string | undefined {
  try {
    return strictUtf8Decoder.decode(bytes.subarray(span?.start, span?.end));
  } catch {
    return undefined;
  }
}

/** Like {@link tryDecodeUtf8}, but refuses the file and asks for its encoding. */
export function decodeUtf8(bytes: Uint8Array, span?: Span): string {
  return tryDecodeUtf8(bytes, span) ?? rejectFile("The file is not UTF-8 text.", { wantsEncoding: true });
}

/** The bytes as a text with one character for each byte, so that positions in the text are positions in the file. */
export function decodeLatin1(bytes: Uint8Array): string {
  return latin.decode(bytes);
}

/** The bytes of a text that has one character for each byte. */
export function binaryStringToBytes(text: string): Uint8Array {
  return new Uint8Array(text.length).map((_, index) => text.charCodeAt(index));
}

/** True if the bytes from `offset` on match `signature`, which has one character for each byte. */
export function hasSignature(bytes: Uint8Array, signature: string, offset = 0): boolean {
  return [...signature].every((character, step) => bytes[offset + step] === character.charCodeAt(0));
}

/** Position of the first byte of text: 3 after a UTF-8 byte order mark, else 0. */
export function textStart(bytes: Uint8Array): number {
  return hasSignature(bytes, "\xef\xbb\xbf") ? 3 : 0;
}

/** Position of the first byte from `offset` on that is no white space. */
export function skipSpace(bytes: Uint8Array, offset: number): number {
  while (isSpace(bytes[offset])) offset += 1;
  return offset;
}

export function isSpace(byte: number | undefined): boolean {
  return byte === 32 || (byte !== undefined && byte >= 9 && byte <= 13);
}

export function toDataView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

const ESCAPED_CHARACTERS: Readonly<Record<string, string>> = { b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };
/** Matches an escape of PostgreSQL's COPY and of Python: a byte by its octal or hexadecimal number, or a letter. */
const ESCAPE = /\\(?:([0-7]{1,3})|x([\dA-Fa-f]{1,2})|(.))/gs;
/** Matches an escape of MySQL, which has no numbers but 0. */
const MYSQL_ESCAPE = /\\(?:(0)|(?!)()|(.))/gs;

/** The bytes that a text with backslashes stands for. */
export function unescapeBytes(bytes: Uint8Array, isMysql = false): Uint8Array {
  if (!bytes.includes(BACKSLASH)) return bytes;
  const escapedText = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  const text = escapedText.replace(
    isMysql ? MYSQL_ESCAPE : ESCAPE,
    (_, octal?: string, hex?: string, character = "") => {
      if (character !== "") return isMysql && character === "Z" ? "\x1a" : (ESCAPED_CHARACTERS[character] ?? character);
      return String.fromCharCode(Number.parseInt(octal ?? hex ?? "", octal === undefined ? 16 : 8));
    },
  );
  return binaryStringToBytes(text);
}
