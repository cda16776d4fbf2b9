/** Reports on approximate search indexes: their quality, their size, and the path of a search. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ItemPayload } from "../item.ts";

export interface IndexProgress {
  readonly done: number;
  readonly total: number;
}

export interface IndexSize {
  /** The number of live and dead nodes. A dead node holds a replaced or deleted item, and searches only traverse it. */
  readonly liveNodes: number;
  readonly deadNodes: number;
  /** Number of nodes in each layer, the lowest first. */
  readonly layers: readonly number[];
}

/** Quality of a replica's index, compared with exact search over the same items. */
export interface ReplicaIndexReport {
  readonly replicaId: ReplicaId;
  readonly alive: boolean;
  /** Size of the replica's index; undefined if the replica searches exactly. */
  readonly index: IndexSize | undefined;
  /** Mean share of the exact nearest items that searches find, from 0 to 1; undefined if the replica cannot answer. */
  readonly recall: number | undefined;
}

/** A search for the items nearest to the item `id`, which replicas with equal items answer differently. */
export interface DivergentQuery {
  readonly id: string;
  readonly payload: ItemPayload;
  readonly vector: Float32Array;
}

/** The quality of all indexes, measured with the same queries on every replica. */
export interface IndexReport {
  readonly at: Micros;
  readonly k: number;
  readonly queries: number;
  readonly replicas: readonly ReplicaIndexReport[];
  /** The largest group of replicas with identical items, and the queries that they answer differently. */
  readonly converged:
    | { readonly replicas: readonly ReplicaId[]; readonly differingQueries: readonly DivergentQuery[] }
    | undefined;
}

/** The most links that a {@link SearchPath} lists. A picture with more would be a grey blot. */
export const MAX_PATH_LINKS = 400;

/** A {@link SearchPath} includes its graph only while the number of nodes times `m` is within this limit. */
export const MAX_GRAPH_LINKS = 1_200;

/** A node of an index: the id of its item, and the similarity between its vector and the query. */
export interface PathNode {
  readonly id: string;
  readonly score: number;
}

/** One step of a search: a node whose neighbours were examined. */
export interface PathStep extends PathNode {
  readonly layer: number;
  /** True for a node whose item was deleted or replaced; searches only pass through it. */
  readonly isDead: boolean;
  /** The position of the step that led to this node; undefined at the entry point. */
  readonly parentStep: number | undefined;
  /** The neighbours whose similarity was computed here. Steps list none once the path has {@link MAX_PATH_LINKS}. */
  readonly scoredNodes: readonly PathNode[];
}

/** The path of one search through the layers of a replica's index. */
export interface SearchPath {
  readonly replicaId: ReplicaId;
  /** Number of candidates that the search kept in the lowest layer. */
  readonly ef: number;
  /** Number of nodes in each layer, the lowest first. */
  readonly layers: readonly number[];
  /** The ids at the ends of each link in the lowest layer. Undefined above {@link MAX_GRAPH_LINKS}. */
  readonly graph?: readonly (readonly [string, string])[] | undefined;
  /** Steps in order, from the entry point in the highest layer. */
  readonly steps: readonly PathStep[];
  /** The number of nodes whose distance to the query was computed. */
  readonly scoredCount: number;
  /** Ids of the items found, the nearest first. */
  readonly foundIds: readonly string[];
}
