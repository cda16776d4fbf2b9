/** The part of a chronicle that exists only in a leaderless cluster, as data that the view puts into words. */
import type { Address, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClusterConfig } from "../config/config.ts";
import type { Version } from "../item.ts";

/** The versions of an item on one disk before and after a change, without the version of the initial data. */
export interface VersionChange {
  readonly id: string;
  readonly before: readonly Version[];
  readonly after: readonly Version[];
}

/** A write that a replica took from a client and stamped with the time. */
export interface StampedWrite {
  readonly id: string;
  readonly requestId: number;
  readonly version: Version;
  /** Time by which the replica's clock was ahead of true time; below 0 it was behind. */
  readonly clockAhead: Micros;
}

/** The embedding model of a search, and the number of the replica's items that the other model has embedded. */
export interface EmbeddingModelMix {
  readonly queryModel: 1 | 2;
  readonly otherModelCount: number;
  readonly itemCount: number;
}

/**
 * What is recorded about one event to explain a lost write or a wrong answer later: the item versions that changed on
 * the replica, the write that it accepted as coordinator (`stampedWrite`), and the embedding models of a search
 * (`models`).
 */
export interface LeaderlessEffects {
  /** The cluster's settings at the time of the event. */
  readonly cluster: ClusterConfig;
  readonly changed: readonly VersionChange[];
  readonly stampedWrite?: StampedWrite | undefined;
  readonly models?: EmbeddingModelMix | undefined;
}

/** A setting that would have prevented a stale answer. */
export type Remedy =
  /** W + R above the number of replicas that count: every read then reaches a replica that has the write. */
  | { readonly kind: "overlap"; readonly replicas: number }
  /** Quorums of replicas only, which overlap as W and R are set. */
  | { readonly kind: "strictQuorum" }
  /** The setting `readRepair: "blocking"`. If `replicas` is given, it helps only if W + R is also above that number. */
  | { readonly kind: "blockingRepair"; readonly replicas: number | undefined };

/** A statement in an explanation that exists only for a leaderless cluster. */
export type LeaderlessClaim =
  /** An older write replaced a newer write, because the older write has the later stamp. */
  | {
      readonly kind: "outstamped";
      readonly id: string;
      /** Replicas on which the older write replaced the newer write, or stayed in its place. */
      readonly where: readonly ReplicaId[];
    }
  /** A replica took the older or the newer of two writes, and stamped it with the time of its clock. */
  | {
      readonly kind: "stamped";
      readonly which: "older" | "newer";
      readonly actor: ReplicaId;
      readonly takenAt: Micros;
      readonly stamp: Micros;
      readonly clockAhead: Micros;
    }
  /** The replicas `actor` had the write on disk when it was acknowledged, and `standIns` a hint; W was `needed`. */
  | {
      readonly kind: "copied";
      readonly actor: readonly ReplicaId[];
      readonly needed: number;
      readonly standIns?: readonly ReplicaId[];
    }
  /** The disk of the replica `actor` had the write and has lost it. */
  | { readonly kind: "diskLost"; readonly actor: ReplicaId; readonly cause: "wiped" | "crashed" | "damaged" }
  /** The answers of the replicas `actor` came first and so determined the result. */
  | {
      readonly kind: "counted";
      readonly actor: readonly ReplicaId[];
      readonly question: "get" | "search";
    }
  /** None of the replicas that answered had the write that the answer should have included. */
  | {
      readonly kind: "missedBy";
      readonly id: string;
      readonly actor: readonly ReplicaId[];
      /** Replicas that had the write when the answer was sent. */
      readonly holders: readonly ReplicaId[];
      /** True if the client had read the write before. */
      readonly wasRead: boolean;
    }
  /** No replica was asked whether the found items were still up to date. */
  | { readonly kind: "unconfirmed" }
  /** Embeddings of two models were compared, so some items are at a meaningless place in the answer. */
  | { readonly kind: "modelsMixed"; readonly models: EmbeddingModelMix }
  /** The replica `actor` lacks a write that other replicas have. */
  | { readonly kind: "lacked"; readonly actor: ReplicaId; readonly id: string }
  /** The replica `actor` holds the write as an undelivered hint for `to`. */
  | { readonly kind: "keptFor"; readonly actor: ReplicaId; readonly to: ReplicaId }
  /**
   * A deleted item was resurrected: one replica still had it after the tombstones on the other replicas had expired.
   */
  | {
      readonly kind: "cameBack";
      readonly id: string;
      readonly from: Address;
      readonly tombstoneGrace: Micros;
    }
  | { readonly kind: "remedies"; readonly remedies: readonly Remedy[] };
