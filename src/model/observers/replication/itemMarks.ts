/**
 * Decides how the stage draws each item on each replica. It starts from the states that the map shows, and leaves out
 * the differences that a healthy cluster has while a write spreads.
 */

import { assertDefined } from "../../../base/assert.ts";
import { createHash, feedText } from "../../../base/hash.ts";
import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { linkKey } from "../../network/network.ts";
import {
  ITEM_MARKS,
  type ItemMark,
  type ItemPoints,
  type PointsQuestion,
} from "../../protocol/replication/itemPoints.ts";
import { REPLICA_ITEM_STATES } from "../../protocol/replication/replicaContents.ts";
import { LONG_LAG } from "../../protocol/replication/replicaFrame.ts";
import { lastLogIndex } from "../../replica/log.ts";
import { holdsConcurrentVersion } from "../leaderless/concurrentVersions.ts";
import { monitorOf } from "../monitor.ts";
import { isHeldBy } from "../writes/writeDurability.ts";
import { type ItemColumns, ItemIndex, ItemLedger, lacksWrite, type ReplicaColumn } from "./itemStates.ts";
import { leadingMember, measureLagAndQueue } from "./replicationLag.ts";

/** The expected number of items in the sample. A smaller dataset is drawn completely. */
export const SAMPLE_SIZE = 500;
/** For each replica and each kind of mark. */
export const MAX_MARKS_OUTSIDE_SAMPLE = 100;
/** For each replica and each answer. */
export const MAX_APPLIED_ITEMS = 4;
/** Once the page has received more items than this, it has to forget them and start again. */
const MAX_SENT_ITEMS = 3_000;

const HASH_RANGE = 0x1_0000_0000;

/** A number from 0 to 1 that depends only on the id, so that every run on a dataset has the same sample. */
function rankInSample(id: string): number {
  const hash = createHash();
  feedText(hash, id);
  return (hash.high >>> 0) / HASH_RANGE;
}

/** The running replicas that can send to `replica`. */
function listSenders({ network }: ClusterState, { replicas }: ItemColumns, { id }: ReplicaRecord): ReplicaColumn[] {
  return replicas.filter(
    ({ replica }) => replica.alive && network.links.get(linkKey(replica.id, id))?.isDisconnected === false,
  );
}

/** Returns a function that gives the mark of the item at a position. */
function createMarker(
  state: ClusterState,
  columns: ItemColumns,
  { replica, itemStates, heldKeys }: ReplicaColumn,
  hidesLosses: boolean,
): (position: number) => ItemMark {
  const { divergence, truth, lastLeader } = monitorOf(state);
  const leader = leadingMember(state, lastLeader);
  const { lag, entries } = measureLagAndQueue(divergence, leader, replica, state);
  const senders = listSenders(state, columns, replica);
  // A restarted replica has no lag while it waits to learn that the entries on its disk are committed.
  const isCatchingUp = entries > 0 || replica.status.lastApplied < lastLogIndex(replica.disk);
  const awaitsRepair = (position: number): boolean =>
    isCatchingUp && senders.some((sender) => !lacksWrite(sender.itemStates[position]));
  const idAt = (position: number): string => columns.items[position]?.id ?? "";
  const holdsWriteAtRisk = (position: number): boolean => {
    const write = columns.losses.get(position) === "atRisk" ? truth.latestById.get(idAt(position))?.write : undefined;
    return write !== undefined && isHeldBy(write, slotOf(replica.id));
  };
  return (position) => {
    if (!hidesLosses && holdsWriteAtRisk(position)) return "atRisk";
    const itemState = REPLICA_ITEM_STATES[itemStates[position] ?? 0];
    const plainMark = (heldKeys?.[position] ?? 0) > 0 ? "held" : "none";
    if (!lacksWrite(itemStates[position]) || itemState === "atRisk") return plainMark;
    if (itemState === "lost") return hidesLosses ? plainMark : "lost";
    if (lag < LONG_LAG && (itemState === "onItsWay" || awaitsRepair(position))) return plainMark;
    if (holdsConcurrentVersion(state, replica, idAt(position))) return plainMark;
    if (plainMark === "held") return "stale";
    // The first write of an item can be on its way before it is acknowledged.
    return truth.latestById.get(idAt(position))?.item === undefined ? "none" : "missing";
  };
}

