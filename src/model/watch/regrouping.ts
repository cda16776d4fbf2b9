/** The checkers of a run follow its members: the disks that count, the majorities that decide, and the promises. */
import { slotOf } from "../../base/ids.ts";
import { clusterNow, membersNow, remainingIn } from "../cluster/group.ts";
import type { Seen } from "../cluster/observer.ts";
import type { ClusterEvent } from "../protocol/events.ts";
import type { DiskChange } from "../protocol/log.ts";
import { regroup } from "./acknowledged.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import { noteCircumstances } from "./health.ts";
import type { Acknowledged } from "./itemTruth.ts";
import { noteReplacedDisk, type PeersState } from "./peers.ts";
import { itemsWritten, markLostWrites } from "./peerTruth.ts";
import { endCalmPeriod } from "./peerVerdicts.ts";
import { updatePromises, type Verdicts, withdraw } from "./promised.ts";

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

/** The run without the replicas that have left: their disks count no more. Slots are no positions in its `members`. */
export function withoutLeft(seen: Seen): Seen {
  return (seen.group?.left.length ?? 0) === 0 ? seen : { ...seen, members: remainingIn(seen) };
}

/** Updates the fewest copies that a write may have, and the promises, after the operator has told other members. */
function judgeTold(verdicts: Verdicts, seen: Seen, hasGrown: boolean, unheard: number | undefined): void {
  const { peers } = verdicts;
  if (peers === undefined) return;
  endCalmPeriod(peers, seen.now);
  if (unheard !== undefined) {
    const { writeQuorum } = clusterNow(seen);
    const isWhole = unheard < peers.leastCopies;
    // After a voter has left, all that run have every write that one of them had.
    const copies = hasGrown ? peers.leastCopies + Number(isWhole) : isWhole ? writeQuorum : 0;
    peers.leastCopies = Math.min(copies, writeQuorum);
    if (copies === 0)
      withdraw(verdicts, seen, ["storage"], "a replica that left may have had the only copy of a write");
  }
  updatePromises(verdicts, seen, seen.now);
}

/** Follows a fact of a run without a leader whose members may change. Returns the writes that no member has any more. */
export function followPeers(
  { truth, verdicts }: Following,
  peers: PeersState,
  { fact }: ClusterEvent,
  seen: Seen,
): readonly AcknowledgedWrite[] {
  if (fact.kind === "membersTold") {
    const { members } = fact.configuration;
    const hasGrown = members.voters.length > truth.members.voters.length;
    truth.members = members;
    if (verdicts !== undefined) judgeTold(verdicts, seen, hasGrown, fact.unheard);
  }
  if (fact.kind !== "replicaAdded" && fact.kind !== "replicaLeft") return [];
  const here = withoutLeft(seen);
  peers.missing[slotOf(fact.replicaId)] = new Map();
  peers.gone = seen.members.length - here.members.length;
  truth.slots = here.members.map(({ id }) => slotOf(id));
  noteReplacedDisk(peers, here, fact.replicaId);
  const { peers: writes } = truth;
  return writes === undefined ? [] : itemsWritten(writes).flatMap((id) => markLostWrites(writes, here, id));
}

/** True for a change of a disk after which its replica may go by other members. */
export function mayChangeMembers(change: DiskChange): boolean {
  if (change.kind === "append") return change.entries.some(({ operation }) => operation.kind === "members");
  return change.kind === "truncate" || change.kind === "snapshot" || change.kind === "settled";
}
