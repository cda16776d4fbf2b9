/** Finds the replicas of a cluster or shard that can complete writes, now or after a failover. */
import { term } from "../../../base/ids.ts";
import { type ClusterKind, kindOfCluster } from "../../../model/protocol/config/config.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import {
  type ClusterHealth,
  canAcknowledgeWrites,
  canVote,
  findReachableReplicas,
  findStoringReplicas,
} from "../clusterHealth.ts";
import { findWritableCoordinators } from "../leaderless/leaderlessAvailability.ts";

/** None of these considers whether a client can reach the replicas. */
interface WriteAvailability {
  /** The replicas that can complete a write now. */
  readonly now: (health: ClusterHealth) => readonly ReplicaSummary[];
  /** The replicas that could complete writes after a failover, or once the in-sync set has adapted. */
  readonly next: (health: ClusterHealth) => readonly ReplicaSummary[];
  /** The replicas from which a restarted replica catches up. */
  readonly sources: (health: ClusterHealth) => readonly ReplicaSummary[];
}

const WRITE_AVAILABILITY: Readonly<Record<ClusterKind, WriteAvailability>> = {
  led: {
    now: (health) => findWritableLeaders(health).filter(({ takeover }) => takeover === undefined),
    next: findNextLeaders,
    sources: (health) => newestOf(findWritableLeaders(health)),
  },
  // Any running replica may hold hints for another, and a sharded frame does not say which does.
  leaderless: {
    now: findWritableCoordinators,
    next: (health) => (health.inputs.metadata ? findWritableCoordinators(health, health.rules) : []),
    sources: ({ liveReplicas }) => liveReplicas,
  },
};

function findWritableLeaders(health: ClusterHealth): readonly ReplicaSummary[] {
  return health.leaders.filter((leader) => canAcknowledgeWrites(health, leader));
}

function newestOf(leaders: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return leaders.filter((leader) => leaders.every((otherLeader) => otherLeader.term <= leader.term));
}

export type TimeHorizon = "now" | "next";

export function findWritableReplicas(health: ClusterHealth, horizon: TimeHorizon): readonly ReplicaSummary[] {
  return WRITE_AVAILABILITY[kindOfCluster(health.config)][horizon](health);
}

export function findCatchUpSources(health: ClusterHealth): readonly ReplicaSummary[] {
  return WRITE_AVAILABILITY[kindOfCluster(health.config)].sources(health);
}

/** `shardReplica` as it would be after it had won the next election. */
export function asNextLeader({ inputs }: ClusterHealth, shardReplica: ReplicaSummary): ReplicaSummary {
  return {
    ...shardReplica,
    role: "leader",
    term: term(Math.max(...inputs.replicas.map((replica) => replica.term)) + 1),
  };
}

function findNextLeaders(health: ClusterHealth): readonly ReplicaSummary[] {
  const { controller } = health.inputs;
  const connectedIds = controller?.connectedAfterElection ?? controller?.connected;
  const keptLeader = health.leaders.find(
    (leader) =>
      canVote(leader) &&
      (controller === undefined
        ? leader.takeover !== undefined && canAcknowledgeWrites(health, leader)
        : leader.term === controller.assignment.term && connectedIds?.includes(leader.replicaId)),
  );
  // A controller never replaces a leader that it hears from, and an elected leader finishes its takeover.
  if (keptLeader)
    return health.rules.canAcknowledge(keptLeader.replicaId, findStoringReplicas(health, keptLeader))
      ? [keptLeader]
      : [];
  return health.liveReplicas.filter(canVote).filter((replica) => {
    const reachableVoters = findReachableReplicas(health, replica).filter(canVote);
    if (controller === undefined && reachableVoters.some(({ role }) => role === "leader")) return false;
    return health.rules.canFailOver(
      replica.replicaId,
      listReplicaIds(reachableVoters),
      findStoringReplicas(health, asNextLeader(health, replica)),
    );
  });
}
