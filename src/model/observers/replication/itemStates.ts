/**
 * The state of every item on each replica, for the page. A ledger gives each item of a run a position, which is a
 * number from 0 that stays the same when the page goes back in time.
 */

import { deepEqual } from "../../../base/equality.ts";
import type { Micros } from "../../../base/units.ts";
import { remainingReplicas } from "../../cluster/membership.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { MAX_INITIAL_ENTRIES } from "../../protocol/initialLogs/initialLogs.ts";
import type { Item, Version } from "../../protocol/item.ts";
import type { Snapshot } from "../../protocol/replication/log.ts";
import {
  ACKNOWLEDGED_ITEM_STATES,
  type Holdings,
  type HoldingsCursor,
  type ItemUpdates,
  type KnownItems,
  REPLICA_ITEM_STATES,
  type ReplicaItemState,
  type ShardedItems,
} from "../../protocol/replication/replicaContents.ts";
import type { WriteLoss } from "../../protocol/requests/outcomes.ts";
import { compareToCurrentTruth, type GroundTruth, type ItemTruth } from "../groundTruth.ts";
import { monitorOf } from "../monitor.ts";
import { listUnsearchableIds } from "../search/unsearchableItems.ts";
import { deletedSince } from "../writes/loggedWrites.ts";
import { createLossLookup, type LossLookup } from "../writes/lossLookup.ts";
import { listIncomingItems } from "./incomingWrites.ts";
import type { ReplicaMirror } from "./mirrorInterface.ts";
import { mirrorOf } from "./replicaMirror.ts";

/** Log entries of one microsecond are told apart by a fraction, which is exact for the first hour. */
const POSITIONS_PER_MICROSECOND = 0x20_0000;

/** A number above 0 that grows with versions. For stamps it is exact for five years. */
function versionSortKey({ term, logIndex, stamp, loggedAt }: Version): number {
  if (stamp !== undefined) return stamp.at + 1 + stamp.coordinator / 64;
  return (loggedAt ?? 0) + 1 + (term * MAX_INITIAL_ENTRIES + logIndex) / POSITIONS_PER_MICROSECOND;
}

const TRUE = ACKNOWLEDGED_ITEM_STATES.indexOf("true");
const DELETED = ACKNOWLEDGED_ITEM_STATES.indexOf("deleted");
const LOST = ACKNOWLEDGED_ITEM_STATES.indexOf("lost");

const byteOf = (itemState: ReplicaItemState) => REPLICA_ITEM_STATES.indexOf(itemState);
const ABSENT = byteOf("absent");
const HELD = byteOf("held");
const OUTDATED = byteOf("outdated");
const MISSING = byteOf("missing");
const GHOST = byteOf("ghost");
const UNCONFIRMED = byteOf("unconfirmed");
const UNCONFIRMED_DELETE = byteOf("unconfirmedDelete");
const INCOMING = byteOf("onItsWay");
const UNSEARCHABLE = byteOf("unsearchable");
const LACKING_STATES = [MISSING, OUTDATED, GHOST, INCOMING, byteOf("lost"), byteOf("atRisk")];

/** True for the states in which a replica has not applied an item's newest write. */
export function lacksWrite(itemState: number | undefined): boolean {
  return LACKING_STATES.includes(itemState ?? ABSENT);
}

/** The state of an item by its newest acknowledged write, as an index into {@link ACKNOWLEDGED_ITEM_STATES}. */
function acknowledgedStateOf({ item, write }: ItemTruth, lossOf: LossLookup): number {
  if (item === undefined) return DELETED;
  return lossOf(write) === "lost" ? LOST : TRUE;
}

/** The newest acknowledged version of each item, by the item's position. */
interface TruthColumns {
  readonly states: Uint8Array;
  readonly keys: Float64Array;
  /** The versions that are lost or at risk. Replication will not bring them to the replicas that lack them. */
  readonly losses: ReadonlyMap<number, WriteLoss>;
}

/**
 * A replica's versions by position, as {@link versionSortKey} values: negative for an applied delete, 0 for no version.
 */
interface HeldColumn {
  keys: Float64Array;
  /** Number of changes of the replica's mirror that are included. */
  changeCount: number;
  /** Ids of items that were deleted here before anybody else knew of them. They have no position yet. */
  unindexedIds: string[];
}

