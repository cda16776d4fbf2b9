/** Classifies and decodes cell values, so that numbers, lists and bytes mean the same in every file format. */

import { decodeNumbers } from "./binaryNumbers.ts";
import { tryDecodeUtf8 } from "./bytes.ts";
import { detectListKind, isInteger, isMissing, parseCellNumber, parseNumberList, quoteCell } from "./cellParsing.ts";
import { cellAt, childAt, childCount, childEntries, isNested, isRecord, unwrapTypeTag } from "./nestedValues.ts";
import { bytesInCell, decodeMongoVector, detectPacking, type Packing } from "./packedVectors.ts";

/** The number in a cell; undefined if it has none. */
export function cellNumber(cell: unknown): number | undefined {
  if (typeof cell === "string") return parseCellNumber(cell);
  return typeof cell === "number" || typeof cell === "bigint" ? Number(cell) : undefined;
}

/** The text in a cell, with all digits of a number; undefined for a cell that is neither. */
export function cellLabel(cell: unknown): string | undefined {
  if (typeof cell === "bigint" || (typeof cell === "number" && Number.isFinite(cell))) return String(cell);
  if (cell instanceof Uint8Array) return tryDecodeUtf8(cell);
  return typeof cell === "string" ? cell : undefined;
}

/** For error messages: the quoted text, or the kind of value. */
export function describeCell(cell: unknown): string {
  if (typeof cell === "string") return quoteCell(cell);
  if (cell instanceof Uint8Array) return `a cell of ${cell.length} bytes`;
  if (isSparse(cell)) return "a sparse vector";
  if (isRecord(cell)) return "an object";
  return elementsOf(cell) === undefined ? String(cell ?? null) : "a list";
}

/** True for a vector of Spark, Pinecone or Qdrant that lists only the numbers that are not 0. */
function isSparse(cell: unknown): boolean {
  return ["indices", "values"].every((name) => elementsOf(childAt(cell, name)) !== undefined);
}

function isTypedList(cell: unknown): cell is ArrayLike<number | bigint> {
  return ArrayBuffer.isView(cell) && !(cell instanceof Uint8Array);
}

/** The elements of a list, or of a record with the keys 0, 1, 2..., as JSON has a Float32Array. */
function elementsOf(cell: unknown): ArrayLike<unknown> | undefined {
  if (isTypedList(cell)) return cell;
  const isCounted = cell instanceof Map && cell.has("0") && cell.has(String(cell.size - 1));
  if (!Array.isArray(cell) && !isCounted) return undefined;
  if (Array.isArray(cell) && areNumbers(cell)) return cell;
  const elements: unknown[] = [];
  // A list of lists is no vector, however long it is, so its later parts are not parsed.
  while (elements.length < childCount(cell) && !isNested(elements.at(-2)))
    elements.push(cellAt(cell, [`${elements.length}`]));
  return elements;
}

function areNumbers(list: ArrayLike<unknown>): list is ArrayLike<number> {
  return Array.isArray(list) ? list.every((item) => typeof item === "number") : typeof list[0] === "number";
}

/**
 * The numbers of the vector in a cell, or the reason why it has none. `packing` is the format of its column's bytes.
 */
export function parseCellVector(cell: unknown, packing?: Packing): ArrayLike<number> | string {
  if (isMissing(cell) || Number.isNaN(cellNumber(cell) ?? 0)) return [];
  const bytes = packing && bytesInCell(cell);
  if (packing && bytes && bytes.length % packing.byteSize === 0) return decodeNumbers(bytes, packing);
  if (typeof cell === "string") return parseNumberList(cell);
  const list = elementsOf(cell) ?? decodeMongoVector(cell);
  if (list === undefined) return `${describeCell(cell)} is not a list of numbers`;
  if (areNumbers(list)) return list;
  // Some programs return a list of vectors even for one text.
  if (list.length === 1 && typeof list[0] === "object" && elementsOf(list[0]) !== undefined)
    return parseCellVector(list[0]);
  const numbers = Array.from(list, (item) => (item === null ? Number.NaN : cellNumber(item)));
  const invalidIndex = numbers.indexOf(undefined);
  return areNumbers(numbers)
    ? numbers
    : `number ${invalidIndex + 1} of the vector is ${describeCell(list[invalidIndex])}`;
}

