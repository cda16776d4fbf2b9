/** The state of every item on each replica, for the map of embeddings; compact, since it often crosses threads. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ItemPayload } from "../item.ts";

/** States of an item on a replica, in the order of the numbers in {@link ReplicaHoldings.itemStates}. */
export const REPLICA_ITEM_STATES = [
  "absent", // Not on this replica, and no acknowledged write says that the item exists.
  "held", // On this replica in the newest acknowledged version.
  "outdated", // On this replica in an older version.
  "missing", // Not on this replica, although an acknowledged write says that the item exists.
  "ghost", // Still on this replica, although an acknowledged write has deleted the item.
  "unconfirmed", // On this replica in a version that is newer than every acknowledged version.
  "unconfirmedDelete", // Removed from this replica by a delete that is not acknowledged yet, which is no fault.
  "onItsWay", // Missing or outdated, but in this replica's log, or in a message or snapshot for it.
  "lost", // This replica lacks the item's newest acknowledged write, which is lost.
  "atRisk", // This replica lacks the item's newest acknowledged write, which is at risk.
  "unsearchable", // This replica has applied the newest acknowledged write, which awaits the next refresh.
] as const;
export type ReplicaItemState = (typeof REPLICA_ITEM_STATES)[number];

/**
 * States of an item by its newest acknowledged write, in the order of the numbers in
 * {@link KnownItems.acknowledgedStates}.
 */
export const ACKNOWLEDGED_ITEM_STATES = [
  "unknown", // No write of the item has been acknowledged yet.
  "true",
  "deleted",
  "lost", // Present, and the acknowledged write that put the item into the store is lost.
] as const;
export type AcknowledgedItemState = (typeof ACKNOWLEDGED_ITEM_STATES)[number];

/** A cursor that the receiver sends with each request, so that the reply contains only changes. */
export interface HoldingsCursor {
  /** Number of the run. If it changes, the answer has all items, and earlier answers are outdated. */
  readonly epoch: number;
  readonly revision: number;
}

/** The marker of a receiver that has no items yet. */
export const INITIAL_HOLDINGS_CURSOR: HoldingsCursor = { epoch: 0, revision: 0 };

/** New or changed items, each in the version that the map shows: the newest acknowledged version, or a replica's. */
export interface ItemUpdates {
  /** Position of each item in all arrays of an answer; it stays the same as long as the run is open. */
  readonly positions: Uint32Array;
  readonly ids: readonly string[];
  readonly payloads: readonly ItemPayload[];
  /** The embeddings of all these items in one array, {@link dimension} numbers for each. */
  readonly embeddings: Float32Array;
  readonly dimension: number;
  /** For each item: true if the second embedding model made its embedding. */
  readonly areReembedded: readonly boolean[];
}

export interface ReplicaHoldings {
  readonly replicaId: ReplicaId;
  /** False for a stopped replica: all items count as absent, since its memory is lost. */
  readonly alive: boolean;
  /** For each item, by its position: an index into {@link REPLICA_ITEM_STATES}. */
  readonly itemStates: Uint8Array;
}

/** The state of all items by the acknowledged writes, and those items that the receiver does not have yet. */
export interface KnownItems {
  readonly at: Micros;
  /** The cursor to send with the next request. */
  readonly cursor: HoldingsCursor;
  /** Number of all items, with those that the receiver has already. */
  readonly size: number;
  readonly updates: ItemUpdates;
  /** For each item, by its position: an index into {@link ACKNOWLEDGED_ITEM_STATES}. */
  readonly acknowledgedStates: Uint8Array;
}

export interface Holdings extends KnownItems {
  readonly replicas: readonly ReplicaHoldings[];
}

/** The items of a whole sharded cluster, without their state on each replica. */
export interface ShardedItems extends KnownItems {
  /** For each item, by its position: the number of its shard, from 0. */
  readonly shards: Uint8Array;
}

/** The buffers of `items` that can be transferred to another thread instead of being copied. */
export function transferablesOf(items: Holdings | ShardedItems): ArrayBufferLike[] {
  const { updates, acknowledgedStates } = items;
  const columns = "shards" in items ? [items.shards] : items.replicas.map(({ itemStates }) => itemStates);
  return [updates.positions, updates.embeddings, acknowledgedStates, ...columns].map(({ buffer }) => buffer);
}
