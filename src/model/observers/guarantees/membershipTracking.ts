/**
 * Updates the checkers after membership changes: which disks count, which majorities decide and which guarantees apply.
 */

import { slotOf } from "../../../base/ids.ts";
import { committedMembers, currentClusterConfig, remainingReplicas } from "../../cluster/membership.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ClusterEvent } from "../../protocol/events/events.ts";
import type { DiskChange } from "../../protocol/replication/log.ts";
import { countGuaranteedCopies } from "../../protocol/replication/quorumSizes.ts";
import type { GroundTruth } from "../groundTruth.ts";
import { type DivergenceState, recordReplacedDisk } from "../leaderless/leaderlessDivergence.ts";
import { restartConvergenceDeadline } from "../leaderless/leaderlessVerdicts.ts";
import type { AcknowledgedWrite } from "../writes/acknowledgedWrite.ts";
import { recheckAfterMembershipChange } from "../writes/writeDurability.ts";
import { updateGuarantees, type Verdicts, withdrawGuarantees } from "./activeGuarantees.ts";
import { recordHealth } from "./livenessInputs.ts";

interface TrackedState {
  readonly truth: GroundTruth;
  readonly verdicts: Verdicts | undefined;
}

/** Follows a fact of a run whose members may change. Returns the writes that no member has any more. */
export function trackMembership(
  { truth, verdicts }: TrackedState,
  event: ClusterEvent,
  cluster: ClusterView,
): readonly AcknowledgedWrite[] {
  const { fact } = event;
  // After a forced new cluster, the old members can elect a leader again, whose writes then reach the new member.
  if (event.source === "replica" && fact.kind === "becameLeader")
    truth.slots = [...new Set([...truth.slots, slotOf(event.replicaId)])];
  const members = committedMembers(cluster);
  const isChanged = members !== truth.members;
  if (verdicts !== undefined && (isChanged || fact.kind === "replicaAdded" || fact.kind === "replicaLeft")) {
    recordHealth(cluster, verdicts.health);
    updateGuarantees(verdicts, cluster, cluster.now);
  }
  return isChanged ? recheckAfterMembershipChange(truth, members, cluster.replicas) : [];
}

/**
 * The run without the replicas that have left, whose disks no longer count. Its `members` cannot be indexed by slot.
 */
export function withoutDepartedReplicas(cluster: ClusterView): ClusterView {
  return (cluster.group?.departed.length ?? 0) === 0 ? cluster : { ...cluster, replicas: remainingReplicas(cluster) };
}

/** Updates `minHolders` and the guarantees after the operator has announced a new membership. */
function updateAfterAnnouncement(
  verdicts: Verdicts,
  cluster: ClusterView,
  hasGrown: boolean,
  unheardCount: number | undefined,
): void {
  const { leaderless } = verdicts;
  if (leaderless === undefined) return;
  restartConvergenceDeadline(leaderless, cluster.now);
  if (unheardCount !== undefined) {
    const writeQuorum = countGuaranteedCopies(currentClusterConfig(cluster));
    const hasAllWrites = unheardCount < leaderless.minHolders;
    // After a removal, every running replica has streamed every write that any of them had.
    const guaranteedCopies = hasGrown ? leaderless.minHolders + Number(hasAllWrites) : hasAllWrites ? writeQuorum : 0;
    leaderless.minHolders = Math.min(guaranteedCopies, writeQuorum);
    if (guaranteedCopies === 0)
      withdrawGuarantees(verdicts, cluster, ["storage"], "a removed replica may have been the only one with a write");
  }
  updateGuarantees(verdicts, cluster, cluster.now);
}

/** Follows a fact of a run without a leader whose members may change. Returns true if a disk has come or gone. */
export function trackLeaderlessMembership(
  { truth, verdicts }: TrackedState,
  divergence: DivergenceState,
  { fact }: ClusterEvent,
  cluster: ClusterView,
): boolean {
  if (fact.kind === "membersTold") {
    const { members } = fact.configuration;
    const hasGrown = members.voters.length > truth.members.voters.length;
    truth.members = members;
    if (verdicts !== undefined) updateAfterAnnouncement(verdicts, cluster, hasGrown, fact.unheard);
  }
  if (fact.kind !== "replicaAdded" && fact.kind !== "replicaLeft") return false;
  const currentWorld = withoutDepartedReplicas(cluster);
  divergence.missing[slotOf(fact.replicaId)] = new Map();
  divergence.removedCount = cluster.replicas.length - currentWorld.replicas.length;
  truth.slots = currentWorld.replicas.map(({ id }) => slotOf(id));
  recordReplacedDisk(divergence, currentWorld, fact.replicaId);
  return true;
}

/** True if this disk change may alter the membership in effect on its replica. */
export function mayChangeMembers(change: DiskChange): boolean {
  if (change.kind === "append") return change.entries.some(({ operation }) => operation.kind === "members");
  return change.kind === "truncate" || change.kind === "snapshot" || change.kind === "settled";
}
