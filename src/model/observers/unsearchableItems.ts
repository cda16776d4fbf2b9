/** Finds the acknowledged writes that replication has delivered to a replica, but that still await its refresh. */
import type { Member } from "../cluster/world.ts";
import { compareVersions, isWrite } from "../protocol/item.ts";
import { versionOf } from "../replica/log.ts";
import type { GroundTruth } from "./groundTruth.ts";
import { trySearchableMirrorOf } from "./replicaMirror.ts";

/** The ids of the items whose newest acknowledged write `member` has applied, but does not show in searches yet. */
export function listUnsearchableIds(member: Member, { truth }: GroundTruth): readonly string[] {
  const { refresh, lastApplied } = member.status;
  if (!member.alive || refresh === undefined) return [];
  const { entries, snapshot } = member.disk;
  const base = snapshot.lastIncludedIndex;
  return entries.slice(refresh.searchableIndex - base, lastApplied - base).flatMap((entry) => {
    if (!isWrite(entry.operation)) return [];
    const { id, kind } = entry.operation;
    const known = truth.get(id);
    if (known === undefined || compareVersions(known.version, versionOf(entry)) !== 0) return [];
    // Deleting an item that never became searchable changes no result.
    return kind === "delete" && trySearchableMirrorOf(member)?.items.has(id) !== true ? [] : [id];
  });
}
