/** Turns the other ways in which JSON holds a table into lists of rows: tensors, rows beside names, and columns. */
import { groupsByPrefix, ID_NAMES, plainName } from "./names.ts";
import { entriesIn, isNested, keysOf, partAt, sizeOf } from "./nested.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { countWords, refuse } from "./table.ts";
import { cellKind, cellNumber, vectorIn } from "./vectors.ts";

/** The rows of a tensor, which is an object with a flat list and its shape. */
function tensorRows(object: ReadonlyMap<string, unknown>): unknown {
  const shape = partAt(object, "dims") ?? partAt(object, "shape");
  if (!Array.isArray(shape) || shape.length === 0 || !shape.every(Number.isInteger)) return undefined;
  const size = shape.reduce((product: number, length: number) => product * length, 1);
  const width = Number(shape.at(-1));
  for (const [, flat] of entriesIn(object)) {
    const numbers = flat !== shape && cellKind(flat) === "list" ? vectorIn(flat) : "";
    if (typeof numbers === "string" || numbers.length !== size || width < 1) continue;
    const list = Array.from(numbers);
    return Array.from({ length: size / width }, (_, row) => list.slice(row * width, (row + 1) * width));
  }
  return undefined;
}

/** The object with its rows as records, if they are lists whose names are in `columns`, as pandas can write them. */
function withNamedRows(object: ReadonlyMap<string, unknown>): unknown {
  const columns = partAt(object, "columns");
  if (!Array.isArray(columns) || columns.some(isNested) || columns.join() === keysOf(columns).join()) return undefined;
  const isRow = (row: unknown): row is unknown[] => Array.isArray(row) && row.length === columns.length;
  const [key, rows] = [...entriesIn(object)].find(([, part]) => Array.isArray(part) && isRow(partAt(part, "0"))) ?? [];
  const named = (row: unknown) => (isRow(row) ? new Map(columns.map((name, at) => [String(name), row[at]])) : row);
  const records = keysOf(rows).map((at) => () => named(partAt(rows, at)));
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

function firstCells(column: unknown): readonly unknown[] {
  return Array.from(entriesIn(column, SAMPLE_ROWS), ([, cell]) => cell).filter((cell) => cell !== null);
}

function isNumbers(column: unknown): boolean {
  const cells = firstCells(column);
  return cells.length > 0 && cells.every((cell) => cellNumber(cell) !== undefined);
}

/** A text that is equal for the columns of one table: their length and their first key. */
function shapeOf(column: unknown): string {
  return `${sizeOf(column)} ${Array.isArray(column) || [...entriesIn(column, 1)][0]?.[0]}`;
}

/**
 * Tells if the lists of numbers in an object are the columns of a table, or vectors with their ids as keys. Columns
 * stand beside texts or ids, or have numbered names. "unclear" means that both the outer and the inner keys count.
 */
export function directionOf(object: unknown): "rows" | "columns" | "unclear" {
  const members = [...entriesIn(object, SAMPLE_ROWS)].filter(([, part]) => sizeOf(part) > 0);
  const numbers = members.filter(([, part]) => isNumbers(part));
  const [[, first] = []] = numbers;
  const isAlike = ([, part]: JsonMember) => shapeOf(part) === shapeOf(first);
  if (numbers.length < 2 || !numbers.every(isAlike)) return "rows";
  const others = members
    .filter((member) => !numbers.includes(member) && isAlike(member))
    .flatMap(([, part]) => firstCells(part));
  const prefix = countedPrefix(numbers.map(([name]) => name));
  if (!prefix && others.some((cell) => isNested(cell) || cellKind(cell) === "list")) return "rows";
  // A dictionary of word vectors may contain the word "id", with a vector like all others.
  const whole = numbers.filter(([, part]) => firstCells(part).every(Number.isInteger));
  const hasIds = whole.length < numbers.length && whole.some(([name]) => ID_NAMES.includes(plainName(name)));
  if (others.length > 0 || hasIds) return "columns";

  if (prefix === undefined || Array.isArray(first)) return prefix ? "columns" : "rows";
  const inner = keysOf(first);
  if (inner[0] === "0") return prefix === "" ? "unclear" : "columns";
  return countedPrefix(inner) ? "rows" : "columns";
}

/** The rows of a table that an object holds by columns. */
export function rowsOfColumns(object: unknown): unknown {
  const all = [...entriesIn(object)].filter(([, part]) => isNested(part));
  const [, first] = all.find(([, part]) => isNumbers(part)) ?? [];
  const [name, wrong] = all.find(([, part]) => isNumbers(part) && sizeOf(part) !== sizeOf(first)) ?? [];
  if (name) refuse(`Column ${name} has ${countWords(sizeOf(wrong), "row")}; those before it have ${sizeOf(first)}.`);
  const columns = all.filter(([, part]) => sizeOf(part) === sizeOf(first));
  const rowAt = (key: string) => () => new Map(columns.map(([own, cells]) => [own, partAt(cells, key)]));
  return Array.isArray(first) ? keysOf(first).map(rowAt) : new Map(keysOf(first).map((key) => [key, rowAt(key)]));
}
