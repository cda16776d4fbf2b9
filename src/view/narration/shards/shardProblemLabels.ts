/** Short status labels for shards and replicas that cannot currently do their work. */

import { slotOf } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import type { ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import { findControllerObstacle } from "../../../model/protocol/shards/healing.ts";
import { findApplyDelay } from "../../store/clusterSelectors.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import {
  type ClusterHealth,
  canAcknowledgeWrites,
  countAvailableAcks,
  findReachableReplicas,
  isResponsive,
} from "../clusterHealth.ts";
import { asNextLeader } from "../writes/writeAvailability.ts";
import {
  acceptsClientWrites,
  assessShardHealth,
  type ClientSummaries,
  canElectWritableLeader,
  findLeaderObstacle,
  isShardWritable,
  isUnreachableByClients,
  keepsLeader,
} from "./shardAvailability.ts";

export interface ShardProblems {
  /** Why clients cannot write to the shard, such as "no leader" or "1 of 3 up". Undefined if they can. */
  readonly blockedReason: string | undefined;
  /** True if some replica can complete writes, whether or not a client can reach it. */
  readonly canCompleteWrites: boolean;
  /** One label per replica. Undefined for a replica that is healthy or down. */
  readonly replicaLabels: readonly (string | undefined)[];
}

const LEADER_OBSTACLE_LABELS = {
  takeover: "taking over",
  followers: "few followers",
  reconnect: "reconnecting",
  sticky: "clients stuck",
};

function labelShardProblem(health: ClusterHealth): string | undefined {
  if (acceptsClientWrites(health, "now")) return undefined;
  const leaderObstacle = findLeaderObstacle(health);
  if (leaderObstacle !== undefined) return LEADER_OBSTACLE_LABELS[leaderObstacle];
  if (isShardWritable(health) || isUnreachableByClients(health)) return "no client";
  const { controller, metadata } = health.inputs;
  const running = listReplicaIds(health.liveReplicas.filter(isResponsive));
  if (metadata && running.length > 0 && !running.some((id) => metadata.connected.includes(id))) return "no metadata";
  if (controller !== undefined && running.length > 0) {
    if (canElectWritableLeader(health)) return keepsLeader(health) ? "follower silent" : "failover due";
    const obstacle = findControllerObstacle(controller, running);
    return obstacle === undefined ? "too few in sync" : obstacle === "leader" ? "out of sync" : "no controller";
  }
  const { liveReplicas, voterCount } = health;
  const maxAcks = Math.max(
    0,
    ...liveReplicas.map((replica) => countAvailableAcks(health, asNextLeader(health, replica))),
  );
  if (metadata === undefined && (canElectWritableLeader(health) || maxAcks === voterCount)) return "no leader";
  // Replicas can also be up but unable to acknowledge, for example behind a partition.
  return `${maxAcks} of ${voterCount}${maxAcks === liveReplicas.length ? " up" : ""}`;
}

function labelLag(replica: ReplicaSummary): string | undefined {
  return replica.alive && findApplyDelay(replica) ? "lags" : undefined;
}

function labelReplicaProblem(health: ClusterHealth, replica: ReplicaSummary): string | undefined {
  if (!replica.alive) return undefined;
  if (replica.conditions.paused) return "paused";
  if (replica.conditions.refusesWrites && replica.role !== "leader") return "rejects";
  const { controller } = health.inputs;
  if (controller !== undefined) {
    if (replica.role === "leader" && replica.replicaId !== controller.assignment.leader) return "deposed";
    return controller.connected.length > 0 && !controller.connected.includes(replica.replicaId)
      ? "isolated"
      : undefined;
  }
  if (replica.isQuarantined) return "no vote";
  if (replica.role === "leader" && canAcknowledgeWrites(health, replica)) return undefined;
  const responsiveReplicas = health.liveReplicas.filter(isResponsive);
  const group = findReachableReplicas(health, replica).filter(isResponsive).length;
  if (group < responsiveReplicas.length && group < health.majority) return "isolated";
  if (isShardWritable(health) || canElectWritableLeader(health)) return undefined;
  if (replica.conditions.lacksMetadata) return undefined;
  return group === 1 ? "alone" : "too few";
}

/** Whether a replica with this label is healthy itself, and only lacks peers. */
export function isSurvivorLabel(label: string): boolean {
  return label === "alone" || label === "too few";
}

/** Returns the problems of every shard, in shard order. */
export function diagnoseShards(
  sharded: ShardedClusterFrame,
  cluster: ClusterConfig,
  clientSummaries: ClientSummaries,
): readonly ShardProblems[] {
  return sharded.shards.map(({ replicas }, shard) => {
    const health = assessShardHealth(sharded, shard, cluster, clientSummaries);
    const voters = replicas.map((_, slot) =>
      health.inputs.replicas.find(({ replicaId }) => slotOf(replicaId) === slot),
    );
    return {
      blockedReason: labelShardProblem(health),
      canCompleteWrites: isShardWritable(health),
      replicaLabels: voters.map((replica) => replica && (labelReplicaProblem(health, replica) ?? labelLag(replica))),
    };
  });
}