interface LiveReplicaItems {
  readonly mirror: ReplicaMirror;
  readonly held: HeldColumn;
  readonly incomingKeys: Map<number, number>;
}

/**
 * The state of an item on a replica, as an index into {@link REPLICA_ITEM_STATES}. It follows from the keys of three versions: the
 * newest acknowledged one, the replica's own, and the newest on its way to the replica.
 */
function replicaItemStateOf(
  acknowledgedState: number,
  acknowledgedKey: number,
  heldKey: number,
  incomingKey: number,
): number {
  const isTrue = acknowledgedState === TRUE || acknowledgedState === LOST;
  if (heldKey > 0) {
    if (heldKey > acknowledgedKey) return UNCONFIRMED;
    if (heldKey === acknowledgedKey) return HELD;
    if (!isTrue) return GHOST;
    return incomingKey >= acknowledgedKey ? INCOMING : OUTDATED;
  }
  if (-heldKey > acknowledgedKey) return isTrue ? UNCONFIRMED_DELETE : ABSENT;
  if (incomingKey > 0 && incomingKey >= acknowledgedKey) return INCOMING;
  return isTrue ? MISSING : ABSENT;
}

function hasSameContent(a: Item, b: Item): boolean {
  const { digestLow, digestHigh } = a.embedding;
  if (digestLow !== b.embedding.digestLow || digestHigh !== b.embedding.digestHigh) return false;
  return a.payload === b.payload || deepEqual(a.payload, b.payload);
}

/** Gives each item a position, and tells a receiver which items have changed since its cursor. */
export class ItemIndex {
  readonly #epoch: number;
  readonly positions = new Map<string, number>();
  /** The item at each position as it is shown, and in `#revisions` the revision in which that last changed. */
  readonly items: Item[] = [];
  readonly #revisions: number[] = [];
  #revision = 0;

  /** `epoch` must be above 0, and differ from the epochs of other indexes that have the same receiver. */
  constructor(epoch: number) {
    this.#epoch = epoch;
  }

  buildUpdate(at: Micros, cursor: HoldingsCursor, acknowledgedStates: Uint8Array): KnownItems {
    const revision = cursor.epoch === this.#epoch ? cursor.revision : 0;
    return {
      at,
      cursor: { epoch: this.#epoch, revision: this.#revision },
      size: this.items.length,
      updates: this.#changesSince(revision),
      acknowledgedStates,
    };
  }

  /** Shows `item` in this version from now on, and returns its position. */
  display(item: Item): number {
    const position = this.positions.get(item.id) ?? this.items.length;
    const previous = this.items[position];
    if (previous === item) return position;
    if (previous === undefined || !hasSameContent(previous, item)) {
      this.#revision += 1;
      this.#revisions[position] = this.#revision;
    }
    this.positions.set(item.id, position);
    this.items[position] = item;
    return position;
  }

  #changesSince(revision: number): ItemUpdates {
    const positions: number[] = [];
    for (const [position, itemRevision] of this.#revisions.entries())
      if (itemRevision > revision) positions.push(position);
    const items = positions.flatMap((position) => this.items[position] ?? []);
    const dimension = items.reduce((longest, { embedding }) => Math.max(longest, embedding.values.length), 0);
    const embeddings = new Float32Array(items.length * dimension);
    for (const [index, { embedding }] of items.entries()) embeddings.set(embedding.values, index * dimension);
    return {
      positions: Uint32Array.from(positions),
      ids: items.map(({ id }) => id),
      payloads: items.map(({ payload }) => payload),
      embeddings,
      dimension,
      areReembedded: items.map(({ embedding }) => embedding.model === 2),
    };
  }
}

export interface ReplicaColumn {
  readonly replica: ReplicaRecord;
  readonly itemStates: Uint8Array;
  /** As in {@link HeldColumn}; undefined for a stopped replica. */
  readonly heldKeys: Float64Array | undefined;
}

/** Every item and its state on each replica, by position. Valid until the ledger is read again. */
export interface ItemColumns extends TruthColumns {
  readonly items: readonly Item[];
  readonly positions: ReadonlyMap<string, number>;
  readonly replicas: readonly ReplicaColumn[];
}

export class ItemLedger {
  readonly #index: ItemIndex;
  readonly #columns = new WeakMap<ReplicaMirror, HeldColumn>();
  /** The newest acknowledged version of every item, in the state of the run that is being read. */
  #acknowledgedItems: GroundTruth["latestById"] = new Map();

