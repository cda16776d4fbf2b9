/** Every replica's answer to one search, evaluated without affecting the run. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Item, ItemPayload, Neighbour, Version } from "../item.ts";
import type { SearchPath } from "./indexReports.ts";

/** One found item, as a search panel shows it. */
export interface JudgedNeighbour extends Neighbour {
  readonly item: Item;
}

export interface ReplicaAnswer {
  readonly replicaId: ReplicaId;
  readonly alive: boolean;
  readonly neighbours: readonly JudgedNeighbour[];
  readonly vectorCount: number;
  /** Ids of true nearest items that the answer lacks although the replica has them; undefined without such items. */
  readonly unanswered?: readonly string[];
  /** Ids of true nearest items that the answer lacks because newer writes, not acknowledged yet, replaced them here. */
  readonly unconfirmed?: readonly string[];
  /** Ids of found items that an acknowledged write with an earlier stamp has replaced, because a clock was wrong. */
  readonly replaced?: readonly string[];
  /** Ids of true nearest items that the answer lacks because the replica has only an older version. */
  readonly older?: readonly string[];
  /** Ids of true or found items whose newest acknowledged write this replica has applied, but not yet refreshed. */
  readonly unsearchable?: readonly string[];
  /** The lag of this replica; undefined if it has applied everything. */
  readonly lag?: ReplicaLag;
}

/** The lag of a replica behind the leader's log or, in a leaderless cluster, behind all disks together. */
export interface ReplicaLag {
  /** Number of entries that the replica has not applied; without a leader, of items without their newest version. */
  readonly entries: number;
  /** Number of those entries that the replica has not confirmed either: they are under way, or cannot reach it. */
  readonly queued: number;
}

/**
 * Every replica's answer to one search, and the true answer according to all acknowledged writes, including lost
 * writes.
 */
export interface SearchComparison {
  readonly at: Micros;
  readonly k: number;
  readonly trueNearest: readonly JudgedNeighbour[];
  readonly answers: readonly ReplicaAnswer[];
  /** The newest acknowledged state of every item in `trueNearest` and in the answers. */
  readonly latestItems: readonly {
    readonly id: string;
    readonly version: Version;
    readonly deleted: boolean;
    readonly isLost: boolean;
    /** True if the write awaits its rollback, after which it is `isLost`. */
    readonly atRisk?: boolean;
    /** The item's content in this version; undefined for a deleted item. */
    readonly payload?: ItemPayload;
  }[];
}

export type ReplicaPair = readonly [ReplicaId, ReplicaId];

/** One search on two replicas. Its answers and paths are from the same moment. */
export interface PairedSearch {
  /** The position of the query among those that were offered. */
  readonly queryIndex: number;
  /** The query as the replicas receive it: of unit length, and embedded by the model in use. */
  readonly query: Float32Array;
  readonly comparison: SearchComparison;
  /** A replica that is down or searches exactly has no path. */
  readonly paths: readonly SearchPath[];
}

/** The number of items that only one of two answers has. */
export function countUnsharedItems(a: readonly string[], b: readonly string[]): number {
  return 2 * new Set([...a, ...b]).size - a.length - b.length;
}
