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
const MIN_PRUNING_FACTOR = 8;

/** Maximum number of numbers that one search rounds, in about 10 ms. Until all are rounded, every row is scored. */
const CODED_AT_ONCE = 1_000_000;

/** Positions in the kernel's memory, counted in 32-bit numbers. */
interface MemoryLayout {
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
  readonly #quantizer: RowQuantizer;
  #layout: MemoryLayout = { rows: 0, capacity: 0, results: 0, codes: 0 };
  #numbers: Float32Array = new Float32Array(0);
  #codes: Int8Array = new Int8Array(0);
  /** Number of rows that are rounded, from the first on. Searches round the rest in portions. */
  #quantizedCount = 0;

  constructor(kernel: Kernel, stride: number) {
    this.#kernel = kernel;
    this.#stride = stride;
    this.#quantizer = new RowQuantizer(stride);
  }

  /** Size of the memory for the rounded numbers of `capacity` rows and of one query, counted in 32-bit numbers. */
  static sizeFor(stride: number, capacity: number): number {
    return stride / QUERY_CODES_PER_NUMBER + (capacity * stride) / CODES_PER_NUMBER;
  }

  /** Moves the rounded rows to their new position after the memory has grown. */
  moveTo(layout: MemoryLayout, numbers: Float32Array): void {
    const from = this.#layout.codes;
    numbers.copyWithin(layout.codes, from, from + QuantizedRows.sizeFor(this.#stride, this.#quantizedCount));
    this.#layout = layout;
    this.#numbers = numbers;
    this.#codes = new Int8Array(numbers.buffer, numbers.byteOffset);
    this.#quantizer.reserve(layout.capacity);
  }

  /** Rounds `row` again after its numbers have changed. */
  requantize(row: number): void {
    if (row < this.#quantizedCount) this.#code(row);
  }

  /** Removes the rounded numbers of all rows from `count` on. */
  truncate(count: number): void {
    this.#quantizedCount = Math.min(this.#quantizedCount, count);
  }

  /** The rows among the first `count` that can be among the `k` best, with ties; undefined if all have to be scored. */
  candidates(query: Float32Array, k: number, count: number): readonly number[] | undefined {
    if (k < 1 || k * MIN_PRUNING_FACTOR > count) return undefined;
    const quantizedQuery = this.#codeQuery(query);
    if (quantizedQuery === undefined) return undefined;
    const end = Math.min(count, this.#quantizedCount + Math.ceil(CODED_AT_ONCE / this.#stride));
    for (; this.#quantizedCount < end; this.#quantizedCount += 1) this.#code(this.#quantizedCount);
    if (end < count) return undefined;
    const { results, codes } = this.#layout;
    const rows = codes + this.#stride / QUERY_CODES_PER_NUMBER;
    this.#kernel.dots(codes, rows, this.#stride, count, results);
    const dots = new Int32Array(this.#numbers.buffer, this.#byteOffsetOf(results), count);
    return this.#listCandidateRows(dots, quantizedQuery, k);
  }

  /** The rows whose highest possible score is at least the `k`th best of the lowest possible scores. */
  #listCandidateRows(dots: Int32Array, { scale, norm }: QuantizedQuery, k: number): readonly number[] | undefined {
    const { scales, errors } = this.#quantizer;
    const highest = new Heap<number>((a, b) => a < b);
    let floor = Number.NEGATIVE_INFINITY;
    // The rows that could reach `floor` when the loop came to them, and their highest possible scores.
    const rows: number[] = [];
    const tops: number[] = [];
    const next = (from: number): number => nextReaching(dots, scales, errors, scale, norm, from, floor);
    for (let row = next(0); row < dots.length; row = next(row + 1)) {
      const estimate = (dots[row] ?? 0) * (scales[row] ?? 0) * scale;
      const errorBound = (errors[row] ?? 0) * norm + MIN_ERROR_BOUND;
      rows.push(row);
      tops.push(estimate + errorBound);
      if (estimate - errorBound <= floor) continue;
      if (highest.size === k) highest.pop();
      highest.push(estimate - errorBound);
      if (highest.size === k) floor = highest.peek() ?? floor;
    }
    const candidateRows = rows.filter((_, index) => (tops[index] ?? 0) >= floor);
    return candidateRows.length * MIN_PRUNING_FACTOR > dots.length ? undefined : candidateRows;
  }

  #codeQuery(values: Float32Array): QuantizedQuery | undefined {
    const offset = this.#byteOffsetOf(this.#layout.codes);
    return quantizeQuery(values, new Int16Array(this.#numbers.buffer, offset, this.#stride));
  }

  #byteOffsetOf(position: number): number {
    return this.#numbers.byteOffset + position * this.#numbers.BYTES_PER_ELEMENT;
  }

  #code(row: number): void {
    const from = this.#layout.rows + row * this.#stride;
    const first = this.#layout.codes + this.#stride / QUERY_CODES_PER_NUMBER;
    const offset = first * CODES_PER_NUMBER + row * this.#stride;
    this.#quantizer.code(row, this.#numbers, from, this.#codes, offset);
  }
}
