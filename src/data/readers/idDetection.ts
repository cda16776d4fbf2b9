/** Heuristics for whether a table's first column holds ids or is part of the vector. */
import { isInteger, isWholeNumber, parseCellNumber } from "./cellParsing.ts";
import { cellLabel } from "./cellValues.ts";

/** Facts about the cells of a column, usually the first one. Empty cells are not counted. */
export interface ColumnProfile {
  readonly integerCount: number;
  readonly numberCount: number;
  readonly textCount: number;
  /** True if all numbers are whole, also if written as "3.0". */
  readonly areWholeNumbers: boolean;
  /** True if at most 1 % of the cells repeat an earlier one. */
  readonly isDistinct: boolean;
  /** True for whole numbers that increase by one from row to row. */
  readonly isCounter: boolean;
}

/** The largest share of rows that may repeat an earlier id, from 0 to 1. */
export const STRICT_DUPLICATE_SHARE = 0.01;
/** The largest share of repeated ids in a column that is called `id`, and among the words of word vectors. */
export const LENIENT_DUPLICATE_SHARE = 0.4;

/** The note on a column that seemed to have the ids, but repeats its values. `name` begins the sentence. */
export function describeDuplicateIds(name: string): string {
  return `${name} has many duplicate values, so it is not used for ids. Rows are numbered from 0.`;
}

/** Counts the kinds of cells in a column, and checks whether its values are distinct and whole. */
export function profileColumn(column: readonly unknown[]): ColumnProfile {
  const cells = column.map((cell) => cellLabel(cell) ?? "").filter((cell) => cell.trim() !== "");
  const rowCount = cells.length;
  const integerCount = cells.filter(isInteger).length;
  const numbers = cells.filter((cell) => parseCellNumber(cell) !== undefined);
  return {
    integerCount,
    numberCount: numbers.length - integerCount,
    textCount: rowCount - numbers.length,
    areWholeNumbers: numbers.every(isWholeNumber),
    isDistinct: rowCount > 0 && rowCount - new Set(cells).size <= rowCount * STRICT_DUPLICATE_SHARE,
    isCounter:
      rowCount > 1 &&
      integerCount === rowCount &&
      cells.every((cell, index) => Number(cell) === Number(cells[0]) + index),
  };
}

/** Dimensions of embeddings are usually multiples of 8: a column beside 384 others is no part of the vector. */
const DIMENSION_MULTIPLE = 8;

export type IdAnswer = "yes" | "unsure" | "no";

interface Context {
  /** The name of the first column, in a table with a header. */
  readonly name: string | undefined;
  readonly isNamed: boolean;
  /** Number of other columns that hold numbers. */
  readonly count: number;
  /** True if the other columns hold only whole numbers. */
  readonly areWholeNumbers: boolean;
  /** True if the other columns are lists or have numbered names, so that the first column is not one of them. */
  readonly isApart: boolean;
}

/**
 * Decides whether the first column holds ids. Distinct strings do, and without a header so do repeated strings.
 * Distinct integers do if the column has an id-like name, if they are consecutive, if the other columns make up a
 * common dimension, or if those hold fractions and lack individual names (`age,height,weight` has no ids). "unsure"
 * means no, with a warning.
 */
export function classifyFirstColumn(
  cells: ColumnProfile,
  { name, isNamed, count, areWholeNumbers, isApart: apart }: Context,
): IdAnswer {
  const { integerCount, numberCount, textCount, isDistinct, isCounter } = cells;
  if (numberCount > 0 && numberCount >= textCount) return isNamed && cells.areWholeNumbers && isDistinct ? "yes" : "no";
  if (textCount > integerCount) return isDistinct || name === undefined ? "yes" : "no";
  if (!isDistinct) return "no";
  const isApart = !areWholeNumbers && (name === undefined || apart);
  const isLeftOver = count >= 2 * DIMENSION_MULTIPLE && count % DIMENSION_MULTIPLE === 0;
  return isNamed || isCounter || isApart || isLeftOver ? "yes" : "unsure";
}
