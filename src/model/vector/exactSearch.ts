/** Exact search over the items of any object, with a matrix that the first search builds. The matrix is no state. */
import type { Embedding, Item } from "../protocol/item.ts";
import { createKernel } from "./dotProductKernel.ts";
import { ItemMatrix } from "./matrix.ts";
import type { ScoredItem } from "./topK.ts";

/** The matrix of each object that has items. It is freed together with the object. */
const matrices = new WeakMap<object, ItemMatrix>();

/** The `k` of the owner's items nearest to `query`, equal scores by id. Only the owner's first search calls `items`. */
export function findNearest(cacheKey: object, items: () => Iterable<Item>, query: Embedding, k: number): ScoredItem[] {
  let matrix = matrices.get(cacheKey);
  if (matrix === undefined) {
    matrix = new ItemMatrix(createKernel(), items());
    matrices.set(cacheKey, matrix);
  }
  return matrix.nearest(query, k);
}

/** Updates the matrix of `cacheKey` after its item `id` has changed, or was deleted if `item` is undefined. */
export function updateMatrix(cacheKey: object, id: string, item: Item | undefined): void {
  const matrix = matrices.get(cacheKey);
  if (matrix === undefined) return;
  if (item === undefined) matrix.delete(id);
  else if (!matrix.put(item)) forgetMatrix(cacheKey);
}

/** Drops the matrix of `cacheKey`; the next search builds it again. */
export function forgetMatrix(cacheKey: object): void {
  matrices.delete(cacheKey);
}
