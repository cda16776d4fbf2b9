/**
 * The HNSW graphs of this thread. They follow from journals of insertions, so they are no state and may be dropped at
 * any time. Journals with the same first insertion share one graph, which is quickly adjusted to any time of a run.
 */
import { assertDefined } from "../../base/assert.ts";
import { MAX_REPLICAS, type ReplicaId } from "../../base/ids.ts";
import type { Item } from "../protocol/item.ts";
import { createKernel } from "./dotProductKernel.ts";
import { HnswGraph, type HnswParams } from "./hnsw.ts";
import { type Insertion, type InsertionLog, isSameInsertion } from "./hnswInsertionLog.ts";

/** Number of graphs that stay in memory for each owner, whatever their size: enough for two branches of a run. */
const MIN_GRAPHS_PER_OWNER = 2;
/** Maximum number of graphs for each owner. A new graph begins each time a journal is rewritten. */
const MAX_GRAPHS_PER_OWNER = 4;
/** Memory of all graphs together, in bytes, above which each owner keeps only {@link MIN_GRAPHS_PER_OWNER} graphs. */
const MAX_CACHE_BYTES = 16 * 1_024 * 1_024;

/** The number of the replica for which a graph is kept, or `NO_OWNER`. */
type CacheKey = number;
const NO_OWNER: CacheKey = 0;

/** The owner of the graphs of the replica `id` in a shard: every shard has a replica of that id. */
export function graphOwner(id: ReplicaId, shard = 0): CacheKey {
  return shard * MAX_REPLICAS + id;
}

interface CachedGraph {
  readonly cacheKey: CacheKey;
  /** The first insertion of the journals that share the graph. */
  readonly origin: Insertion;
  readonly graph: HnswGraph;
}

/** The graphs of this thread, the most recently used last. */
let cachedGraphs: readonly CachedGraph[] = [];

/** The kept graph for journals that begin with `first`; undefined if there is no such graph with this shape. */
function find([first]: readonly Insertion[], { m, efConstruction }: HnswParams): CachedGraph | undefined {
  return cachedGraphs.findLast(
    ({ origin, graph: { params } }) =>
      params.m === m && params.efConstruction === efConstruction && isSameInsertion(origin, first),
  );
}

/** Number of graphs in this thread, and their memory in bytes. */
export function graphsInMemory(): { readonly count: number; readonly bytes: number } {
  return { count: cachedGraphs.length, bytes: cachedGraphs.reduce((sum, { graph }) => sum + graph.bytes, 0) };
}

/** Marks `entry` as the most recently used graph, and drops old graphs that exceed the limits. */
function markUsed(entry: CachedGraph): void {
  if (cachedGraphs.at(-1) === entry) return;
  cachedGraphs = [...cachedGraphs.filter((cached) => cached !== entry), entry];
  let { bytes } = graphsInMemory();
  const countByOwner = new Map<CacheKey, number>();
  for (const { cacheKey } of cachedGraphs) countByOwner.set(cacheKey, (countByOwner.get(cacheKey) ?? 0) + 1);
  // The least recently used graph comes first.
  cachedGraphs = cachedGraphs.filter(({ cacheKey, graph }) => {
    const count = countByOwner.get(cacheKey) ?? 0;
    if (count <= MIN_GRAPHS_PER_OWNER || (count <= MAX_GRAPHS_PER_OWNER && bytes <= MAX_CACHE_BYTES)) return true;
    countByOwner.set(cacheKey, count - 1);
    bytes -= graph.bytes;
    return false;
  });
}

/** A new graph for `insertionLog`, still without nodes. */
function begin(insertionLog: readonly Insertion[], { m, efConstruction }: HnswParams, cacheKey: CacheKey): CachedGraph {
  const origin = assertDefined(insertionLog[0], "the first insertion of a journal");
  const dimension = insertionLog.reduce((longest, { item }) => Math.max(longest, item.embedding.values.length), 0);
  return { cacheKey, origin, graph: new HnswGraph(createKernel(), dimension, { m, efConstruction }) };
}

/**
 * Number of insertions that this thread still has to make in its graph of `insertionLog` before a search can use it.
 */
export function missingInsertions({ insertions }: InsertionLog, shape: HnswParams): number {
  return find(insertions, shape)?.graph.countMissing(insertions) ?? insertions.length;
}

/** Makes up to `limit` missing insertions in the graph of `cacheKey`. Returns the graph if it is complete then. */
export function extendGraph(
  { insertions }: InsertionLog,
  shape: HnswParams,
  limit: number,
  cacheKey: CacheKey = NO_OWNER,
): HnswGraph | undefined {
  if (insertions.length === 0) return undefined;
  let entry = find(insertions, shape);
  const missing = entry?.graph.countMissing(insertions);
  const from = insertions.length - (missing ?? 0);
  const next = missing === undefined ? [] : insertions.slice(from, from + limit);
  if (entry === undefined || missing === undefined || !next.every((insertion) => entry?.graph.fits(insertion))) {
    cachedGraphs = cachedGraphs.filter((cached) => cached !== entry);
    entry = begin(insertions, shape, cacheKey);
  }
  markUsed(entry);
  return entry.graph.syncWith(insertions, limit) ? entry.graph : undefined;
}

/** The items of one store, and its journal if it has a search index. */
export interface SearchableItems {
  readonly items: ReadonlyMap<string, Item>;
  readonly insertionLog?: InsertionLog | undefined;
}

/**
 * True if a store may need the graph again: its journal begins with the graph's first insertion, or it still has that
 * insertion's item. A store whose index is off may get its journal back when the user goes back in the run.
 */
function mayNeed({ items, insertionLog }: SearchableItems, { origin }: CachedGraph): boolean {
  if (isSameInsertion(insertionLog?.insertions[0], origin)) return true;
  const { id, embedding } = origin.item;
  const currentEmbedding = items.get(id)?.embedding;
  return currentEmbedding?.digestLow === embedding.digestLow && currentEmbedding.digestHigh === embedding.digestHigh;
}

/** Drops every graph that none of `stores` may need again. */
export function dropOtherGraphs(stores: readonly SearchableItems[]): void {
  cachedGraphs = cachedGraphs.filter((cached) => stores.some((store) => mayNeed(store, cached)));
}
