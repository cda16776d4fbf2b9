/** Tells embeddings, including damaged ones, from prices, ratings and the numbers in sentences. */
import { formatColumnNames, isMissing } from "./cellParsing.ts";
import { cellLabel, cellNumber, isNumeric, isPresentVector, parseCellVector } from "./cellValues.ts";
import { isQuantityName, splitColumnName } from "./columnNames.ts";
import type { SheetColumn, SheetSurvey } from "./sheet.ts";
import { findMainColumnGroup, WIDE_TABLE_MIN_COLUMNS } from "./vectorColumns.ts";

const VECTOR_WORD = /^(?:embs?|embeddings?|vecs?|vectors?)$/;
const AXIS_WORD = /^(?:[xyz]|red|green|blue|dim|pca?|umap|tsne)$/;
/** Matches the words in numbered names such as `v1` and `feature1`, but not in `score1` or `week1`. */
const COMPONENT_WORD = /^(?:.{1,3}$|feat|comp|dim|coord|col|val|axis|factor|embed)/;
/** A wide table with this many columns of texts may be a catalogue. A matrix of terms has only a label or two. */
const CATALOGUE_TEXT_COLUMNS = 3;
/** How much of a cell is examined. */
const SNIFF_CHARACTERS = 400;

/** The share of the filled cells that pass `test`, or 0 if there are none. */
export function shareOfCells(cells: readonly unknown[], test: (text: string) => boolean): number {
  const texts = cells.map((cell) => cellLabel(cell)?.trim().slice(0, SNIFF_CHARACTERS) ?? "").filter(Boolean);
  return texts.filter(test).length / Math.max(1, texts.length);
}

export function countWords(text: string): number {
  return text.trim().split(/\s+/).length;
}

