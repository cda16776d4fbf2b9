/** The checkers of a run follow its members: the disks that count, the majorities that decide, and the promises. */
import { membersNow } from "../cluster/group.ts";
import type { Seen } from "../cluster/observer.ts";
import type { ClusterEvent } from "../protocol/events.ts";
import type { DiskChange } from "../protocol/log.ts";
import { regroup } from "./acknowledged.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import { noteCircumstances } from "./health.ts";
import type { Acknowledged } from "./itemTruth.ts";
import { updatePromises, type Verdicts } from "./promised.ts";

interface Following {
  readonly truth: Acknowledged;
  readonly verdicts: Verdicts | undefined;
}

/** Follows a fact of a run whose members may change. Returns the writes that no member has any more. */
export function followGroup(
  { truth, verdicts }: Following,
  { fact }: ClusterEvent,
  seen: Seen,
): readonly AcknowledgedWrite[] {
  const members = membersNow(seen);
  const isChanged = members !== truth.members;
  if (verdicts !== undefined && (isChanged || fact.kind === "replicaAdded" || fact.kind === "replicaLeft")) {
    noteCircumstances(seen, verdicts.health);
    updatePromises(verdicts, seen, seen.now);
  }
  return isChanged ? regroup(truth, members, seen.members) : [];
}

/** True for a change of a disk after which its replica may go by other members. */
export function mayChangeMembers(change: DiskChange): boolean {
  if (change.kind === "append") return change.entries.some(({ operation }) => operation.kind === "members");
  return change.kind === "truncate" || change.kind === "snapshot" || change.kind === "settled";
}
