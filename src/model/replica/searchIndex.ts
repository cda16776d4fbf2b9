/** A replica's search: exact, or with an approximate index, which is built from a journal in the replica's store. */
import type { ReplicaId } from "../../base/ids.ts";
import type { RngState } from "../../base/rng.ts";
import type { ClusterConfig, SearchIndexConfig } from "../protocol/config/config.ts";
import { indexSettingsOf, usableIndexOf } from "../protocol/config/effectiveConfig.ts";
import type { Embedding } from "../protocol/item.ts";
import type { IndexProgress, IndexSize, SearchPath } from "../protocol/search/indexReports.ts";
import { approximateNearest, type IndexedItems, indexCounts, stepsOfSearch } from "../vector/approximateSearch.ts";
import { findNearest } from "../vector/exactSearch.ts";
import { extendGraph, graphOwner, missingInsertions } from "../vector/hnswCache.ts";
import { createInsertionLog, type InsertionLog, rewriteInsertions } from "../vector/hnswInsertionLog.ts";
import type { ScoredItem } from "../vector/topK.ts";
import type { ItemStore } from "./itemStore.ts";

interface Searcher {
  readonly id: ReplicaId;
  readonly config: ClusterConfig;
  readonly rng: RngState;
  readonly store: ItemStore;
  readonly refresh?: { readonly store: ItemStore } | undefined;
  readonly indexRebuild?: object | undefined;
}

/** The store that searches use: with a refresh interval, the items as of the last refresh. */
export function searchedStoreOf({ store, refresh }: Searcher): ItemStore {
  return refresh?.store ?? store;
}

/** A journal made in advance, so that the index can be built before it is switched on. It is not part of any state. */
interface Plan {
  readonly from: RngState;
  readonly insertionLog: InsertionLog;
}

const plans = new WeakMap<ItemStore, Plan>();

/** The journal with which `store` would begin if its index was switched on now. */
function plannedInsertions(store: ItemStore, rng: RngState): InsertionLog {
  const cached = plans.get(store);
  if (cached !== undefined && isCurrent(cached, store, rng)) return cached.insertionLog;
  const plan = { from: { ...rng }, insertionLog: createInsertionLog(store.items.values(), rng) };
  plans.set(store, plan);
  return plan.insertionLog;
}

function isCurrent({ from, insertionLog: { insertions } }: Plan, { items }: ItemStore, { a, b, c }: RngState): boolean {
  if (from.a !== a || from.b !== b || from.c !== c || insertions.length !== items.size) return false;
  return insertions.every(({ item }) => items.get(item.id) === item);
}

/** Starts the journal of the approximate index if that was switched on, and removes it if it was switched off. */
export function applyIndexSetting(searcher: Searcher): void {
  const { config, id } = searcher;
  const store = searchedStoreOf(searcher);
  const isIndexEnabled = indexSettingsOf(config, id) !== undefined;
  if (isIndexEnabled && store.insertionLog === undefined) {
    const { insertions, rng } = plannedInsertions(store, searcher.rng);
    plans.delete(store);
    store.insertionLog = { insertions: insertions.slice(), rng: { ...rng } };
  } else if (!isIndexEnabled && store.insertionLog !== undefined) store.insertionLog = undefined;
}

/**
 * Moves the journal of a replaced store to the new `store`. It records the new items' insertions, and its random
 * stream continues.
 */
export function inheritInsertions(store: ItemStore, { insertionLog }: ItemStore): void {
  if (insertionLog === undefined) return;
  rewriteInsertions(insertionLog, store.items);
  store.insertionLog = insertionLog;
}

/** The index that searches use now; undefined if they are exact. */
function indexedOf(searcher: Searcher): IndexedItems | undefined {
  const { config, id, indexRebuild } = searcher;
  const { insertionLog, items } = searchedStoreOf(searcher);
  const index = usableIndexOf(config, id, indexRebuild !== undefined);
  return index === undefined || insertionLog === undefined
    ? undefined
    : { insertionLog, index, items, graphCacheKey: graphOwner(id, config.shard) };
}

/** The `k` items of the store nearest to `query`, without any index. */
export function searchExactly(searcher: Searcher, query: Embedding, k: number): ScoredItem[] {
  const store = searchedStoreOf(searcher);
  return findNearest(store, () => store.items.values(), query, k);
}

/** The `k` items nearest to `query` by this replica's search: exact, or through its index. */
export function searchStore(searcher: Searcher, query: Embedding, k: number): ScoredItem[] {
  const indexedItems = indexedOf(searcher);
  return (indexedItems && approximateNearest(indexedItems, query, k)) ?? searchExactly(searcher, query, k);
}

/** The path of a search through the index; undefined if searches are exact. */
export function searchPath(searcher: Searcher, query: Embedding, k: number): SearchPath | undefined {
  const indexedItems = indexedOf(searcher);
  const path = indexedItems && stepsOfSearch(indexedItems, query, k);
  return path === undefined ? undefined : { replicaId: searcher.id, ...path };
}

/** The size of the replica's index; undefined if it searches exactly. */
export function measureIndexSize(searcher: Searcher): IndexSize | undefined {
  const indexedItems = indexedOf(searcher);
  return indexedItems && indexCounts(indexedItems);
}

const NO_PROGRESS_NEEDED: IndexProgress = { done: 0, total: 0 };

function progressOf(insertionLog: InsertionLog, index: SearchIndexConfig): IndexProgress {
  const total = insertionLog.insertions.length;
  return { done: total - missingInsertions(insertionLog, index), total };
}

/** The number of insertions that this thread's copy of the index already has, and the number of all. */
export function indexProgress(searcher: Searcher): IndexProgress {
  const { insertionLog } = searchedStoreOf(searcher);
  const index = indexSettingsOf(searcher.config, searcher.id);
  return index === undefined || insertionLog === undefined ? NO_PROGRESS_NEEDED : progressOf(insertionLog, index);
}

/**
 * Makes up to `limit` missing insertions in the index; with `upcomingConfig`, in one that is about to be switched on.
 * Returns the progress. The replica's state does not change.
 */
export function advanceIndex(searcher: Searcher, limit: number, upcomingConfig?: SearchIndexConfig): IndexProgress {
  const { config, id } = searcher;
  const store = searchedStoreOf(searcher);
  const index = indexSettingsOf({ searchIndex: upcomingConfig ?? config.searchIndex }, id);
  if (index === undefined) return NO_PROGRESS_NEEDED;
  const insertionLog = store.insertionLog ?? plannedInsertions(store, searcher.rng);
  extendGraph(insertionLog, index, limit, graphOwner(id, config.shard));
  return progressOf(insertionLog, index);
}
