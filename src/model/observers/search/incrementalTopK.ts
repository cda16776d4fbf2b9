/** Incrementally maintains the nearest items to a few fixed queries as the set of items changes. */
import type { Embedding, Item } from "../../protocol/item.ts";
import { createKernel, KERNEL_LANES, type Kernel } from "../../vector/dotProductKernel.ts";
import type { ItemChange } from "../replication/itemChangeLog.ts";

/** Number of spare items in a list. When deletions have used them up, the list is made again. */
const SPARE_ITEMS = 16;

/** Fixed queries, and the score of every embedding against each of them, equal to a search's score to the bit. */
export class FixedQueries {
  readonly count: number;
  readonly #kernel: Kernel = createKernel();
  readonly #stride: number;
  readonly #numbers: Float32Array;
  readonly #scores = new WeakMap<Embedding, Float32Array>();

  constructor(queries: readonly Embedding[]) {
    this.count = queries.length;
    const longest = queries.reduce((length, { values }) => Math.max(length, values.length), 0);
    this.#stride = Math.max(KERNEL_LANES, Math.ceil(longest / KERNEL_LANES) * KERNEL_LANES);
    this.#numbers = this.#kernel.memory(this.#stride * (this.count + 1) + this.count);
    for (const [index, { values }] of queries.entries()) this.#numbers.set(values, this.#stride * (index + 1));
  }

  scoresOf(embedding: Embedding): Float32Array {
    const cached = this.#scores.get(embedding);
    if (cached !== undefined) return cached;
    const values = embedding.values.subarray(0, this.#stride);
    this.#numbers.set(values);
    this.#numbers.fill(0, values.length, this.#stride);
    const end = this.#stride * (this.count + 1);
    this.#kernel.score(0, this.#stride, this.#stride, this.count, end);
    const scores = this.#numbers.slice(end, end + this.count);
    this.#scores.set(embedding, scores);
    return scores;
  }
}

/** The nearest items to one query, best first; items with equal scores by id. */
class TopList {
  readonly items: Item[] = [];
  readonly #scores: number[] = [];
  readonly #length: number;
  /** True while the list holds every item of the set. */
  #hasAllItems = true;

  constructor(length: number) {
    this.#length = length;
  }

  /** True if the list can name the `k` nearest items, or all items of a smaller set. */
  canList(k: number): boolean {
    return this.#hasAllItems || this.items.length >= k;
  }

  /** Removes an item. Returns true if the item was in the list. */
  remove(id: string, score: number): boolean {
    if (!this.#hasAllItems && score < this.#last) return false;
    const rank = this.#rankOf(id, score);
    if (this.items[rank]?.id !== id) return false;
    this.items.splice(rank, 1);
    this.#scores.splice(rank, 1);
    return true;
  }

  /** Adds an item. Returns true if the item is in the list now. */
  insert(item: Item, score: number): boolean {
    if (!this.#hasAllItems && score < this.#last) return false;
    const rank = this.#rankOf(item.id, score);
    // Beyond the last item of an incomplete list, there may be better items that the list does not hold.
    if (!this.#hasAllItems && rank === this.items.length) return false;
    this.#putAt(rank, item, score);
    if (this.items.length <= this.#length) return true;
    this.items.pop();
    this.#scores.pop();
    this.#hasAllItems = false;
    return rank < this.#length;
  }

  /** Inserts an item at `rank`. In lists as short as these a loop is quicker than `splice`. */
  #putAt(rank: number, item: Item, score: number): void {
    const { items } = this;
    for (let index = items.length; index > rank; index -= 1) {
      items[index] = items[index - 1] ?? item;
      this.#scores[index] = this.#scores[index - 1] ?? score;
    }
    items[rank] = item;
    this.#scores[rank] = score;
  }

  get #last(): number {
    return this.#scores[this.#scores.length - 1] ?? Number.POSITIVE_INFINITY;
  }

  #rankOf(id: string, score: number): number {
    let [low, high] = [0, this.items.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const middleScore = this.#scores[middle] ?? 0;
      if (middleScore > score || (middleScore === score && (this.items[middle]?.id ?? "") < id)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

export class IncrementalTopK {
  readonly #queries: FixedQueries;
  readonly #k: number;
  readonly #lists: TopList[];
  /** For each query, 1 if its nearest items may have changed since the last {@link markClean}. */
  readonly isDirty: Uint8Array;
  /** True if any query is {@link isDirty}. */
  hasDirtyQuery = true;

  constructor(queries: FixedQueries, k: number, items: Iterable<Item>) {
    this.#queries = queries;
    this.#k = k;
    this.#lists = Array.from({ length: queries.count }, () => new TopList(k + SPARE_ITEMS));
    this.isDirty = new Uint8Array(queries.count).fill(1);
    for (const item of items) {
      const scores = queries.scoresOf(item.embedding);
      for (let query = 0; query < queries.count; query += 1) this.#lists[query]?.insert(item, scores[query] ?? 0);
    }
  }

  /** Applies `changes`, after which the set holds `items`. */
  applyChanges(changes: readonly ItemChange[], items: () => Iterable<Item>): void {
    if (changes.length === 0) return;
    for (const change of changes) this.#change(change);
    for (const [query, list] of this.#lists.entries()) if (!list.canList(this.#k)) this.#renew(query, items());
  }

  /** The nearest items to a query, best first. Only the first `k` count; the others are spare. */
  nearest(query: number): readonly Item[] {
    return this.#lists[query]?.items ?? [];
  }

  /** Marks all queries as unchanged. The probe calls this after it has read the changed ones. */
  markClean(): void {
    if (this.hasDirtyQuery) this.isDirty.fill(0);
    this.hasDirtyQuery = false;
  }

  #change({ id, before, after }: ItemChange): void {
    const removedScores = before === undefined ? undefined : this.#queries.scoresOf(before.embedding);
    const addedScores = after === undefined ? undefined : this.#queries.scoresOf(after.embedding);
    for (let query = 0; query < this.#lists.length; query += 1) {
      const list = this.#lists[query];
      if (list === undefined) continue;
      const wasPresent = removedScores !== undefined && list.remove(id, removedScores[query] ?? 0);
      const isPresent = addedScores !== undefined && after !== undefined && list.insert(after, addedScores[query] ?? 0);
      if (wasPresent || isPresent) this.#markDirty(query);
    }
  }

  #renew(query: number, items: Iterable<Item>): void {
    const list = new TopList(this.#k + SPARE_ITEMS);
    for (const item of items) list.insert(item, this.#queries.scoresOf(item.embedding)[query] ?? 0);
    this.#lists[query] = list;
    this.#markDirty(query);
  }

  #markDirty(query: number): void {
    this.isDirty[query] = 1;
    this.hasDirtyQuery = true;
  }
}
