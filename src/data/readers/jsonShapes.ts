/**
 * Converts other JSON table layouts to lists of rows: flat tensors, rows with separate column names, and columnar
 * objects.
 */

import { cellKind, cellNumber, parseCellVector } from "./cellValues.ts";
import { groupsByPrefix, ID_NAMES, normalizeColumnName } from "./columnNames.ts";
import { childAt, childCount, childEntries, childKeys, isNested } from "./nestedValues.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { formatCountedNoun, rejectFile } from "./vectorTable.ts";

/** The rows of a tensor, which is an object with a flat list and its shape. */
function tensorRows(object: ReadonlyMap<string, unknown>): unknown {
  const shape = childAt(object, "dims") ?? childAt(object, "shape");
  if (!Array.isArray(shape) || shape.length === 0 || !shape.every(Number.isInteger)) return undefined;
  const size = shape.reduce((product: number, length: number) => product * length, 1);
  const width = Number(shape.at(-1));
  for (const [, flatValues] of childEntries(object)) {
    const numbers = flatValues !== shape && cellKind(flatValues) === "list" ? parseCellVector(flatValues) : "";
    if (typeof numbers === "string" || numbers.length !== size || width < 1) continue;
    const list = Array.from(numbers);
    return Array.from({ length: size / width }, (_, row) => list.slice(row * width, (row + 1) * width));
  }
  return undefined;
}

/** The object with its rows as records, if they are lists whose names are in `columns`, as pandas can write them. */
function withNamedRows(object: ReadonlyMap<string, unknown>): unknown {
  const columns = childAt(object, "columns");
  if (!Array.isArray(columns) || columns.some(isNested) || columns.join() === childKeys(columns).join())
    return undefined;
  const isRow = (row: unknown): row is unknown[] => Array.isArray(row) && row.length === columns.length;
  const [key, rows] =
    [...childEntries(object)].find(([, part]) => Array.isArray(part) && isRow(childAt(part, "0"))) ?? [];
  const withColumnNames = (row: unknown) =>
    isRow(row) ? new Map(columns.map((name, index) => [String(name), row[index]])) : row;
  const records = childKeys(rows).map((rowKey) => () => withColumnNames(childAt(rows, rowKey)));
  return key && new Map([...object].filter(([name]) => name !== "columns")).set(key, records);
}

/** An object that has just been parsed, or the list of rows for which it stands. */
export function asRows(object: ReadonlyMap<string, unknown>): unknown {
  return tensorRows(object) ?? withNamedRows(object) ?? object;
}

/** Matches the part before the number in names of columns such as `dim_0`, `v12` or `feature 3`. */
const VECTOR_PREFIX = /^(?:|[defvx]|dim\w*|emb\w*|vec\w*|feat\w*|pc|comp\w*|col\w*)[ _.-]?$/i;

/** The name before the numbers, if most names count from 0 or 1 as the columns of a vector do. */
function countedPrefix(names: readonly string[]): string | undefined {
  const counts = ([prefix, { length }]: readonly [string, readonly number[]]) =>
    length > 1 && length * 2 > names.length && names.includes(`${prefix}1`) && VECTOR_PREFIX.test(prefix);
  return [...groupsByPrefix(names)].find(counts)?.[0];
}

export type JsonMember = readonly [name: string, part: unknown];

export function firstCells(column: unknown): readonly unknown[] {
  return Array.from(childEntries(column, SAMPLE_ROWS), ([, cell]) => cell).filter((cell) => cell !== null);
}

function isNumbers(column: unknown): boolean {
  const cells = firstCells(column);
  return cells.length > 0 && cells.every((cell) => cellNumber(cell) !== undefined);
}

/** A text that is equal for the columns of one table: their length and their first key. */
export function shapeOf(column: unknown): string {
  return `${childCount(column)} ${Array.isArray(column) || [...childEntries(column, 1)][0]?.[0]}`;
}

/**
 * Decides whether an object's number lists are table columns or vectors keyed by id. Columns appear next to texts or
 * ids, or have numbered names. "unclear" means that both the outer and inner keys are indices.
 */
export function detectOrientation(object: unknown): "rows" | "columns" | "unclear" {
  const members = [...childEntries(object, SAMPLE_ROWS)].filter(([, part]) => childCount(part) > 0);
  const numbers = members.filter(([, part]) => isNumbers(part));
  const [[, firstPart] = []] = numbers;
  const hasSameShape = ([, part]: JsonMember) => shapeOf(part) === shapeOf(firstPart);
  if (numbers.length < 2 || !numbers.every(hasSameShape)) return "rows";
  const otherMembers = members
    .filter((member) => !numbers.includes(member) && hasSameShape(member))
    .flatMap(([, part]) => firstCells(part));
  const prefix = countedPrefix(numbers.map(([name]) => name));
  if (!prefix && otherMembers.some((cell) => isNested(cell) || cellKind(cell) === "list")) return "rows";
  // A dictionary of word vectors may contain the word "id", with a vector like all others.
  const integerParts = numbers.filter(([, part]) => firstCells(part).every(Number.isInteger));
  const hasIds =
    integerParts.length < numbers.length && integerParts.some(([name]) => ID_NAMES.includes(normalizeColumnName(name)));
  if (otherMembers.length > 0 || hasIds) return "columns";

  if (prefix === undefined || Array.isArray(firstPart)) return prefix ? "columns" : "rows";
  const innerKeys = childKeys(firstPart);
  if (innerKeys[0] === "0") return prefix === "" ? "unclear" : "columns";
  return countedPrefix(innerKeys) ? "rows" : "columns";
}

/** The rows of a table that an object holds by columns. */
export function transposeColumns(object: unknown): unknown {
  const nestedParts = [...childEntries(object)].filter(([, part]) => isNested(part));
  const [, firstPart] = nestedParts.find(([, part]) => isNumbers(part)) ?? nestedParts[0] ?? [];
  const [name, mismatchedPart] =
    nestedParts.find(([, part]) => isNumbers(part) && childCount(part) !== childCount(firstPart)) ?? [];
  if (name)
    rejectFile(
      `Column ${name} has ${formatCountedNoun(childCount(mismatchedPart), "row")}; the earlier columns have ${childCount(firstPart)}.`,
    );
  const columns = nestedParts.filter(([, part]) => childCount(part) === childCount(firstPart));
  const rowAt = (key: string) => () => new Map(columns.map(([columnName, cells]) => [columnName, childAt(cells, key)]));
  return Array.isArray(firstPart)
    ? childKeys(firstPart).map(rowAt)
    : new Map(childKeys(firstPart).map((key) => [key, rowAt(key)]));
}