/** True if a cell gave numbers. `[]`, `[null]` and `[NaN, NaN]` stand for a missing vector. */
export function isPresentVector(vector: ArrayLike<number> | string): vector is ArrayLike<number> {
  if (typeof vector === "string" || vector.length === 0) return false;
  return !Number.isNaN(vector[0]) || !Array.from(vector).every(Number.isNaN);
}

/**
 * The content of a cell or column. "list" is a vector; "bare" is several numbers without brackets, which could also be
 * an ordinary text.
 */
export type CellKind = "empty" | "integer" | "number" | "list" | "bare" | "text" | "other";

export function cellKind(cell: unknown): CellKind {
  if (typeof cell === "string") {
    if (cell.trim() === "") return "empty";
    return isInteger(cell)
      ? "integer"
      : parseCellNumber(cell) === undefined
        ? (detectListKind(cell) ?? "text")
        : "number";
  }
  if (cellNumber(cell) !== undefined) return Number.isInteger(cellNumber(cell)) ? "integer" : "number";
  const list = Array.from(elementsOf(cell) ?? decodeMongoVector(cell) ?? [cell]).filter((item) => !isMissing(item));
  if (list.length === 0) return "empty";
  // A list of mostly numbers is a vector, perhaps a damaged one. With a text first, it is a row with an id.
  const numbers = list.filter((item) => cellNumber(item) !== undefined);
  return Object.is(numbers[0], list[0]) && numbers.length * 2 >= list.length && !list.some(isNested) ? "list" : "other";
}

export function isNumeric(kind: CellKind | undefined): boolean {
  return kind === "integer" || kind === "number";
}

/** The kind of a column, by most of its cells. `rank` is the evidence in its name that it holds vectors. */
export function columnKind(cells: readonly unknown[], rank: number): { kind: CellKind; packing?: Packing | undefined } {
  const filledCells = cells.filter((cell) => !isMissing(cell));
  const kinds = filledCells.map(cellKind).filter((kind) => kind !== "empty");
  const count = (expectedKind: CellKind) => kinds.filter((kind) => kind === expectedKind).length;
  if (kinds.length === 0) return { kind: "empty" };
  if (kinds.filter(isNumeric).length * 2 >= cells.length) return { kind: count("number") > 0 ? "number" : "integer" };
  const kind =
    (["list", "bare", "other"] as const).find((candidate) => count(candidate) * 2 + Number(rank < 4) > kinds.length) ??
    "text";
  const packing = kind === "text" || kind === "other" ? detectPacking(filledCells, rank) : undefined;
  return packing === undefined ? { kind } : { kind: "list", packing };
}

/** False for a record, whose parts are cells. With `isRow`, so is a list that begins with an id: ["ant", [0.5, 1]]. */
export function isCell(value: unknown, isRow = false): boolean {
  const isTuple = isRow && Array.isArray(value) && cellLabel(value[0]) !== undefined;
  if (!isTuple && !isRecord(unwrapTypeTag(value))) return true;
  return isSparse(value) || bytesInCell(value) !== undefined || cellKind(value) === "list";
}

/** In a record with more children than this, nested records are treated as rows of another table. */
const MAX_NESTED_FIELDS = 100;

/** The paths to the cells of a nested value: `{"a": {"b": 1}}` has one, a and b. A vector is one cell. */
export function* fieldPaths(value: unknown, path: readonly string[] = []): Generator<readonly string[]> {
  if (isCell(value)) return yield path;
  for (const [name, part] of childEntries(value)) {
    if (childCount(value) <= MAX_NESTED_FIELDS || !isRecord(unwrapTypeTag(part)))
      yield* fieldPaths(part, [...path, name]);
  }
}
