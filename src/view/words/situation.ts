/** The state of a cluster as stories need it: which servers lead, which work, and how many copies a write can get. */
import { majorityOf } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import { requiredCopies } from "../../model/protocol/inForce.ts";
import { candidatesOf, isConnected, leadersOf } from "../store/clusterShape.ts";
import { votersAmong } from "../store/roster.ts";
import type { ReplicaSummary, RunFacts } from "../store/runFacts.ts";

export type SituationFacts = Pick<RunFacts, "replicas" | "clients" | "cuts">;

export interface Situation {
  /** The facts with the voters as the only replicas. */
  readonly facts: SituationFacts;
  readonly config: ClusterConfig;
  readonly total: number;
  readonly majority: number;
  readonly dead: readonly ReplicaSummary[];
  readonly alive: readonly ReplicaSummary[];
  readonly leaders: readonly ReplicaSummary[];
  readonly candidates: readonly ReplicaSummary[];
}

/** Groups the voters of a cluster by their state: dead, alive, leading, asking for votes. */
export function situationOf({ clients, cuts, ...all }: SituationFacts, config: ClusterConfig): Situation {
  const replicas = votersAmong(all.replicas);
  return {
    facts: { replicas, clients, cuts },
    config,
    total: replicas.length,
    majority: majorityOf(replicas.length),
    dead: replicas.filter(({ alive }) => !alive),
    alive: replicas.filter(({ alive }) => alive),
    leaders: leadersOf(replicas),
    candidates: candidatesOf(replicas),
  };
}

/** True when a replica is up and not paused. */
export function isAwake({ alive, conditions }: ReplicaSummary): boolean {
  return alive && !conditions.paused;
}

/** True when a replica works and has a whole log. */
export function canVote(replica: ReplicaSummary): boolean {
  return isAwake(replica) && !replica.quarantined;
}

/** Live replicas that can exchange messages with `replica`, including `replica` itself. */
export function reachOf({ alive, facts }: Situation, replica: ReplicaSummary): readonly ReplicaSummary[] {
  return alive.filter(({ replicaId }) => isConnected(facts.cuts, replica.replicaId, replicaId));
}

/** Live replicas that are cut off from `replica`. */
export function cutOffFrom({ alive, facts }: Situation, replica: ReplicaSummary): readonly ReplicaSummary[] {
  return alive.filter(({ replicaId }) => !isConnected(facts.cuts, replica.replicaId, replicaId));
}

/** True when some shop can exchange messages with `replica`. */
export function hasShop({ facts }: Situation, { replicaId }: ReplicaSummary): boolean {
  return facts.clients.some(({ clientId }) => isConnected(facts.cuts, clientId, replicaId));
}

/** True if `follower`, which `leader` reaches, can keep a copy. */
function canCopy({ config }: Situation, leader: ReplicaSummary, follower: ReplicaSummary): boolean {
  if (follower.conditions.paused) return false;
  if (follower.replicaId === leader.replicaId) return true;
  if (follower.conditions.refusesWrites) return false;
  // A replica in a newer term refuses entries of `leader`; without that rule, only another leader does.
  return config.rules.rejectStaleTerms ? follower.term <= leader.term : follower.role !== "leader";
}

/** Number of copies that a write on `leader` can get, including that of the leader. */
export function copiesOf(situation: Situation, leader: ReplicaSummary): number {
  if (!isAwake(leader)) return 0;
  return reachOf(situation, leader).filter((replica) => canCopy(situation, leader, replica)).length;
}

/** Number of copies that a write needs now: just one if synchronous replication may degrade and a replica is silent. */
export function neededBy(situation: Situation, leader: ReplicaSummary): number {
  const { config, total } = situation;
  const degrades = config.mode === "synchronous" && config.synchronousDegrades;
  return degrades && copiesOf(situation, leader) < total ? 1 : requiredCopies(config);
}

/** True when a write on `leader` can get as many copies as it needs. */
export function canSave(situation: Situation, leader: ReplicaSummary): boolean {
  return isAwake(leader) && copiesOf(situation, leader) >= neededBy(situation, leader);
}
