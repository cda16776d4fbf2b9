/** Builds a vector table row by row. It validates and normalises each row, and counts the rows that it skips. */
import { describeDuplicateIds } from "./idDetection.ts";
import type { VectorTable } from "./vectorTable.ts";
import {
  checkSize,
  describeSample,
  describeSkippedRows,
  formatCountedNoun,
  isInSample,
  rejectFile,
  rejectTooManyRows,
  rowsThatFit,
  type VectorReadOptions,
} from "./vectorTable.ts";

export interface Row {
  /** The row's location for error messages, such as "Row 7". */
  readonly location: string;
  readonly values: ArrayLike<number>;
  /** The row's id; undefined if the file has no ids. */
  readonly id?: string | undefined;
  readonly text?: string | undefined;
}

/** Describes an id column that was detected automatically rather than chosen by the user. */
export interface IdSource {
  readonly name: string;
  /** The largest share of rows that may repeat an earlier id. A column that repeats more is not used for ids. */
  readonly mostRepeats: number;
  /** If the column is rejected as ids, use its values as the row texts. */
  readonly areTexts?: boolean;
}

/** `rowNumber` is the zero-based row in the file. `isRepeat` is true if an earlier row has the same id. */
interface AcceptedRow {
  readonly rowNumber: number;
  readonly id: string;
  readonly text: string;
  readonly norm: number;
  readonly isRepeat: boolean;
}

/** The reasons why a row is omitted, as a note gives them. */
const SKIP_REASONS = ["with NaN or an infinity", "without a vector", "of zeros", "with a duplicate id"] as const;
const [NON_FINITE, NO_VECTOR, ZEROS, REPEAT] = SKIP_REASONS;

export const PROGRESS_INTERVAL_ROWS = 500;
/** Numbers up to this size, and down to its inverse, have squares that a float64 can hold and add up. */
const MAX_SAFE_MAGNITUDE = 1e140;

/** The largest absolute value of a row; not finite if one of its numbers is not. */
function largestOf(values: ArrayLike<number>): number {
  let largest = 0;
  for (let index = 0; index < values.length; index += 1) {
    const size = Math.abs(values[index] ?? Number.NaN);
    if (!Number.isFinite(size)) return size;
    if (size > largest) largest = size;
  }
  return largest;
}

/** Writes the normalised row into `target` at `start`, and returns its original norm. */
function scale(values: ArrayLike<number>, largest: number, target: Float32Array, start: number): number {
  const unit = largest > MAX_SAFE_MAGNITUDE || largest < 1 / MAX_SAFE_MAGNITUDE ? largest : 1;
  let squares = 0;
  for (let index = 0; index < values.length; index += 1) {
    const value = (values[index] ?? 0) / unit;
    squares += value * value;
  }
  const length = Math.sqrt(squares);
  for (let index = 0; index < values.length; index += 1) target[start + index] = (values[index] ?? 0) / unit / length;
  return unit * length;
}

export class TableBuilder {
  readonly #readOptions: VectorReadOptions;
  readonly #expected: number;
  readonly #acceptedRows: AcceptedRow[] = [];
  readonly #seenIds = new Set<string>();
  /** For each reason, the location of the first skipped row and the total skipped. */
  readonly #skippedByReason = new Map<string, { readonly firstLocation: string; readonly count: number }>();
  /** The error for the first NaN or infinity. Unset if the user chose to skip such rows. */
  #nonFiniteError: string | undefined;
  #vectors = new Float32Array(0);
  #dimension = 0;
  #exceedsLimit = false;
  /** Number of rows of the file so far, including those that were omitted or passed over. */
  rows = 0;

  /** `expected` is the estimated number of rows, for which memory is reserved. */
  constructor(readOptions: VectorReadOptions, expected = 1_024) {
    this.#readOptions = readOptions;
    this.#expected = expected;
  }

