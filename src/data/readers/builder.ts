/**
 * Collects the rows of a file one by one: it checks each, scales it to unit length, and counts those that are left out.
 */
import { repeatsNote } from "./ids.ts";
import type { VectorTable } from "./table.ts";
import { checkSize, countWords, ordinal, type ReadChoices, refuse, refuseMany, rowsThatFit } from "./table.ts";

export interface Row {
  /** The row's place in the file as a sentence names it, such as "Row 7". */
  readonly place: string;
  readonly values: ArrayLike<number>;
  /** The row's id; undefined if the file has no ids. */
  readonly id?: string | undefined;
  readonly text?: string | undefined;
}

/** The column with the ids, if the rules have chosen it and not a person. */
export interface IdSource {
  readonly name: string;
  /** The largest share of rows that may repeat an earlier id. A column that repeats more is not used for ids. */
  readonly mostRepeats: number;
  /** True if the ids become the texts in that case, because the rows have no others. */
  readonly areTexts?: boolean;
}

/**
 * A row that was taken. `number` is its position in the file, from 0; `isRepeat` is true if an earlier row has its id.
 */
interface TakenRow {
  readonly number: number;
  readonly id: string;
  readonly text: string;
  readonly norm: number;
  readonly isRepeat: boolean;
}

/** The reasons why a row is left out, as a note gives them. */
const REASONS = ["with NaN or an infinity", "without a vector", "of zeros", "with the id of an earlier row"] as const;
const [NON_FINITE, NO_VECTOR, ZEROS, REPEAT] = REASONS;

/** Number of rows between two reports of progress. */
const REPORT_EVERY = 500;
/** Numbers up to this size, and down to its inverse, have squares that a float64 can hold and add up. */
const SAFE_SIZE = 1e140;

/** The largest absolute value of a row; not finite if one of its numbers is not. */
function largestOf(values: ArrayLike<number>): number {
  let largest = 0;
  for (let at = 0; at < values.length; at += 1) {
    const size = Math.abs(values[at] ?? Number.NaN);
    if (!Number.isFinite(size)) return size;
    if (size > largest) largest = size;
  }
  return largest;
}

/** Writes a row at unit length into `target` from `start` on. Returns its length in the file. */
function scale(values: ArrayLike<number>, largest: number, target: Float32Array, start: number): number {
  const unit = largest > SAFE_SIZE || largest < 1 / SAFE_SIZE ? largest : 1;
  let squares = 0;
  for (let at = 0; at < values.length; at += 1) {
    const value = (values[at] ?? 0) / unit;
    squares += value * value;
  }
  const length = Math.sqrt(squares);
  for (let at = 0; at < values.length; at += 1) target[start + at] = (values[at] ?? 0) / unit / length;
  return unit * length;
}

export class TableBuilder {
  readonly #choices: ReadChoices;
  readonly #expected: number;
  readonly #taken: TakenRow[] = [];
  readonly #known = new Set<string>();
  /** For each reason, the place of the first row that was left out, and the number of all such rows. */
  readonly #left = new Map<string, { readonly first: string; readonly count: number }>();
  /** The sentence on the first number that is not finite, unless a person wants such rows left out. */
  #strange: string | undefined;
  #vectors = new Float32Array(0);
  #dimension = 0;
  #isOver = false;
  /** Number of rows of the file so far, including those that were left out or passed over. */
  rows = 0;

  /** `expected` is the estimated number of rows, for which memory is reserved. */
  constructor(choices: ReadChoices, expected = 1_024) {
    this.#choices = choices;
    this.#expected = expected;
  }

