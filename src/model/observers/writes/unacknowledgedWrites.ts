/**
 * Replicas that are ahead of the truth, which is the newest acknowledged version of every item. An item is not missing
 * on a replica if a newer write, which is not acknowledged yet, has replaced the item there.
 */
import { compareVersions, type Item, isNearer, type Neighbour } from "../../protocol/item.ts";
import type { Disk } from "../../protocol/replication/log.ts";
import { compareToCurrentTruth, type GroundTruth } from "../groundTruth.ts";
import type { ReplicaMirror } from "../replication/mirrorInterface.ts";
import { deletedSince } from "./loggedWrites.ts";

/** State on a replica of an item's newest acknowledged version: held, replaced by a newer write, or lacking. */
export type VersionPresence = "held" | "ahead" | "lacking";

/** An answer to a search, and the true answer with which it is compared. */
export interface AnswerWithTruth {
  /** The nearest acknowledged items, best first; `k` were asked for. */
  readonly trueNearest: readonly Neighbour[];
  readonly k: number;
  readonly neighbours: readonly Neighbour[];
  /** True if an item of the answer is newer than its newest acknowledged version. */
  isUnconfirmed(neighbour: Neighbour): boolean;
  /** State of an acknowledged item on the replica that answered. */
  presenceOf(neighbour: Neighbour): VersionPresence;
}

/** True if an answer with room for `k` items has a place for `item`: it has fewer items, or a worse last one. */
export function hasPlaceFor(neighbours: readonly Neighbour[], k: number, item: Neighbour): boolean {
  const last = neighbours[neighbours.length - 1];
  return last === undefined || neighbours.length < k || isNearer(item, last);
}

/** Acknowledged items that an answer lacks only because newer writes replaced or deleted them, or took their places. */
export function displacedByNewerWrites({
  trueNearest,
  k,
  neighbours,
  isUnconfirmed,
  presenceOf,
}: AnswerWithTruth): readonly Neighbour[] {
  const answeredIds = new Set(neighbours.map(({ id }) => id));
  const unconfirmedResults = neighbours.filter(isUnconfirmed);
  const displacedItems: Neighbour[] = [];
  /** Number of nearer acknowledged items that no newer write has changed on the replica. They fill places. */
  let nearerCount = 0;
  for (const item of trueNearest) {
    const presence = presenceOf(item);
    const isAbsent = !answeredIds.has(item.id);
    if (presence === "ahead") {
      if (isAbsent) displacedItems.push(item);
      continue;
    }
    const isFilled = nearerCount + unconfirmedResults.filter((neighbour) => isNearer(neighbour, item)).length >= k;
    if (isAbsent && presence === "held" && isFilled && !hasPlaceFor(neighbours, k, item)) displacedItems.push(item);
    nearerCount += 1;
  }
  return displacedItems;
}

/** Present state of an acknowledged item on the replica with this `mirror` and `disk`. */
export function versionPresenceNow(
  truth: GroundTruth,
  mirror: ReplicaMirror,
  { snapshot }: Disk,
  { id, version }: Pick<Item, "id" | "version">,
): VersionPresence {
  const localItem = mirror.items.get(id);
  if (localItem !== undefined) {
    const comparison = compareToCurrentTruth(truth, id, localItem.version, version);
    return comparison === 0 ? "held" : comparison > 0 ? "ahead" : "lacking";
  }
  const deletion = mirror.deletionOf(id);
  const isDeleted = deletion !== undefined && compareVersions(deletion, version) > 0;
  // A mirror that was made later does not know the deletes that are part of the snapshot.
  return isDeleted || deletedSince(truth, snapshot, id, version) ? "ahead" : "lacking";
}