  /** True if the next row must be skipped: it is not in the sample, or no more rows fit. The call counts such a row. */
  skipsNextRow(): boolean {
    const isSampled = isInSample(this.rows, this.#readOptions.sample);
    if (isSampled && this.#acceptedRows.length < rowsThatFit(this.#dimension)) return false;
    this.#exceedsLimit ||= isSampled;
    this.rows += 1;
    return true;
  }

  /** Counts a row without a vector. A file of queries with such a row is refused, since each query needs a vector. */
  leaveOut(location: string): void {
    if (this.#readOptions.queries === true) rejectFile(`${location} has no vector.`);
    this.#count(NO_VECTOR, location);
    this.rows += 1;
  }

  /** Adds a row. `progress` is the part of the file that has been read, from 0 to 1. */
  add({ location, values, id, text = "" }: Row, progress = 0): void {
    if (this.skipsNextRow()) return;
    const { queries = false, leavesOutNonFinite = false, onProgress } = this.#readOptions;
    if (this.rows % PROGRESS_INTERVAL_ROWS === 0) onProgress?.(progress);
    if (values.length !== this.#dimension) this.#setDimension(values.length, location);
    if (id === "") rejectFile(`${location} has an empty id.`);
    const largest = largestOf(values);
    if (!Number.isFinite(largest)) {
      const index = Array.from(values).findIndex((value) => !Number.isFinite(value));
      const problem = `${location}: number ${index + 1} is ${Number.isNaN(values[index]) ? "not a number (NaN)" : "infinite"}.`;
      if (queries) rejectFile(problem);
      if (!leavesOutNonFinite) this.#nonFiniteError ??= problem;
      this.#count(NON_FINITE, location);
    } else if (largest === 0) {
      if (queries) rejectFile(`${location} has only zeros, so it has no direction to compare.`);
      this.#count(ZEROS, location);
    } else {
      const rowId = id ?? String(this.rows);
      const isRepeat = this.#seenIds.has(rowId);
      if (isRepeat) this.#count(REPEAT, location);
      if (id !== undefined) this.#seenIds.add(id);
      const start = this.#reserveRow();
      const norm = scale(values, largest, this.#vectors, start);
      this.#acceptedRows.push({ rowNumber: this.rows, id: rowId, text, isRepeat, norm });
    }
    this.rows += 1;
  }

  finish(source?: IdSource): { table: VectorTable; notes: readonly string[]; isNumbered: boolean } {
    this.#checkEnd();
    const dimension = this.#dimension;
    const isNumbered =
      (this.#skippedByReason.get(REPEAT)?.count ?? 0) > this.#acceptedRows.length * (source?.mostRepeats ?? 1);
    if (isNumbered) this.#skippedByReason.delete(REPEAT);
    const rows: AcceptedRow[] = [];
    for (const [index, row] of this.#acceptedRows.entries()) {
      if (row.isRepeat && !isNumbered) continue;
      if (rows.length < index)
        this.#vectors.copyWithin(rows.length * dimension, index * dimension, (index + 1) * dimension);
      rows.push(row);
    }
    const size = rows.length * dimension;
    const table = {
      ids: rows.map(({ id, rowNumber }) => (isNumbered ? String(rowNumber) : id)),
      texts: rows.map(({ id, text }) => (isNumbered && source?.areTexts ? id : text)),
      norms: Float64Array.from(rows, ({ norm }) => norm),
      vectors: size === this.#vectors.length ? this.#vectors : this.#vectors.slice(0, size),
      dimension,
    };
    return {
      table,
      isNumbered,
      notes: [...this.#notes(), ...(isNumbered ? [describeDuplicateIds(source?.name ?? "")] : [])],
    };
  }

  *#notes(): Generator<string> {
    const { sample } = this.#readOptions;
    if (sample) yield describeSample(sample, this.#acceptedRows.length, this.rows);
    for (const reason of SKIP_REASONS) {
      const { firstLocation = "", count = 0 } = this.#skippedByReason.get(reason) ?? {};
      if (count > 0) yield describeSkippedRows(reason, count, firstLocation);
    }
  }

  #checkEnd(): void {
    const otherRowCount = (this.#skippedByReason.get(NON_FINITE)?.count ?? 1) - 1;
    const otherRowsText =
      otherRowCount === 0 ? "" : ` So ${otherRowCount === 1 ? "is one other row" : `are ${otherRowCount} other rows`}.`;
    if (this.#nonFiniteError !== undefined)
      rejectFile(`${this.#nonFiniteError}${otherRowsText}`, { canLeaveOut: true });
    if (this.#exceedsLimit) rejectTooManyRows(this.rows, this.#dimension);
    const [reason] = this.#skippedByReason.keys();
    if (this.#acceptedRows.length === 0)
      rejectFile(reason ? `The file has only rows ${reason}.` : "The file has no rows.");
  }

  #count(reason: string, location: string): void {
    const { firstLocation = location, count = 0 } = this.#skippedByReason.get(reason) ?? {};
    this.#skippedByReason.set(reason, { firstLocation, count: count + 1 });
  }

  /** Sets the dimension from the first vector, and rejects a later vector of another length. */
  #setDimension(length: number, location: string): void {
    const lengthText = `${location} has ${formatCountedNoun(length, "number")}`;
    if (this.#dimension > 0) rejectFile(`${lengthText}; the rows before it have ${this.#dimension}.`);
    checkSize(1, length, this.#readOptions, location);
    const { dimension = length } = this.#readOptions;
    if (length !== dimension) rejectFile(`${lengthText}; the data has ${dimension} in every row.`);
    this.#dimension = length;
  }

  /** Returns the position of the next vector, after enlarging the block if it is full. */
  #reserveRow(): number {
    const start = this.#acceptedRows.length * this.#dimension;
    if (start < this.#vectors.length) return start;
    const rows = Math.min(rowsThatFit(this.#dimension), Math.max(1, this.#expected, 2 * this.#acceptedRows.length));
    const grownVectors = new Float32Array(rows * this.#dimension);
    grownVectors.set(this.#vectors);
    this.#vectors = grownVectors;
    return start;
  }
}
