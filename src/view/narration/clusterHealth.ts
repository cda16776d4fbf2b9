/**
 * Assesses a cluster for narration: which replicas lead, which are available, and whether a write can reach its quorum.
 */

import type { ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import {
  countVotesToElect,
  meetsQuorum,
  type QuorumRules,
  quorumRulesAmong,
  tallyQuorum,
} from "../../model/protocol/quorumRules.ts";
import { findCandidates, findLeaders, isConnected } from "../store/clusterSelectors.ts";
import { filterVoters, listReplicaIds } from "../store/membershipView.ts";
import type { ReplicaSummary, RunState } from "../store/runState.ts";

export type ClusterHealthInputs = Pick<RunState, "replicas" | "clients" | "cuts">;

export interface ClusterHealth {
  /** The input state, with `replicas` restricted to voters. */
  readonly facts: ClusterHealthInputs;
  readonly config: ClusterConfig;
  readonly total: number;
  readonly rules: QuorumRules;
  /** For wording only. `rules` decides whether a set of replicas is enough. */
  readonly majority: number;
  readonly dead: readonly ReplicaSummary[];
  readonly alive: readonly ReplicaSummary[];
  readonly leaders: readonly ReplicaSummary[];
  readonly candidates: readonly ReplicaSummary[];
}

/** Groups the voters of a cluster by their state: dead, alive, leading, asking for votes. */
export function assessClusterHealth(
  { clients, cuts, ...all }: ClusterHealthInputs,
  config: ClusterConfig,
): ClusterHealth {
  const replicas = filterVoters(all.replicas);
  return {
    facts: { replicas, clients, cuts },
    config,
    total: replicas.length,
    rules: quorumRulesAmong(config, listReplicaIds(replicas)),
    majority: countVotesToElect(replicas.length),
    dead: replicas.filter(({ alive }) => !alive),
    alive: replicas.filter(({ alive }) => alive),
    leaders: findLeaders(replicas),
    candidates: findCandidates(replicas),
  };
}

/** True when a replica is up and not paused. */
export function isResponsive({ alive, conditions }: ReplicaSummary): boolean {
  return alive && !conditions.paused;
}

/** True if the replica is responsive and its log is not corrupted. */
export function canVote(replica: ReplicaSummary): boolean {
  return isResponsive(replica) && !replica.quarantined;
}

/** Live replicas that can exchange messages with `replica`, including `replica` itself. */
export function findReachableReplicas(
  { alive, facts }: ClusterHealth,
  replica: ReplicaSummary,
): readonly ReplicaSummary[] {
  return alive.filter(({ replicaId }) => isConnected(facts.cuts, replica.replicaId, replicaId));
}

/** Live replicas that a partition separates from `replica`. */
export function findUnreachableReplicas(
  { alive, facts }: ClusterHealth,
  replica: ReplicaSummary,
): readonly ReplicaSummary[] {
  return alive.filter(({ replicaId }) => !isConnected(facts.cuts, replica.replicaId, replicaId));
}

export function isReachableByClient({ facts }: ClusterHealth, { replicaId }: ReplicaSummary): boolean {
  return facts.clients.some(({ clientId }) => isConnected(facts.cuts, clientId, replicaId));
}

/** True if the reachable `follower` would store entries from `leader`. */
function canReplicate({ config }: ClusterHealth, leader: ReplicaSummary, follower: ReplicaSummary): boolean {
  if (follower.conditions.paused) return false;
  if (follower.replicaId === leader.replicaId) return true;
  if (follower.conditions.refusesWrites) return false;
  // A replica in a newer term refuses entries of `leader`; without that rule, only another leader does.
  return config.rules.rejectStaleTerms ? follower.term <= leader.term : follower.role !== "leader";
}

/** The replicas that can store a write from `leader`, including the leader itself. */
export function findStoringReplicas(health: ClusterHealth, leader: ReplicaSummary): readonly ReplicaId[] {
  if (!isResponsive(leader)) return [];
  return listReplicaIds(
    findReachableReplicas(health, leader).filter((replica) => canReplicate(health, leader, replica)),
  );
}

export function countAvailableAcks(health: ClusterHealth, leader: ReplicaSummary): number {
  return findStoringReplicas(health, leader).length;
}

/** How many replicas must store a write from `leader` at the moment. */
export function countRequiredAcks(health: ClusterHealth, leader: ReplicaSummary): number {
  const storing = findStoringReplicas(health, leader);
  return tallyQuorum(health.rules.writeQuorum(leader.replicaId, storing), storing).needed;
}

/** True if a write on `leader` can reach its quorum. */
export function canAcknowledgeWrites(health: ClusterHealth, leader: ReplicaSummary): boolean {
  return health.rules.canAcknowledge(leader.replicaId, findStoringReplicas(health, leader));
}

/** True if the votes of `replicas` would elect a leader. */
export function hasElectionQuorum({ rules }: ClusterHealth, replicas: readonly ReplicaSummary[]): boolean {
  return meetsQuorum(rules.electionQuorum(), listReplicaIds(replicas));
}

export function canWinElection(health: ClusterHealth, replica: ReplicaSummary): boolean {
  return canVote(replica) && hasElectionQuorum(health, findReachableReplicas(health, replica).filter(canVote));
}
