/** Selects the best `k` of many scored items, with equal scores ordered by id. */
import { Heap } from "../../base/heap.ts";
import type { Item } from "../protocol/item.ts";

/** An item that a search found. `score` is its cosine with the query. */
export interface ScoredItem {
  readonly item: Item;
  readonly score: number;
}

/** True if `a` comes before `b` in an answer: it has a higher score, or an equal score and the smaller id. */
export function isBetter(a: ScoredItem, b: ScoredItem): boolean {
  return a.score > b.score || (a.score === b.score && a.item.id < b.item.id);
}

/** Keeps the best `k` of all offered items. The worst of them is on top of a heap, since it is replaced first. */
export class TopK {
  readonly #k: number;
  readonly #heap = new Heap<ScoredItem>((a, b) => isBetter(b, a));
  #threshold = Number.NEGATIVE_INFINITY;

  constructor(k: number) {
    this.#k = k;
  }

  /** The lowest score that can still be among the best `k`. Items with a lower score need not be offered. */
  get threshold(): number {
    return this.#threshold;
  }

  offer(candidate: ScoredItem): void {
    if (this.#heap.size >= this.#k) {
      const worst = this.#heap.peek();
      if (worst === undefined || !isBetter(candidate, worst)) return;
      this.#heap.pop();
    }
    this.#heap.push(candidate);
    if (this.#heap.size === this.#k) this.#threshold = this.#heap.peek()?.score ?? this.#threshold;
  }

  /** The items kept, best first. */
  sorted(): ScoredItem[] {
    return this.#heap.sorted().toReversed();
  }
}
