/**
 * Judges an answer to a client by the truth, the newest acknowledged version of every item, at the instant of the
 * question. A newer version is unconfirmed, and no fault. Nor is the lack of an item that newer writes had replaced,
 * deleted or pushed out when the answer was given.
 */
import type { ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import { indexSettingsOf } from "../protocol/inForce.ts";
import { isFromStart, type Neighbour, type Version } from "../protocol/item.ts";
import type { StoreAnswer } from "../protocol/messages.ts";
import { isReplacedBy } from "./acknowledged.ts";
import { type Held, hasPlaceFor, unconfirmedIn } from "./ahead.ts";
import { type Acknowledged, type ItemTruth, orderToTruth } from "./itemTruth.ts";
import { hasNewer, openDeleteSince, type PeerTruth } from "./peerTruth.ts";

/** The newest acknowledged version of one item at one instant. */
export interface StoodAt extends Pick<ItemTruth, "version" | "outdatedAt"> {
  readonly deleted: boolean;
  /** True if a delete of the item had begun, and no acknowledged write had followed that. Only without a leader. */
  readonly isDeleting?: boolean | undefined;
}

/** The newest acknowledged version of an item now, which may be the initial one; undefined if there is none. */
export function truthNow({ truth, peers }: Acknowledged, id: string): StoodAt | undefined {
  const known = truth.get(id);
  if (known === undefined) return undefined;
  const { version, item, outdatedAt } = known;
  const stood = { version, deleted: item === undefined, outdatedAt };
  return peers === undefined ? stood : { ...stood, isDeleting: openDeleteSince(peers, id) !== undefined };
}

/** Data that tells which writes a replica had applied when it gave an answer. */
export interface AnswererState {
  readonly truth: Acknowledged;
}

/** The replica that gave an answer, and how far that replica was. */
export interface GivenBy {
  readonly answeredBy: ReplicaId;
  /** Last write that the replica had applied. */
  readonly appliedTo: Version;
}

/** The acknowledged items at the instant of a question. */
interface AskedTruth {
  /** The nearest acknowledged items, best first; `k` were asked for. */
  readonly best: readonly Neighbour[];
  readonly k: number;
  /** An item's newest acknowledged version. It may be undefined if the item was not written since the run began. */
  standing(id: string): StoodAt | undefined;
}

export interface JudgedAnswer {
  /** Share of the nearest acknowledged items, from 0 to 1, that were found, or absent only because of newer writes. */
  readonly recall: number;
  /** Items that are shown in an old version, and still exist. */
  readonly outdated: readonly Neighbour[];
  /** Items that are shown although they had been deleted. */
  readonly ghosts: readonly Neighbour[];
  /** Acknowledged items that the replica did not have, although the answer had a place for them. */
  readonly missing: readonly Neighbour[];
  /** Acknowledged items that the replica had, but that its approximate index, or another embedding model, missed. */
  readonly skipped: readonly Neighbour[];
}

/** True for an answer that missed or contradicted something acknowledged before the question. */
export function isStale({ outdated, ghosts, missing }: JudgedAnswer): boolean {
  return outdated.length > 0 || ghosts.length > 0 || missing.length > 0;
}

/** State of an acknowledged item on the replica that answered, by the last write that this replica had applied. */
function heldThen({ truth }: AnswererState, { appliedTo }: GivenBy, { id, version }: Neighbour): Held {
  // Without a leader, an answer combines several replicas, and any of them may have had a newer write.
  if (truth.peers !== undefined) return hasNewer(truth.peers, id, version) ? "ahead" : "lacking";
  if (isReplacedBy(truth, id, version, appliedTo)) return "ahead";
  return truth.lineage.contains(appliedTo, version) ? "held" : "lacking";
}

/** Judges an answer to a search, in a cluster with these settings. `neighbours` are the items found, best first. */
export function judgeSearch(
  known: AnswererState,
  cluster: ClusterConfig,
  { best, k, standing }: AskedTruth,
  neighbours: readonly Neighbour[],
  by: GivenBy,
): JudgedAnswer {
  const { truth } = known;
  const found = new Map(neighbours.map((neighbour) => [neighbour.id, neighbour]));
  const isFound = ({ id, version }: Neighbour) => {
    const there = found.get(id);
    return there !== undefined && orderToTruth(truth, id, there.version, standing(id) ?? { version }) >= 0;
  };
  const old = neighbours.filter(({ id, version }) => {
    const stood = standing(id);
    return stood !== undefined && orderToTruth(truth, id, version, stood) < 0;
  });
  const isUnconfirmed = ({ id, version }: Neighbour) => {
    const stood = standing(id);
    return stood === undefined ? !isFromStart(version) : orderToTruth(truth, id, version, stood) > 0;
  };
  const held = (item: Neighbour) => heldThen(known, by, item);
  const hits = best.filter(isFound).length;
  const excused = hits === best.length ? 0 : unconfirmedIn({ best, k, neighbours, isUnconfirmed, held }).length;
  const absent = best.filter((item) => !found.has(item.id) && hasPlaceFor(neighbours, k, item));
  // An exact search finds every item that has a place in the answer.
  const isApproximate = indexSettingsOf(cluster, by.answeredBy) !== undefined;
  // While two embedding models are in use, a search passes over the items of the other model, though they are there.
  const passesOver: Held = truth.peers !== undefined && truth.isMixed ? "lacking" : "held";
  const isSkipped = (item: Neighbour) => (isApproximate || truth.isMixed) && held(item) === passesOver;
  return {
    recall: best.length === 0 ? 1 : (hits + excused) / best.length,
    outdated: old.filter(({ id }) => standing(id)?.deleted === false),
    ghosts: old.filter(({ id }) => standing(id)?.deleted === true),
    missing: absent.filter((item) => held(item) !== "ahead" && !isSkipped(item)),
    skipped: absent.filter(isSkipped),
  };
}

/** True if an answer without any version may be right: a delete, perhaps one during the read, has been forgotten. */
function isForgotten(peers: PeerTruth, id: string, { isDeleting }: StoodAt, shown: Version): boolean {
  return shown.stamp === undefined && (isDeleting === true || openDeleteSince(peers, id) !== undefined);
}

/** True for a stale answer to a read of the item `id`, which had the newest acknowledged version `stood` when asked. */
export function isStaleRead(
  { truth }: AnswererState,
  id: string,
  stood: StoodAt | undefined,
  { item, siblings = [] }: Extract<StoreAnswer, { kind: "item" }>,
  { appliedTo }: GivenBy,
): boolean {
  if (stood === undefined) return false;
  // If several versions are shown, one of them has to be right.
  if (item !== undefined)
    return [item, ...siblings].every(({ version }) => orderToTruth(truth, id, version, stood) < 0);
  if (truth.peers !== undefined) {
    return (
      !stood.deleted && !isForgotten(truth.peers, id, stood, appliedTo) && orderToTruth(truth, id, appliedTo, stood) < 0
    );
  }
  return !stood.deleted && !isReplacedBy(truth, id, stood.version, appliedTo);
}
