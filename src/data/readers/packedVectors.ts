/** Reads vectors stored as raw bytes, base64, hexadecimal or a Python bytes literal. */

import { decodeNumbers, type NumberType, numberType } from "./binaryNumbers.ts";
import { binaryStringToBytes, unescapeBytes } from "./bytes.ts";
import { childAt } from "./nestedValues.ts";

/** A format of numbers in bytes, with its name for a note. */
export interface Packing extends NumberType {
  readonly name: string;
}

const HEX = /^(?:0x|\\x|[xX]')?([\da-f]{4,}|[\dA-F]{4,})'?$/;
const BASE64 = /^[A-Za-z\d+/]{4,}={0,2}$/;
const PYTHON_BYTES = /^(?:bytearray\()?b(["'])(.+)\1\)?$/s;

function bytesInText(text: string): Uint8Array | undefined {
  const [hex, escaped] = [HEX.exec(text)?.[1] ?? "-", PYTHON_BYTES.exec(text)?.[2]];
  const byteAt = (_: number, index: number) => Number.parseInt(hex.slice(2 * index, 2 * index + 2), 16);
  if (hex.length % 2 === 0) return new Uint8Array(hex.length / 2).map(byteAt);
  // Python's b64encode returns bytes too, so base64 may stand inside b'...'.
  if (escaped !== undefined) return bytesInText(escaped) ?? unescapeBytes(binaryStringToBytes(escaped));
  return text.length % 4 === 0 && BASE64.test(text) ? binaryStringToBytes(atob(text)) : undefined;
}

/** The bytes in a cell, also in the objects of Node's `Buffer` and of MongoDB; undefined if it has none. */
export function bytesInCell(cell: unknown): Uint8Array | undefined {
  if (cell instanceof Uint8Array) return cell;
  const data = childAt(cell, "type") === "Buffer" ? childAt(cell, "data") : undefined;
  if (Array.isArray(data)) return Uint8Array.from(data, Number);
  const binary = childAt(cell, "$binary") ?? cell;
  const text = childAt(binary, "base64") ?? binary;
  return typeof text === "string" ? bytesInText(text.trim()) : undefined;
}

/** The vector in MongoDB's binary data of subtype 9, which begins with its format and a count of unused bits. */
export function decodeMongoVector(cell: unknown): ArrayLike<number> | undefined {
  const subtype = childAt(childAt(cell, "$binary"), "subType") ?? childAt(cell, "$type");
  const bytes = Number(subtype) === 9 ? bytesInCell(cell) : undefined;
  if (bytes === undefined) return undefined;
  const [[type, padding = 0], data] = [bytes, bytes.subarray(2)];
  if (type === 0x27 || type === 0x03) return decodeNumbers(data, numberType(type === 0x27 ? "f4" : "i1"));
  const bitAt = (_: unknown, index: number) => ((data[index >> 3] ?? 0) >> (7 - (index & 7))) & 1;
  return type === 0x10 ? Array.from({ length: 8 * data.length - padding }, bitAt) : undefined;
}

/** The formats that bytes may have, the most likely first. Vespa writes its numbers big-endian. */
const PACKINGS: readonly Packing[] = [
  { name: "float32", ...numberType("f4") },
  { name: "float64", ...numberType("f8") },
  { name: "big-endian bfloat16", byteSize: 2, read: (view, offset) => floatOfBits(view.getInt16(offset) << 16) },
  { name: "big-endian float32", ...numberType("f4", false) },
  { name: "big-endian float64", ...numberType("f8", false) },
  { name: "float16", ...numberType("f2") },
];

function floatOfBits(bits: number): number {
  return new Float32Array(Int32Array.of(bits).buffer)[0] ?? 0;
}

/** True if the numbers have the sizes of embeddings. In a wrong format many are huge or tiny, or every other is 0. */
function lookLikeEmbeddings(values: readonly number[], largest: number): boolean {
  const sizes = values.map(Math.abs);
  const implausibleSizes = sizes.filter((size) => size !== 0 && !(size > 1e-7));
  const isBlank = (start: number) =>
    sizes.length > 3 && sizes.every((size, index) => index % 2 === start || size === 0);
  if (implausibleSizes.length * 10 > sizes.length || isBlank(0) || isBlank(1)) return false;
  return sizes.some((size) => size > 1e-3) && !sizes.some((size) => size >= largest);
}

/** Minimum dimension if the column name does not suggest vectors, because short words are valid base64 too. */
const MIN_UNNAMED_DIMENSION = 4;

/**
 * Guesses the number format of a byte column, or returns undefined if it holds no vectors. The more strongly the column
 * name suggests vectors (lower `rank`), the more formats are tried. Any bytes are valid int8.
 */
export function detectPacking(cells: readonly unknown[], rank: number): Packing | undefined {
  const byteArrays = cells.map(bytesInCell).filter((bytes) => bytes !== undefined);
  if (byteArrays.length * 2 <= cells.length) return undefined;
  const packing = PACKINGS.slice(0, rank < 4 ? undefined : 2).find((type) => {
    if (
      byteArrays.some(
        ({ length }) => length % type.byteSize > 0 || (rank > 2 && length < MIN_UNNAMED_DIMENSION * type.byteSize),
      )
    )
      return false;
    const values = byteArrays.flatMap((bytes) => [...decodeNumbers(bytes.subarray(0, 1 << 12), type)]);
    return lookLikeEmbeddings(values, type.byteSize === 2 ? 100 : 1e6);
  });
  const areDigits = rank < 3 && cells.every((cell) => typeof cell === "string" && /^[\da-f]+$/i.test(cell));
  return packing ?? (areDigits ? { name: "int8", ...numberType("i1") } : undefined);
}
