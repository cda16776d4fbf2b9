/**
 * A second copy of a matrix's rows, rounded to one byte per number, so that a search reads a quarter of the memory. The
 * limits of the rounding error (quantization.ts) show which rows cannot be among the best. All others are scored from the
 * full rows, so that no answer depends on this copy.
 */
import { Heap } from "../../base/heap.ts";
import type { Kernel } from "./dotProductKernel.ts";
import { MIN_ERROR_BOUND, type QuantizedQuery, quantizeQuery, RowQuantizer } from "./quantization.ts";

/** Number of byte codes of a row that fit into the space of one 32-bit number. */
const CODES_PER_NUMBER = 4;
/** Number of 16-bit codes of a query that fit into the space of one 32-bit number. */
const QUERY_CODES_PER_NUMBER = 2;

/** A search uses the rounded rows only if they leave at most one row in eight: scoring more is no faster. */
const WORTH_IT = 8;

/** Maximum number of numbers that one search rounds, in about 10 ms. Until all are rounded, every row is scored. */
const CODED_AT_ONCE = 1_000_000;

/** Positions in the kernel's memory, counted in 32-bit numbers. */
interface MemoryPlaces {
  readonly rows: number;
  readonly capacity: number;
  /** Position of the results, one number for each row, which any search may overwrite. */
  readonly results: number;
  /** Position of the query's codes; the rows' codes follow them. */
  readonly codes: number;
}

/**
 * The first row from `from` on that can have a score of `floor` or more; the number of rows if no row can. The loop is
 * kept short because it skips nearly all rows.
 */
function nextReaching(
  dots: Int32Array,
  scales: Float32Array,
  errors: Float32Array,
  scale: number,
  norm: number,
  from: number,
  floor: number,
): number {
  let row = from;
  while (row < dots.length) {
    const estimate = (dots[row] ?? 0) * (scales[row] ?? 0) * scale;
    if (estimate + ((errors[row] ?? 0) * norm + MIN_ERROR_BOUND) >= floor) break;
    row += 1;
  }
  return row;
}

/** The rounded rows of a matrix, and the search that uses them. */
export class QuantizedRows {
  readonly #kernel: Kernel;
  readonly #stride: number;
  readonly #coding: RowQuantizer;
  #places: MemoryPlaces = { rows: 0, capacity: 0, results: 0, codes: 0 };
  #numbers: Float32Array = new Float32Array(0);
  #codes: Int8Array = new Int8Array(0);
  /** Number of rows that are rounded, from the first on. Searches round the rest in portions. */
  #coded = 0;

  constructor(kernel: Kernel, stride: number) {
    this.#kernel = kernel;
    this.#stride = stride;
    this.#coding = new RowQuantizer(stride);
  }

  /** Size of the memory for the rounded numbers of `capacity` rows and of one query, counted in 32-bit numbers. */
  static room(stride: number, capacity: number): number {
    return stride / QUERY_CODES_PER_NUMBER + (capacity * stride) / CODES_PER_NUMBER;
  }

  /** Moves the rounded rows to their new position after the memory has grown. */
  moveTo(places: MemoryPlaces, numbers: Float32Array): void {
    const from = this.#places.codes;
    numbers.copyWithin(places.codes, from, from + QuantizedRows.room(this.#stride, this.#coded));
    this.#places = places;
    this.#numbers = numbers;
    this.#codes = new Int8Array(numbers.buffer, numbers.byteOffset);
    this.#coding.reserve(places.capacity);
  }

  /** Rounds `row` again after its numbers have changed. */
  note(row: number): void {
    if (row < this.#coded) this.#code(row);
  }

  /** Removes the rounded numbers of all rows from `count` on. */
  truncate(count: number): void {
    this.#coded = Math.min(this.#coded, count);
  }

  /** The rows among the first `count` that can be among the `k` best, with ties; undefined if all have to be scored. */
  candidates(query: Float32Array, k: number, count: number): readonly number[] | undefined {
    if (k < 1 || k * WORTH_IT > count) return undefined;
    const coded = this.#codeQuery(query);
    if (coded === undefined) return undefined;
    const end = Math.min(count, this.#coded + Math.ceil(CODED_AT_ONCE / this.#stride));
    for (; this.#coded < end; this.#coded += 1) this.#code(this.#coded);
    if (end < count) return undefined;
    const { results, codes } = this.#places;
    const rows = codes + this.#stride / QUERY_CODES_PER_NUMBER;
    this.#kernel.dots(codes, rows, this.#stride, count, results);
    const dots = new Int32Array(this.#numbers.buffer, this.#byteOffsetOf(results), count);
    return this.#reaching(dots, coded, k);
  }

  /** The rows whose highest possible score is at least the `k`th best of the lowest possible scores. */
  #reaching(dots: Int32Array, { scale, norm }: QuantizedQuery, k: number): readonly number[] | undefined {
    const { scales, errors } = this.#coding;
    const highest = new Heap<number>((a, b) => a < b);
    let floor = Number.NEGATIVE_INFINITY;
    // The rows that could reach `floor` when the loop came to them, and their highest possible scores.
    const rows: number[] = [];
    const tops: number[] = [];
    const next = (from: number): number => nextReaching(dots, scales, errors, scale, norm, from, floor);
    for (let row = next(0); row < dots.length; row = next(row + 1)) {
      const estimate = (dots[row] ?? 0) * (scales[row] ?? 0) * scale;
      const reach = (errors[row] ?? 0) * norm + MIN_ERROR_BOUND;
      rows.push(row);
      tops.push(estimate + reach);
      if (estimate - reach <= floor) continue;
      if (highest.size === k) highest.pop();
      highest.push(estimate - reach);
      if (highest.size === k) floor = highest.peek() ?? floor;
    }
    const reaching = rows.filter((_, at) => (tops[at] ?? 0) >= floor);
    return reaching.length * WORTH_IT > dots.length ? undefined : reaching;
  }

  #codeQuery(values: Float32Array): QuantizedQuery | undefined {
    const at = this.#byteOffsetOf(this.#places.codes);
    return quantizeQuery(values, new Int16Array(this.#numbers.buffer, at, this.#stride));
  }

  #byteOffsetOf(position: number): number {
    return this.#numbers.byteOffset + position * this.#numbers.BYTES_PER_ELEMENT;
  }

  #code(row: number): void {
    const from = this.#places.rows + row * this.#stride;
    const first = this.#places.codes + this.#stride / QUERY_CODES_PER_NUMBER;
    const at = first * CODES_PER_NUMBER + row * this.#stride;
    this.#coding.code(row, this.#numbers, from, this.#codes, at);
  }
}
