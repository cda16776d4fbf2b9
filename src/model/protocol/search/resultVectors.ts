/** The vectors that explain one search result: the query's, and each version of the result's. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Item } from "../item.ts";

export interface ResultQuestion {
  readonly query: Float32Array;
  /** The result, in the version that was listed. */
  readonly item: Item;
  /** The similarity that a sent search reported. It reveals which embedding model the client used at that time. */
  readonly score?: number | undefined;
}

/** How a vector relates to the item's latest acknowledged vector. A write that keeps the vector leaves it `current`. */
export type VectorStatus = "current" | "stale" | "averaged" | "otherModel" | "unacknowledged" | "deleted";

export interface ScoredVector {
  readonly item: Item;
  /** The cosine similarity to the query, with the same bits as in a search. */
  readonly score: number;
  readonly status: VectorStatus;
}

export interface RankedVector extends ScoredVector {
  /** The position in an exact search, from 1. */
  readonly rank: number;
}

export interface ResultVectors {
  /** The query as the replicas receive it: of unit length, and embedded by the model in use. */
  readonly query: Float32Array;
  /** The item's shard, within which all ranks count. An unsharded cluster is shard 0. */
  readonly shard: number;
  readonly queryVector: ScoredVector;
  /** The latest acknowledged version, embedded by the query's model; undefined if there is none. */
  readonly latest: RankedVector | undefined;
  /** What the searches of each running replica see of the item. */
  readonly copies: readonly { readonly replicaId: ReplicaId; readonly vector: RankedVector | undefined }[];
  /** Of the items that are less similar than the result, the item whose similarity is nearest to zero. */
  readonly contrast: ScoredVector | undefined;
}
