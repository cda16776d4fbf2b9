/**
 * The HNSW graphs of this thread. They follow from journals of insertions, so they are no state and may be dropped at
 * any time. Journals with the same first insertion share one graph, which is quickly adjusted to any time of a run.
 */
import { assertDefined } from "../../base/assert.ts";
import { MAX_REPLICAS, type ReplicaId } from "../../base/ids.ts";
import type { Item } from "../protocol/item.ts";
import { createKernel } from "./dotProductKernel.ts";
import { HnswGraph, type HnswParams } from "./hnsw.ts";
import { type Insertion, isSameInsertion, type Journal } from "./hnswInsertionLog.ts";

/** Number of graphs that stay in memory for each owner, whatever their size: enough for two branches of a run. */
const MIN_GRAPHS_PER_OWNER = 2;
/** Maximum number of graphs for each owner. A new graph begins each time a journal is rewritten. */
const MAX_GRAPHS_PER_OWNER = 4;
/** Memory of all graphs together, in bytes, above which each owner keeps only {@link MIN_GRAPHS_PER_OWNER} graphs. */
const MAX_CACHE_BYTES = 16 * 1_024 * 1_024;

/** The number of the replica for which a graph is kept, or `NO_OWNER`. */
type Owner = number;
const NO_OWNER: Owner = 0;

/** The owner of the graphs of the replica `id` in a shard: every shard has a replica of that id. */
export function graphOwner(id: ReplicaId, shard = 0): Owner {
  return shard * MAX_REPLICAS + id;
}

interface CachedGraph {
  readonly owner: Owner;
  /** The first insertion of the journals that share the graph. */
  readonly origin: Insertion;
  readonly graph: HnswGraph;
}

/** The graphs of this thread, the most recently used last. */
let cachedGraphs: readonly CachedGraph[] = [];

/** The kept graph for journals that begin with `first`; undefined if there is no such graph with this shape. */
function find([first]: readonly Insertion[], { m, efConstruction }: HnswParams): CachedGraph | undefined {
  return cachedGraphs.findLast(
    ({ origin, graph: { shape } }) =>
      shape.m === m && shape.efConstruction === efConstruction && isSameInsertion(origin, first),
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
  const countByOwner = new Map<Owner, number>();
  for (const { owner } of cachedGraphs) countByOwner.set(owner, (countByOwner.get(owner) ?? 0) + 1);
  // The least recently used graph comes first.
  cachedGraphs = cachedGraphs.filter(({ owner, graph }) => {
    const count = countByOwner.get(owner) ?? 0;
    if (count <= MIN_GRAPHS_PER_OWNER || (count <= MAX_GRAPHS_PER_OWNER && bytes <= MAX_CACHE_BYTES)) return true;
    countByOwner.set(owner, count - 1);
    bytes -= graph.bytes;
    return false;
  });
}

/** A new graph for `journal`, still without nodes. */
function begin(journal: readonly Insertion[], { m, efConstruction }: HnswParams, owner: Owner): CachedGraph {
  const origin = assertDefined(journal[0], "the first insertion of a journal");
  const dimension = journal.reduce((longest, { item }) => Math.max(longest, item.embedding.values.length), 0);
  return { owner, origin, graph: new HnswGraph(createKernel(), dimension, { m, efConstruction }) };
}

/** Number of insertions that this thread still has to make in its graph of `journal` before a search can use it. */
export function missingInsertions({ insertions }: Journal, shape: HnswParams): number {
  return find(insertions, shape)?.graph.missing(insertions) ?? insertions.length;
}

/** Makes up to `limit` missing insertions in the graph of `owner`. Returns the graph if it is complete then. */
export function extendGraph(
  { insertions }: Journal,
  shape: HnswParams,
  limit: number,
  owner: Owner = NO_OWNER,
): HnswGraph | undefined {
  if (insertions.length === 0) return undefined;
  let entry = find(insertions, shape);
  const missing = entry?.graph.missing(insertions);
  const from = insertions.length - (missing ?? 0);
  const next = missing === undefined ? [] : insertions.slice(from, from + limit);
  if (entry === undefined || missing === undefined || !next.every((insertion) => entry?.graph.fits(insertion))) {
    cachedGraphs = cachedGraphs.filter((cached) => cached !== entry);
    entry = begin(insertions, shape, owner);
  }
  markUsed(entry);
  return entry.graph.syncWith(insertions, limit) ? entry.graph : undefined;
}

/** The items of one store, and its journal if it has a search index. */
export interface SearchableItems {
  readonly items: ReadonlyMap<string, Item>;
  readonly journal?: Journal | undefined;
}

/**
 * True if a store may need the graph again: its journal begins with the graph's first insertion, or it still has that
 * insertion's item. A store whose index is off may get its journal back when the user goes back in the run.
 */
function mayNeed({ items, journal }: SearchableItems, { origin }: CachedGraph): boolean {
  if (isSameInsertion(journal?.insertions[0], origin)) return true;
  const { id, embedding } = origin.item;
  const currentEmbedding = items.get(id)?.embedding;
  return currentEmbedding?.digestLow === embedding.digestLow && currentEmbedding.digestHigh === embedding.digestHigh;
}

/** Drops every graph that none of `stores` may need again. */
export function dropOtherGraphs(stores: readonly SearchableItems[]): void {
  cachedGraphs = cachedGraphs.filter((cached) => stores.some((store) => mayNeed(store, cached)));
}