  /** True if the next row must be skipped: it is not in the sample, or no more rows fit. The call counts such a row. */
  passesOver(): boolean {
    const { sample = { every: 1 } } = this.#choices;
    const isWanted = "first" in sample ? this.rows < sample.first : this.rows % sample.every === 0;
    if (isWanted && this.#taken.length < rowsThatFit(this.#dimension)) return false;
    this.#isOver ||= isWanted;
    this.rows += 1;
    return true;
  }

  /** Counts a row without a vector. A file of queries with such a row is refused, since each query needs a vector. */
  leaveOut(place: string): void {
    if (this.#choices.queries === true) refuse(`${place} has no vector.`);
    this.#count(NO_VECTOR, place);
    this.rows += 1;
  }

  /** Adds a row. `share` is the part of the file that has been read, from 0 to 1. */
  add({ place, values, id, text = "" }: Row, share = 0): void {
    if (this.passesOver()) return;
    const { queries = false, leavesOutNonFinite = false, onProgress } = this.#choices;
    if (this.rows % REPORT_EVERY === 0) onProgress?.(share);
    if (values.length !== this.#dimension) this.#beginWith(values.length, place);
    if (id === "") refuse(`${place} has an empty id.`);
    const largest = largestOf(values);
    if (!Number.isFinite(largest)) {
      const at = Array.from(values).findIndex((value) => !Number.isFinite(value));
      const problem = `${place}: number ${at + 1} is ${Number.isNaN(values[at]) ? "not a number (NaN)" : "infinite"}.`;
      if (queries) refuse(problem);
      if (!leavesOutNonFinite) this.#strange ??= problem;
      this.#count(NON_FINITE, place);
    } else if (largest === 0) {
      if (queries) refuse(`${place} has only zeros, so it has no direction to compare.`);
      this.#count(ZEROS, place);
    } else {
      const own = id ?? String(this.rows);
      const isRepeat = this.#known.has(own);
      if (isRepeat) this.#count(REPEAT, place);
      if (id !== undefined) this.#known.add(id);
      const start = this.#makeRoom();
      const norm = scale(values, largest, this.#vectors, start);
      this.#taken.push({ number: this.rows, id: own, text, isRepeat, norm });
    }
    this.rows += 1;
  }

  finish(source?: IdSource): { table: VectorTable; notes: readonly string[]; isNumbered: boolean } {
    this.#checkEnd();
    const dimension = this.#dimension;
    const isNumbered = (this.#left.get(REPEAT)?.count ?? 0) > this.#taken.length * (source?.mostRepeats ?? 1);
    if (isNumbered) this.#left.delete(REPEAT);
    const rows: TakenRow[] = [];
    for (const [at, row] of this.#taken.entries()) {
      if (row.isRepeat && !isNumbered) continue;
      if (rows.length < at) this.#vectors.copyWithin(rows.length * dimension, at * dimension, (at + 1) * dimension);
      rows.push(row);
    }
    const size = rows.length * dimension;
    const table = {
      ids: rows.map(({ id, number }) => (isNumbered ? String(number) : id)),
      texts: rows.map(({ id, text }) => (isNumbered && source?.areTexts ? id : text)),
      norms: Float64Array.from(rows, ({ norm }) => norm),
      vectors: size === this.#vectors.length ? this.#vectors : this.#vectors.slice(0, size),
      dimension,
    };
    return { table, isNumbered, notes: [...this.#notes(), ...(isNumbered ? [repeatsNote(source?.name ?? "")] : [])] };
  }

  *#notes(): Generator<string> {
    const { sample } = this.#choices;
    const which =
      sample && ("first" in sample ? "the first ones" : `every ${ordinal(sample.every)}, from the first on`);
    if (which) yield `${countWords(this.#taken.length, "row")} of ${this.rows} were taken: ${which}.`;
    for (const reason of REASONS) {
      const { first = "", count = 0 } = this.#left.get(reason) ?? {};
      if (count === 1) yield `1 row ${reason} is left out: ${first.toLowerCase()}.`;
      if (count > 1) yield `${count} rows ${reason} are left out; the first is ${first.toLowerCase()}.`;
    }
  }

  #checkEnd(): void {
    const others = (this.#left.get(NON_FINITE)?.count ?? 1) - 1;
    const more = others === 0 ? "" : ` So ${others === 1 ? "is one other row" : `are ${others} other rows`}.`;
    if (this.#strange !== undefined) refuse(`${this.#strange}${more}`, { canLeaveOut: true });
    if (this.#isOver) refuseMany(this.rows, this.#dimension);
    const [reason] = this.#left.keys();
    if (this.#taken.length === 0) refuse(reason ? `The file has only rows ${reason}.` : "The file has no rows.");
  }

  #count(reason: string, place: string): void {
    const { first = place, count = 0 } = this.#left.get(reason) ?? {};
    this.#left.set(reason, { first, count: count + 1 });
  }

  /** Takes the length of the first vector for that of all. Any other length is refused. */
  #beginWith(length: number, place: string): void {
    const has = `${place} has ${countWords(length, "number")}`;
    if (this.#dimension > 0) refuse(`${has}; the rows before it have ${this.#dimension}.`);
    checkSize(1, length, this.#choices, place);
    const { dimension = length } = this.#choices;
    if (length !== dimension) refuse(`${has}; the data has ${dimension} in every row.`);
    this.#dimension = length;
  }

  /** Returns the position of the next vector, after enlarging the block if it is full. */
  #makeRoom(): number {
    const start = this.#taken.length * this.#dimension;
    if (start < this.#vectors.length) return start;
    const rows = Math.min(rowsThatFit(this.#dimension), Math.max(1, this.#expected, 2 * this.#taken.length));
    const larger = new Float32Array(rows * this.#dimension);
    larger.set(this.#vectors);
    this.#vectors = larger;
    return start;
  }
}