  /** An empty ledger. `epoch` must be above 0, and differ from the epochs of other runs. */
  constructor(epoch: number) {
    this.#index = new ItemIndex(epoch);
  }

  /** State of every item on every replica in `state`, a state of this run with an up-to-date status of all replicas. */
  readColumns(state: ClusterView, acknowledged: GroundTruth): ItemColumns {
    const { items, positions } = this.#index;
    this.#acknowledgedItems = acknowledged.latestById;
    for (const { item } of this.#acknowledgedItems.values()) if (item !== undefined) this.#index.display(item);
    const present = remainingReplicas(state);
    const live = present.map((replica) => this.#live(state, replica));
    const size = items.length;
    const truth = this.#truth(size, createLossLookup(state, acknowledged));
    const replicas = present.map((replica, slot) => this.#replica(replica, acknowledged, truth, live[slot], size));
    return { ...truth, items, positions, replicas };
  }

  /** The result of {@link readColumns} as the map receives it. */
  holdings(state: ClusterView, acknowledged: GroundTruth, cursor: HoldingsCursor): Holdings {
    const { states, replicas } = this.readColumns(state, acknowledged);
    return {
      ...this.#index.buildUpdate(state.now, cursor, states),
      replicas: replicas.map(({ replica: { id, alive }, itemStates }) => ({ replicaId: id, alive, itemStates })),
    };
  }

  /** The items of a sharded cluster, and the shard of each. `clusters` has the state of each shard. */
  storeItems(at: Micros, clusters: readonly ClusterState[], cursor: HoldingsCursor): ShardedItems {
    const truths = clusters.map((cluster) => monitorOf(cluster).truth);
    for (const { latestById } of truths)
      for (const { item } of latestById.values()) if (item !== undefined) this.#index.display(item);
    const marks = new Uint8Array(this.#index.items.length);
    const shards = new Uint8Array(this.#index.items.length);
    // No item is in two shards, so the items of all shards can be joined.
    for (const [shard, cluster] of clusters.entries()) {
      const { truth } = monitorOf(cluster);
      const lossOf = createLossLookup(cluster, truth);
      for (const [id, latest] of truth.latestById) {
        const position = this.#index.positions.get(id);
        if (position === undefined) continue;
        marks[position] = acknowledgedStateOf(latest, lossOf);
        shards[position] = shard;
      }
    }
    return { ...this.#index.buildUpdate(at, cursor, marks), shards };
  }

  /** Shows `item` unless there is an acknowledged version to show. Returns the item's position. */
  #showUnacknowledged(item: Item): number {
    const position = this.#index.positions.get(item.id);
    return position !== undefined && this.#acknowledgedItems.get(item.id)?.item !== undefined
      ? position
      : this.#index.display(item);
  }

  #truth(size: number, lossOf: LossLookup): TruthColumns {
    const states = new Uint8Array(size);
    const keys = new Float64Array(size);
    const losses = new Map<number, WriteLoss>();
    for (const [id, latest] of this.#acknowledgedItems) {
      const position = this.#index.positions.get(id);
      if (position === undefined) continue;
      keys[position] = versionSortKey(latest.version);
      states[position] = acknowledgedStateOf(latest, lossOf);
      const loss = lossOf(latest.write);
      if (loss !== undefined) losses.set(position, loss);
    }
    return { states, keys, losses };
  }

  /** Items of a live replica and items on their way to it, each with a position; undefined for a stopped replica. */
  #live(state: ClusterView, replica: ReplicaRecord): LiveReplicaItems | undefined {
    const mirror = mirrorOf(replica);
    if (mirror === undefined) return undefined;
    const heldColumn = this.#syncColumn(mirror);
    const incomingKeys = new Map<number, number>();
    for (const item of listIncomingItems(state, replica)) {
      const position = this.#showUnacknowledged(item);
      incomingKeys.set(position, Math.max(incomingKeys.get(position) ?? 0, versionSortKey(item.version)));
    }
    return { mirror, held: heldColumn, incomingKeys };
  }

  #syncColumn(mirror: ReplicaMirror): HeldColumn {
    const cached = this.#columns.get(mirror);
    const column = cached ?? { keys: new Float64Array(this.#index.items.length), changeCount: 0, unindexedIds: [] };
    const changed =
      cached === undefined ? undefined : mirror.changes.changesSince(cached.changeCount)?.map(({ id }) => id);
    if (changed === undefined) column.keys.fill(0);
    const idsToRecheck = changed === undefined ? mirror.deletedIds() : column.unindexedIds;
    column.unindexedIds = [];
    for (const id of changed ?? mirror.items.keys()) this.#updateKey(mirror, column, id);
    for (const id of idsToRecheck) this.#updateKey(mirror, column, id);
    column.changeCount = mirror.changes.count;
    this.#columns.set(mirror, column);
    return column;
  }

  #updateKey(mirror: ReplicaMirror, column: HeldColumn, id: string): void {
    const item = mirror.items.get(id);
    const position = item === undefined ? this.#index.positions.get(id) : this.#showUnacknowledged(item);
    if (position === undefined) {
      if (mirror.deletionOf(id) !== undefined) column.unindexedIds.push(id);
      return;
    }
    if (position >= column.keys.length) {
      const grownKeys = new Float64Array(Math.max(this.#index.items.length, Math.ceil(position * 1.5) + 1));
      grownKeys.set(column.keys);
      column.keys = grownKeys;
    }
    const deletion = item === undefined ? mirror.deletionOf(id) : undefined;
    if (item !== undefined) column.keys[position] = versionSortKey(item.version);
    else column.keys[position] = deletion === undefined ? 0 : -versionSortKey(deletion);
  }

  #replica(
    replica: ReplicaRecord,
    acknowledged: GroundTruth,
    truth: TruthColumns,
    live: LiveReplicaItems | undefined,
    size: number,
  ): ReplicaColumn {
    const itemStates = new Uint8Array(size);
    const { states, keys } = truth;
    const heldKeys = live?.held.keys;
    for (let position = 0; heldKeys !== undefined && position < size; position += 1) {
      const incomingKey = live?.incomingKeys.get(position) ?? 0;
      const truthKey = keys[position] ?? 0;
      const heldKey = heldKeys[position] ?? 0;
      const isOutdated = heldKey > truthKey && this.#isOvertaken(acknowledged, live?.mirror, position);
      itemStates[position] = this.#isFoldedDelete(acknowledged, replica.disk.snapshot, position, heldKey)
        ? UNCONFIRMED_DELETE
        : replicaItemStateOf(states[position] ?? 0, truthKey, isOutdated ? truthKey / 2 : heldKey, incomingKey);
    }
    for (const [position, loss] of truth.losses)
      if (lacksWrite(itemStates[position])) itemStates[position] = byteOf(loss);
    for (const id of listUnsearchableIds(replica, acknowledged)) {
      const position = this.#index.positions.get(id);
      if (position !== undefined) itemStates[position] = UNSEARCHABLE;
    }
    return { replica, itemStates, heldKeys };
  }

  /** True if a replica's version is older than the acknowledged one in spite of its later stamp (by a fast clock). */
  #isOvertaken(acknowledged: GroundTruth, mirror: ReplicaMirror | undefined, position: number): boolean {
    if (acknowledged.leaderless === undefined) return false;
    const heldItem = mirror?.items.get(this.#index.items[position]?.id ?? "");
    return (
      heldItem !== undefined && compareToCurrentTruth(acknowledged, heldItem.id, heldItem.version, heldItem.version) < 0
    );
  }

  /** True if an acknowledged item is absent because of a newer delete that is part of the replica's snapshot. */
  #isFoldedDelete(acknowledged: GroundTruth, snapshot: Snapshot, position: number, heldKey: number): boolean {
    const id = heldKey === 0 ? this.#index.items[position]?.id : undefined;
    const latest = id === undefined ? undefined : this.#acknowledgedItems.get(id);
    if (id === undefined || latest?.item === undefined) return false;
    return deletedSince(acknowledged, snapshot, id, latest.version);
  }
}
