/** Chooses the words for replicas that have lost links. Only those that have no link left to the others are isolated. */
import type { ReplicaSummary } from "../../store/runState.ts";
import {
  type ClusterHealth,
  findReachableReplicas,
  findReachableStandIns,
  hasElectionQuorum,
} from "../clusterHealth.ts";

/** True if no message passes between `group` and the other live voters, in either direction. */
function isIsolated({ liveReplicas, inputs }: ClusterHealth, group: readonly ReplicaSummary[]): boolean {
  const isBlocked = (source: ReplicaSummary, target: ReplicaSummary): boolean =>
    inputs.disconnectedLinks.some(({ from, to }) => from === source.replicaId && to === target.replicaId);
  return liveReplicas.every(
    (outsider) =>
      group.includes(outsider) || group.every((member) => isBlocked(member, outsider) && isBlocked(outsider, member)),
  );
}

/** Completes "r4 and r5 are …". Each replica of `group` must have lost a link. */
export function describeSeparation(health: ClusterHealth, group: readonly ReplicaSummary[]): string {
  if (!isIsolated(health, group)) return "partly disconnected";
  const hasStandIn = group.some((replica) => findReachableStandIns(health, replica).length > 0);
  return hasStandIn ? "separated from the other replicas" : "isolated";
}

/** Completes "r1 …" for a leader that has lost a link. */
export function describeLeaderSeparation(health: ClusterHealth, leader: ReplicaSummary): string {
  if (isIsolated(health, [leader])) return "is isolated";
  return hasElectionQuorum(health, findReachableReplicas(health, leader))
    ? "is partly disconnected"
    : "lacks a majority";
}
