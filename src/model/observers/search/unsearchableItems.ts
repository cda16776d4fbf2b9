/** Finds the writes that replication has delivered to a replica, but that still await its refresh. */

import type { ReplicaRecord } from "../../cluster/world.ts";
import { compareVersions, isWrite } from "../../protocol/item.ts";
import type { Entry } from "../../protocol/replication/log.ts";
import { versionOf } from "../../replica/log.ts";
import type { GroundTruth } from "../groundTruth.ts";
import { findSearchableMirror } from "../replication/replicaMirror.ts";

/** The applied entries that searches on `member` do not reflect yet. */
function listUnsearchableEntries({ alive, status: { refresh, lastApplied }, disk }: ReplicaRecord): readonly Entry[] {
  if (!alive || refresh === undefined) return [];
  const snapshotIndex = disk.snapshot.lastIncludedIndex;
  return disk.entries.slice(refresh.searchableIndex - snapshotIndex, lastApplied - snapshotIndex);
}

export function countUnsearchableWrites(replica: ReplicaRecord): number {
  return listUnsearchableEntries(replica).filter(({ operation }) => isWrite(operation)).length;
}

/** The ids of the items whose newest acknowledged write `replica` has applied, but does not show in searches yet. */
export function listUnsearchableIds(replica: ReplicaRecord, { latestById }: GroundTruth): readonly string[] {
  return listUnsearchableEntries(replica).flatMap((entry) => {
    if (!isWrite(entry.operation)) return [];
    const { id, kind } = entry.operation;
    const latest = latestById.get(id);
    if (latest === undefined || compareVersions(latest.version, versionOf(entry)) !== 0) return [];
    // Deleting an item that never became searchable changes no result.
    return kind === "delete" && findSearchableMirror(replica)?.items.has(id) !== true ? [] : [id];
  });
}