/** True for a vector in any notation, perhaps with a label: "ant 0.5 -1", but not "Socks cost 9.50, or 8.50 each". */
function isRowOfNumbers(text: string): boolean {
  if (/(?:\d\.\d{3,20}(?:e-?\d+)?[\s,;|]+[-+]?){2}\d\.\d{3}/.test(text)) return true;
  if (/\b0\.\d+(?: +|[,;|])-?\d\.\d+\]?$/.test(text)) return true;
  const parts = text.split(/[\s,;|[\](){}"'=]+/).filter(Boolean);
  const numbers = parts.filter((part) => cellNumber(part.replace(/^\d+:(?=-?\d*\.)/, "")) !== undefined).length;
  return numbers > 1 && numbers * 3 >= parts.length * 2;
}

/** True if the cells of a column are rows of numbers that were not split. */
export function holdsRowsOfNumbers({ cells }: Pick<SheetColumn, "cells">): boolean {
  return shareOfCells(cells, isRowOfNumbers) >= 0.5;
}

function hasNameWord({ name }: SheetColumn, pattern: RegExp): boolean {
  return splitColumnName(name).some((word) => pattern.test(word));
}

/** True if most cells begin with a word, unlike codes and packed numbers. */
function holdsWords({ cells }: SheetColumn): boolean {
  return shareOfCells(cells, (text) => !isMissing(text) && /^\p{L}[\p{L}'_-]{1,19}(?:,? |\.?$)/u.test(text)) > 0.5;
}

/** True for amounts such as 3.99, 9.50 and 24.5. Toy vectors have whole or smaller numbers, real ones more decimals. */
function holdsPrices({ cells }: SheetColumn): boolean {
  return (
    shareOfCells(cells, (text) => /^\d+(?:\.\d\d?)?$/.test(text)) === 1 &&
    shareOfCells(cells, (text) => text.includes(".")) > 0 &&
    shareOfCells(cells, (text) => /^[1-9](?:\d|\.\d[09])/.test(text)) > 0.5
  );
}

/** True for a column whose name or cells suggest vectors, even if they cannot be parsed. */
export function suggestsVectors(column: SheetColumn, { columns }: SheetSurvey): boolean {
  if (isNumeric(column.kind) || isQuantityName(column.name)) return false;
  if (VECTOR_WORD.test(splitColumnName(column.name).at(-1) ?? "") && !holdsWords(column)) return true;
  const hasFractions = shareOfCells(column.cells, (text) => /\d\.\d+[^\d.]+\d+\.\d/.test(text)) >= 0.5;
  return (hasFractions || columns.length === 1) && holdsRowsOfNumbers(column);
}

function isEmbeddingList(column: SheetColumn): boolean {
  const { name, cells, kind, rank, packing } = column;
  const lists = cells.map((cell) => parseCellVector(cell, packing)).filter(isPresentVector);
  if (hasNameWord(column, VECTOR_WORD)) return true;
  // A shop's export may have a column of keywords in which every cell is "[]".
  if (lists.every(({ length }) => length === 1)) return rank < 3;
  if (lists.every(({ length }) => length >= WIDE_TABLE_MIN_COLUMNS)) return true;
  // "9,50" and "1,299.50" are prices.
  if (
    isQuantityName(name) ||
    shareOfCells(cells, (text) => /^\d[\d.]*,\d\d$|^\d+(?:,\d{3})+(?:\.\d\d)?$/.test(text)) > 0.5
  )
    return false;
  return (
    (kind === "list" && (rank < 3 || !name || /^(?:v|\d+)$/.test(name))) ||
    lists.some((list) => Array.from(list).some((value) => value % 1))
  );
}

/** Judges one column of lists, or several columns of numbers, by their names and their first cells. */
export function looksLikeEmbedding({ sheet, columns }: SheetSurvey, vector: readonly SheetColumn[]): boolean {
  const [firstColumn] = vector;
  if (firstColumn === undefined || sheet.form === "matrix") return true;
  // The result of a query to Chroma has one distance for each of its items.
  if (sheet.path?.at(-1) === "distances" && sheet.header?.includes("ids")) return false;
  if (vector.length === 1) return !isNumeric(firstColumn.kind) && isEmbeddingList(firstColumn);
  const texts = columns.filter(({ kind }) => kind === "text");
  const hasQuantities = vector.some(({ name }) => isQuantityName(name));
  if (vector.length >= WIDE_TABLE_MIN_COLUMNS) return !hasQuantities || texts.length < CATALOGUE_TEXT_COLUMNS;
  const values = vector.flatMap(({ cells }) => cells.map((cell) => cellNumber(cell) || 0));
  const areSigned =
    vector.filter(({ cells }) => cells.some((cell) => (cellNumber(cell) ?? 0) < 0)).length * 2 > vector.length;
  const areSmall = values.every((value) => Math.abs(value) <= 1) && values.some((value) => value % 1);
  const hasPhrases = texts.some(({ cells }) => shareOfCells(cells, (text) => countWords(text) > 1) >= 0.5);
  const hasNegatives = values.some((value) => value < 0);
  const mayBeComponents =
    areSmall || hasNegatives || !hasPhrases || values.some((value) => Number(value.toFixed(2)) !== value);
  const hasPrices = !areSmall && !hasNegatives && texts.some(holdsWords) && vector.some(holdsPrices);
  if (sheet.header === undefined) return mayBeComponents && !hasPrices;
  // The features of a toy embedding may be called "size" or "age".
  if (areSmall && (areSigned || !hasPhrases)) return true;
  const areAxes =
    vector.filter(
      (column) => hasNameWord(column, VECTOR_WORD) || hasNameWord(column, AXIS_WORD) || column.name?.length === 1,
    ).length *
      2 >
    vector.length;
  const hasOtherNames = vector.every((column) => hasNameWord(column, /./) && !hasNameWord(column, COMPONENT_WORD));
  const areNumbered = findMainColumnGroup(vector) !== undefined && (!hasOtherNames || (mayBeComponents && !hasPrices));
  return !hasQuantities && (areAxes || areSigned || areNumbered);
}

export function describeDoubtedColumns(vector: readonly SheetColumn[]): string {
  const names = formatColumnNames(vector.map(({ index, name }) => name || String(index + 1)));
  return `The numbers in ${vector.length === 1 ? "column" : "columns"} ${names} do not look like an embedding.`;
}
