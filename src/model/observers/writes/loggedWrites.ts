/** The latest writes of each item that any replica has logged. They tell a replaced version from a lost one. */

import { compareVersions, isWrite, type Version } from "../../protocol/item.ts";
import type { Entry, Snapshot } from "../../protocol/replication/log.ts";
import type { GroundTruth, LoggedWrite } from "../groundTruth.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";

/** Number of latest writes that are remembered for each item. An older version than theirs counts as replaced. */
const MAX_LOGGED_WRITES_PER_ITEM = 16;

/**
 * True if a log that ends with `end` has a newer write of the item `id` than `version`; with `isByDelete`, a delete.
 */
function isSuperseded(
  { loggedWrites, lineage }: GroundTruth,
  id: string,
  version: Version,
  end: Version,
  isByDelete: boolean,
): boolean {
  const writes = loggedWrites.get(id) ?? [];
  const oldest = writes[0];
  if (oldest === undefined || compareVersions(end, version) <= 0) return false;
  if (writes.length >= MAX_LOGGED_WRITES_PER_ITEM && compareVersions(version, oldest) < 0) return true;
  return writes.some(
    (write) => (write.isDelete || !isByDelete) && compareVersions(write, version) > 0 && lineage.contains(end, write),
  );
}

/** True if a replica that has applied everything up to `applied` may have replaced or deleted `version` of `id`. */
export function isReplacedBy(state: GroundTruth, id: string, version: Version, applied: Version): boolean {
  return isSuperseded(state, id, version, applied, false);
}

/** True if `snapshot` may rightly lack `version` of `id`, since a later write is acknowledged or deleted the item. */
export function deletedSince(state: GroundTruth, snapshot: Snapshot, id: string, version: Version): boolean {
  const newest = state.latestById.get(id);
  if (newest !== undefined && compareVersions(newest.version, version) > 0) return true;
  const end = { term: snapshot.lastIncludedTerm, logIndex: snapshot.lastIncludedIndex };
  return isSuperseded(state, id, version, end, true);
}

export function findLoggedWrite(
  { loggedWrites }: GroundTruth,
  { operation, version }: AcknowledgedWrite,
): LoggedWrite | undefined {
  return loggedWrites.get(operation.id)?.find((write) => compareVersions(write, version) === 0);
}

/** There are up to 50 slots, and a shift has only 32 bits. */
function bitOf(slot: number): number {
  return slot < 30 ? 1 << slot : (1 << 30) * (1 << (slot - 30));
}

export function hasSlot(bits: number, slot: number): boolean {
  return Math.floor(bits / bitOf(slot)) % 2 === 1;
}

/** Adds the entries that the replica at `slot` has logged to the known writes of their items. */
export function recordLogged({ loggedWrites }: GroundTruth, entries: readonly Entry[], slot: number): void {
  for (const { operation, term, index: logIndex } of entries) {
    if (!isWrite(operation)) continue;
    const writes = loggedWrites.get(operation.id);
    const write = { term, logIndex, isDelete: operation.kind === "delete", holderMask: bitOf(slot) };
    if (writes === undefined) loggedWrites.set(operation.id, [write]);
    else insert(writes, write, slot);
  }
}

function insert(writes: LoggedWrite[], write: LoggedWrite, slot: number): void {
  let insertIndex = writes.length;
  for (; insertIndex > 0; insertIndex -= 1) {
    const previous = writes[insertIndex - 1];
    const comparison = previous === undefined ? -1 : compareVersions(previous, write);
    if (previous !== undefined && comparison === 0) {
      // Copies of the run share the old object.
      const { term, logIndex, isDelete, holderMask } = previous;
      if (!hasSlot(holderMask, slot))
        writes[insertIndex - 1] = { term, logIndex, isDelete, holderMask: holderMask + write.holderMask };
      return;
    }
    if (comparison < 0) break;
  }
  writes.splice(insertIndex, 0, write);
  if (writes.length > MAX_LOGGED_WRITES_PER_ITEM) writes.shift();
}
