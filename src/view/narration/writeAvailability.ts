/** Finds the replicas of a cluster or shard that can complete writes, now or after an election. */
import { term } from "../../base/ids.ts";
import { type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import { listReplicaIds } from "../store/membershipView.ts";
import type { ReplicaSummary } from "../store/runState.ts";
import {
  type ClusterHealth,
  canAcknowledgeWrites,
  canVote,
  findReachableReplicas,
  findStoringReplicas,
} from "./clusterHealth.ts";
import { findWritableCoordinators } from "./leaderlessAvailability.ts";

/** None of these considers whether a client can reach the replicas. */
interface WriteAvailability {
  /** The replicas that can complete a write now. */
  readonly now: (situation: ClusterHealth) => readonly ReplicaSummary[];
  /** The replicas that could win an election and then complete writes. */
  readonly next: (situation: ClusterHealth) => readonly ReplicaSummary[];
  /** The replicas from which a restarted replica catches up. */
  readonly sources: (situation: ClusterHealth) => readonly ReplicaSummary[];
}

const WRITE_AVAILABILITY: Readonly<Record<ClusterKind, WriteAvailability>> = {
  led: { now: findWritableLeaders, next: electable, sources: (situation) => newestOf(findWritableLeaders(situation)) },
  // Any running replica may hold hints for another, and a sharded frame does not say which does.
  leaderless: { now: findWritableCoordinators, next: () => [], sources: ({ alive }) => alive },
};

function findWritableLeaders(situation: ClusterHealth): readonly ReplicaSummary[] {
  return situation.leaders.filter((leader) => canAcknowledgeWrites(situation, leader));
}

function newestOf(leaders: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return leaders.filter((one) => leaders.every((other) => other.term <= one.term));
}

export type When = "now" | "next";

export function findWritableReplicas(situation: ClusterHealth, when: When): readonly ReplicaSummary[] {
  return WRITE_AVAILABILITY[kindOfCluster(situation.config)][when](situation);
}

export function findCatchUpSources(situation: ClusterHealth): readonly ReplicaSummary[] {
  return WRITE_AVAILABILITY[kindOfCluster(situation.config)].sources(situation);
}

/** `copy` as it would be after it had won the next election. */
export function asNextLeader({ facts }: ClusterHealth, copy: ReplicaSummary): ReplicaSummary {
  return { ...copy, role: "leader", term: term(Math.max(...facts.replicas.map((replica) => replica.term)) + 1) };
}

function electable(situation: ClusterHealth): readonly ReplicaSummary[] {
  return situation.alive.filter(canVote).filter((one) => {
    const voting = findReachableReplicas(situation, one).filter(canVote);
    if (voting.some(({ role }) => role === "leader")) return false;
    return situation.rules.canFailOver(
      one.replicaId,
      listReplicaIds(voting),
      findStoringReplicas(situation, asNextLeader(situation, one)),
    );
  });
}
