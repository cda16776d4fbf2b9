/** Search with the approximate index of a replica. Answers have the order of an exact search: by score, then by id. */
import type { SearchIndexConfig } from "../protocol/config/config.ts";
import type { Embedding, Item } from "../protocol/item.ts";
import {
  type IndexSize,
  MAX_GRAPH_LINKS,
  MAX_PATH_LINKS,
  type PathStep,
  type SearchPath,
} from "../protocol/search/indexReports.ts";
import { searchBreadth } from "../protocol/search/searchTime.ts";
import type { GraphAnswer, HnswGraph, Visit } from "./hnsw.ts";
import { extendGraph } from "./hnswCache.ts";
import type { InsertionLog } from "./hnswInsertionLog.ts";
import { isBetter, type ScoredItem } from "./topK.ts";

/** The items and the approximate index of a replica, as a search needs them. */
export interface IndexedItems {
  readonly insertionLog: InsertionLog;
  readonly index: SearchIndexConfig;
  readonly items: ReadonlyMap<string, Item>;
  /** The number under which this thread keeps the graph of the index, see {@link graphCacheKey}. */
  readonly graphCacheKey: number;
}

/** The complete graph; undefined if a search would keep every item as a candidate: exact search then costs no more. */
function buildGraphUnlessExact(
  { insertionLog, index, items, graphCacheKey }: IndexedItems,
  k: number,
): HnswGraph | undefined {
  return searchBreadth(index, k) >= items.size
    ? undefined
    : extendGraph(insertionLog, index, Number.POSITIVE_INFINITY, graphCacheKey);
}

/** The size of a replica's index: its nodes with present and with outdated items, and the nodes of each layer. */
export function indexCounts({ insertionLog, index, items, graphCacheKey }: IndexedItems): IndexSize {
  const layers = extendGraph(insertionLog, index, Number.POSITIVE_INFINITY, graphCacheKey)?.layerSizes() ?? [];
  return { liveNodes: items.size, deadNodes: insertionLog.insertions.length - items.size, layers };
}

function describeVisits(graph: HnswGraph, visits: readonly Visit[], isLiving: (item: Item) => boolean): PathStep[] {
  const reachedFrom = new Map<number, number>();
  let linksLeft = MAX_PATH_LINKS;
  return visits.map(({ layer, node, score, scoredNodes }, position) => {
    const { item } = graph.insertion(node);
    // In a new layer, the search continues from the node at which the layer above ended.
    const parentStep = visits[position - 1]?.node === node ? position - 1 : reachedFrom.get(node);
    for (const neighbour of scoredNodes) reachedFrom.set(neighbour.node, position);
    const listedNodes = scoredNodes.slice(0, linksLeft);
    linksLeft -= listedNodes.length;
    return {
      layer,
      id: item.id,
      score,
      isDead: !(graph.isNewest(node) && isLiving(item)),
      parentStep,
      scoredNodes: listedNodes.map((neighbour) => ({
        id: graph.insertion(neighbour.node).item.id,
        score: neighbour.score,
      })),
    };
  });
}

/** A link that leads both ways is listed once. */
function listBaseLayerLinks(graph: HnswGraph): SearchPath["graph"] {
  if (graph.size * graph.params.m > MAX_GRAPH_LINKS) return undefined;
  const lists = Array.from({ length: graph.size }, (_, node) => graph.neighbours(node, 0));
  return lists.flatMap((neighbours, from) =>
    neighbours
      .filter((to) => from < to || !lists[to]?.includes(from))
      .map((to): [string, string] => [graph.insertion(from).item.id, graph.insertion(to).item.id]),
  );
}

/** The path of a search for the `k` nearest items through the graph; undefined if the search is exact. */
export function stepsOfSearch(
  indexedItems: IndexedItems,
  query: Embedding,
  k: number,
): Omit<SearchPath, "replicaId"> | undefined {
  const graph = buildGraphUnlessExact(indexedItems, k);
  if (graph === undefined) return undefined;
  const { items, index } = indexedItems;
  const ef = searchBreadth(index, k);
  const isLiving = ({ id }: Item) => items.has(id);
  const visits: Visit[] = [];
  const { nodes, scoredCount } = graph.search(query, ef, isLiving, visits);
  const steps = describeVisits(graph, visits, isLiving);
  const resultIds = topKItems(graph, nodes, k).map(({ item }) => item.id);
  return { ef, layers: graph.layerSizes(), graph: listBaseLayerLinks(graph), steps, scoredCount, foundIds: resultIds };
}

/** The items of the best `k` nodes, by score, then by id. */
function topKItems(graph: HnswGraph, nodes: GraphAnswer["nodes"], k: number): ScoredItem[] {
  const scoredItems = nodes.map(({ node, score }) => ({ item: graph.insertion(node).item, score }));
  return scoredItems.sort((a, b) => (isBetter(a, b) ? -1 : 1)).slice(0, k);
}

/** The `k` nearest items that the index finds; it may miss some. Undefined if the search is exact. */
export function approximateNearest(indexedItems: IndexedItems, query: Embedding, k: number): ScoredItem[] | undefined {
  const graph = buildGraphUnlessExact(indexedItems, k);
  if (graph === undefined) return undefined;
  const { nodes } = graph.search(query, searchBreadth(indexedItems.index, k), ({ id }) => indexedItems.items.has(id));
  return topKItems(graph, nodes, k);
}
