/** Finds what keeps a leaderless cluster from changing its members. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { mayHideWrite } from "../../../model/protocol/membership/membership.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import type { ReplicaSummary, RunState } from "../../store/runState.ts";
import { isResponsive } from "../clusterHealth.ts";

export type Replicas = readonly ReplicaSummary[];
export type BlockedLinks = RunState["disconnectedLinks"];

export function excludeReplicas(replicas: Replicas, ids: readonly ReplicaId[]): Replicas {
  return replicas.filter(({ replicaId }) => !ids.includes(replicaId));
}

/** Without a leader: true if a change has to wait for the `silentReplicas`. */
export function waitsForSilent(
  config: ClusterConfig,
  voters: Replicas,
  silentReplicas: Replicas,
  leavingIds: readonly ReplicaId[],
): boolean {
  const isLost = ({ alive, replicaId }: ReplicaSummary) => !alive && leavingIds.includes(replicaId);
  return mayHideWrite(voters, silentReplicas, replicasToAcknowledge(config, voters.length), isLost);
}

/**
 * In a leaderless cluster, returns what blocks the removal of `leavingIds`: a partition (`"cut"`), some unavailable
 * replicas, or nothing.
 */
export function findRemovalBlocker(
  config: ClusterConfig,
  voters: Replicas,
  blockedLinks: BlockedLinks,
  leavingIds: readonly ReplicaId[],
): "cut" | Replicas | undefined {
  const stayingVoters = excludeReplicas(voters, leavingIds);
  const running = stayingVoters.filter(({ alive }) => alive);
  const isIsolated = (replica: ReplicaSummary) =>
    running.some((otherReplica) => !isConnected(blockedLinks, replica.replicaId, otherReplica.replicaId));
  if (running.some(isIsolated)) return "cut";
  if (!running.every(isResponsive)) return running.filter((replica) => !isResponsive(replica));
  if (running.length < replicasToAcknowledge(config, stayingVoters.length))
    return stayingVoters.filter(({ alive }) => !alive);
  const silentReplicas = voters.filter((voter) => !isResponsive(voter) || isIsolated(voter));
  if (!waitsForSilent(config, voters, silentReplicas, leavingIds)) return undefined;
  return silentReplicas.some(isResponsive) ? "cut" : silentReplicas;
}
