/** The safety rules that rolling restarts of sharded and unsharded clusters have in common. */

import { formatList } from "../../base/formatText.ts";
import type { ReplicaId } from "../../base/ids.ts";
import { type Micros, toSeconds } from "../../base/units.ts";
import type { CommandProblem } from "../protocol/commands.ts";
import { hasLeader } from "../protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import { minFollowersOf } from "../protocol/config/effectiveConfig.ts";
import { wouldLoseMajority } from "../protocol/controller/controllerMembers.ts";
import { COORDINATION_TIMEOUT } from "../protocol/leaderless/leaderless.ts";
import { quorumRulesAmong } from "../protocol/replication/quorumRules.ts";
import { countRequiredReplicas } from "../protocol/replication/quorumSizes.ts";
import { ROLLING_RESTART_TIMEOUT } from "../protocol/shards/shards.ts";
import { lacksController, readControllerFacts } from "./controllerFacts.ts";
import { canStoreWrites } from "./disk.ts";
import { committedMembers } from "./membership.ts";
import type { ClusterView } from "./observer.ts";
import { listVoterReach } from "./quorumHealth.ts";
import { problem } from "./valueChecks.ts";

/** A sharded cluster asks this question itself, about its machines. */
function wouldStopController({ config, controller, metadata }: ClusterView, stoppedIds: readonly ReplicaId[]): boolean {
  return (
    config.cluster.shard === undefined && wouldLoseMajority((controller?.placement ?? metadata)?.group, stoppedIds)
  );
}

/**
 * True if stopping these voters would cost the quorum because other voters are unavailable. A cluster that loses its
 * quorum even with all other voters available, such as a single replica, gains nothing by waiting.
 */
export function wouldLoseQuorum(cluster: ClusterView, stoppedIds: readonly ReplicaId[]): boolean {
  const { cluster: config } = cluster.config;
  const { voters } = committedMembers(cluster);
  const controller = readControllerFacts(cluster);
  const unwritableReplicas = cluster.replicas.filter((replica) => !canStoreWrites(replica));
  const rules = quorumRulesAmong(config, voters, {
    controller: controller && { ...controller, majority: undefined },
    metadata: cluster.metadata,
    excluded: cluster.metadata?.excluded,
  });
  const remaining = listVoterReach(cluster, [...stoppedIds, ...unwritableReplicas.map(({ id }) => id)]);
  const remainingCount = voters.length - stoppedIds.length;
  if (stoppedIds.length === 0 || remainingCount <= 0) return false;
  if (wouldStopController(cluster, stoppedIds)) return true;
  if (controller !== undefined) {
    const { leader } = controller.assignment;
    // A restarted replica needs the controller to rejoin, and an in-sync replica must be there to take over.
    const hasTooFew = remainingCount < countRequiredReplicas(config, voters.length);
    return !remaining.some(
      ({ id, reachable }) =>
        (id === leader || stoppedIds.includes(leader)) &&
        controller.connected.includes(id) &&
        controller.assignment.inSync.includes(id) &&
        (hasTooFew ? reachable.length >= remainingCount : rules.canFailOver(id, reachable)),
    );
  }
  return !remaining.some(({ id, reachable }) => reachable.length >= remainingCount || rules.canFailOver(id, reachable));
}

/** With `drain`: true while a write that a restarted replica has missed may still lack its hint. */
export function isDraining(cluster: ClusterConfig, sinceRestart: Micros): boolean {
  return !hasLeader(cluster) && cluster.leaderless?.drain === true && sinceRestart < COORDINATION_TIMEOUT;
}

/** True if stopping these replicas would stop the whole in-sync set, which a leadership transfer can prevent. */
export function mustTransferFirst(cluster: ClusterView, stoppedIds: readonly ReplicaId[]): boolean {
  const controller = readControllerFacts(cluster);
  if (controller === undefined || wouldStopController(cluster, stoppedIds)) return false;
  const remainingCount = committedMembers(cluster).voters.length - stoppedIds.length;
  // No transfer helps if the successor would hear too few followers.
  if (listVoterReach(cluster, stoppedIds).length < Math.min(remainingCount, minFollowersOf(cluster.config.cluster) + 1))
    return false;
  const { leader, inSync } = controller.assignment;
  const canTakeOver = listVoterReach(cluster).some(
    ({ id, reachable }) => !stoppedIds.includes(id) && reachable.includes(leader) && controller.connected.includes(id),
  );
  return (
    canTakeOver &&
    controller.connected.includes(leader) &&
    stoppedIds.includes(leader) &&
    inSync.every((id) => stoppedIds.includes(id))
  );
}

/** True if the cluster has a controller, and a transfer to this replica would only hold up writes. */
export function cannotBeAppointed(cluster: ClusterView, id: ReplicaId): boolean {
  if (cluster.controller === undefined) return false;
  const isAvailable = cluster.replicas.some(
    (replica) => replica.id === id && !replica.conditions.paused && canStoreWrites(replica),
  );
  return !isAvailable || lacksController(cluster, id);
}

/**
 * The warning for a rolling restart that timed out. `skippedNames` lists the replicas or machines that it never
 * reached.
 */
export function describeAbandonedRestart(reason: string, skippedNames: readonly string[]): CommandProblem {
  const summary = `The rolling restart gave up after waiting ${toSeconds(ROLLING_RESTART_TIMEOUT)} s, because ${reason}.`;
  const skippedText = skippedNames.length === 0 ? "" : ` It did not restart ${formatList(skippedNames)}.`;
  return { ...problem("caughtUp", `${summary}${skippedText}`), isLate: true };
}

export function describeSkippedReplicas(names: readonly string[]): CommandProblem {
  const message = `The rolling restart skipped ${formatList(names)}, which ${names.length === 1 ? "was" : "were"} down.`;
  return { ...problem("replicaId", message), isLate: true };
}

/** The warning for a crash of a replica or machine that a rolling restart had already stopped. */
export function describeCrashDuringRestart(name: string): CommandProblem {
  const message = `${name} crashed while it was down for a rolling restart, so the rolling restart will not start it again.`;
  return { ...problem("replicaId", message), isLate: true };
}
