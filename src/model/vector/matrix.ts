/** The embeddings of a set of items as rows in one block of memory. No answer depends on the order of the rows. */
import type { Embedding, Item } from "../protocol/item.ts";
import { KERNEL_LANES, type Kernel, paddedLength } from "./dotProductKernel.ts";
import { QuantizedRows } from "./quantized.ts";
import { type ScoredItem, TopK } from "./topK.ts";

/** Minimum size, in numbers, at which a matrix also has rounded rows, which save a search most of the work. */
const MIN_NUMBERS_TO_QUANTIZE = 1_000_000;
/** Minimum length of a row, in numbers, at which rounding helps: shorter rows are scored as quickly. */
const COARSE_STRIDE = 96;

/** The rows of all items. The memory has the query, the rows, one result for each row, and the data of `QuantizedRows`. */
export class ItemMatrix {
  readonly #kernel: Kernel;
  readonly #stride: number;
  readonly #coarseFrom: number;
  readonly #items: Item[] = [];
  readonly #rows = new Map<string, number>();
  #capacity = 0;
  #numbers: Float32Array;
  #quantizedRows: QuantizedRows | undefined;
  #scoredCount = 0;

  /** A matrix that has `coarseFrom` numbers or more also gets rounded rows. They change the speed, never an answer. */
  constructor(kernel: Kernel, items: Iterable<Item>, coarseFrom?: number) {
    const allItems = [...items];
    this.#kernel = kernel;
    this.#stride = paddedLength(
      allItems.reduce((longest, { embedding }) => Math.max(longest, embedding.values.length), 0),
    );
    this.#coarseFrom =
      coarseFrom ?? (this.#stride < COARSE_STRIDE ? Number.POSITIVE_INFINITY : MIN_NUMBERS_TO_QUANTIZE);
    this.#numbers = this.#reserve(allItems.length);
    for (const item of allItems) this.put(item);
  }

  /** Number of rows for which the last search computed the exact score. */
  get scoredCount(): number {
    return this.#scoredCount;
  }

  /** Adds `item`, or replaces the item with its id. Returns false, and adds nothing, if its embedding is too long. */
  put(item: Item): boolean {
    if (item.embedding.values.length > this.#stride) return false;
    const existingRow = this.#rows.get(item.id);
    const row = existingRow ?? this.#items.length;
    if (row === this.#capacity) this.#numbers = this.#reserve(Math.ceil(row * 1.5) + KERNEL_LANES);
    this.#rows.set(item.id, row);
    this.#items[row] = item;
    this.#writeRow(row, item.embedding);
    return true;
  }

  /** Removes the item `id` if it is there. The last row takes its place. */
  delete(id: string): void {
    const row = this.#rows.get(id);
    if (row === undefined) return;
    this.#rows.delete(id);
    const last = this.#items.pop();
    this.#quantizedRows?.truncate(this.#items.length);
    if (last === undefined || row === this.#items.length) return;
    this.#items[row] = last;
    this.#rows.set(last.id, row);
    this.#writeRow(row, last.embedding);
  }

  /** The `k` items nearest to `query`, the nearest first; all items if there are fewer. */
  nearest(query: Embedding, k: number): ScoredItem[] {
    // If the query is longer than the rows, the rest is omitted: it would be multiplied by zeros.
    this.#write(0, query.values.subarray(0, this.#stride));
    const topK = new TopK(k);
    const candidateRows = this.#candidates(k);
    if (candidateRows === undefined) this.#offerAll(topK);
    else this.#offerRows(candidateRows, topK);
    return topK.sorted();
  }

  /** The rows that can be among the best according to the rounded rows; undefined if all rows have to be scored. */
  #candidates(k: number): readonly number[] | undefined {
    const count = this.#items.length;
    if (count * this.#stride < this.#coarseFrom) return undefined;
    return this.#quantizedRows?.candidates(this.#numbers.subarray(0, this.#stride), k, count);
  }

  #offerAll(topK: TopK): void {
    const items = this.#items;
    const from = this.#results;
    this.#kernel.score(0, this.#stride, this.#stride, items.length, from);
    const scores = this.#numbers.subarray(from, from + items.length);
    for (let row = 0; row < scores.length; row += 1) {
      const score = scores[row] ?? 0;
      if (score < topK.threshold) continue;
      const item = items[row];
      if (item !== undefined) topK.offer({ item, score });
    }
    this.#scoredCount = items.length;
  }

  #offerRows(rows: readonly number[], topK: TopK): void {
    const offset = this.#results;
    for (const row of rows) {
      this.#kernel.score(0, this.#stride * (row + 1), this.#stride, 1, offset);
      const item = this.#items[row];
      if (item !== undefined) topK.offer({ item, score: this.#numbers[offset] ?? 0 });
    }
    this.#scoredCount = rows.length;
  }

  /** Position of the results in the kernel's memory. */
  get #results(): number {
    return this.#stride * (this.#capacity + 1);
  }

  #writeRow(row: number, { values }: Embedding): void {
    this.#write(this.#stride * (row + 1), values);
    this.#quantizedRows?.requantize(row);
  }

  #write(offset: number, values: Float32Array): void {
    this.#numbers.set(values, offset);
    this.#numbers.fill(0, offset + values.length, offset + this.#stride);
  }

  /** Makes space for `rows` rows, rounded up to a multiple of sixteen, since `Kernel.dots` needs a multiple of four. */
  #reserve(rows: number): Float32Array {
    this.#capacity = Math.ceil(rows / KERNEL_LANES) * KERNEL_LANES;
    const codes = this.#results + this.#capacity;
    if (this.#capacity * this.#stride < this.#coarseFrom) return this.#kernel.memory(codes);
    this.#quantizedRows ??= new QuantizedRows(this.#kernel, this.#stride);
    const numbers = this.#kernel.memory(codes + QuantizedRows.sizeFor(this.#stride, this.#capacity));
    this.#quantizedRows.moveTo(
      { rows: this.#stride, capacity: this.#capacity, results: this.#results, codes },
      numbers,
    );
    return numbers;
  }
}