/** The positions at which a replica has a newer version than before, the newest first. */
function listAppliedItems(previousKeys: Float64Array | undefined, keys: Float64Array | undefined): readonly number[] {
  if (previousKeys === undefined || keys === undefined) return [];
  const keyAt = (position: number): number => Math.abs(keys[position] ?? 0);
  const positions: number[] = [];
  for (let position = 0; position < keys.length; position += 1)
    if (keyAt(position) > Math.abs(previousKeys[position] ?? 0)) positions.push(position);
  return positions.sort((a, b) => keyAt(b) - keyAt(a)).slice(0, MAX_APPLIED_ITEMS);
}

/** Follows one run, or one shard, for one stage. */
export class PointSampler {
  static #lastEpoch = 0;
  readonly #ledger = new ItemLedger(1);
  /** The result of {@link rankInSample} for each position in the ledger. */
  readonly #ranks: number[] = [];
  readonly #previousKeys = new Map<ReplicaId, Float64Array | undefined>();
  #sentItems = PointSampler.#createIndex();

  static #createIndex(): ItemIndex {
    PointSampler.#lastEpoch += 1;
    return new ItemIndex(PointSampler.#lastEpoch);
  }

  read(state: ClusterState, { cursor, hidesLosses }: PointsQuestion): ItemPoints {
    const columns = this.#ledger.readColumns(state, monitorOf(state).truth);
    const { items, positions, states } = columns;
    for (const { id } of items.slice(this.#ranks.length)) this.#ranks.push(rankInSample(id));
    if (this.#sentItems.items.length > MAX_SENT_ITEMS) this.#sentItems = PointSampler.#createIndex();
    const send = (position: number): number => this.#sentItems.display(assertDefined(items[position], "an item"));
    // The catalogue includes the items that are inserted later, so the sample stays the same as the run goes on.
    const sampledShare = SAMPLE_SIZE / Math.max(state.workload.catalogue.length, items.length);
    const isSampled = (position: number): boolean => (this.#ranks[position] ?? 1) < sampledShare;
    for (let position = 0; position < items.length; position += 1) if (isSampled(position)) send(position);

    const replicas = columns.replicas.map((column) => {
      const { id: replicaId } = column.replica;
      const markAt = createMarker(state, columns, column, hidesLosses);
      const counts = { none: 0, held: 0, missing: 0, stale: 0, atRisk: 0, lost: 0 };
      const countsOutsideSample = { ...counts };
      const marks: number[] = [];
      for (let position = 0; position < items.length; position += 1) {
        const mark = markAt(position);
        if (mark === "none") continue;
        counts[mark] += 1;
        if (!isSampled(position)) {
          if (mark === "held" || countsOutsideSample[mark] === MAX_MARKS_OUTSIDE_SAMPLE) continue;
          countsOutsideSample[mark] += 1;
        }
        marks[send(position)] = ITEM_MARKS.indexOf(mark);
      }
      const applied = listAppliedItems(this.#previousKeys.get(replicaId), column.heldKeys).map(send);
      this.#previousKeys.set(replicaId, column.heldKeys?.slice());
      return { replicaId, marks: Uint8Array.from(marks), counts, applied };
    });

    const sentStates = Uint8Array.from(this.#sentItems.items, ({ id }) => states[positions.get(id) ?? 0] ?? 0);
    const sentItems = this.#sentItems.buildUpdate(state.now, cursor, sentStates);
    return { ...sentItems, replicas, itemCount: items.length, isSampled: sampledShare < 1 };
  }
}
