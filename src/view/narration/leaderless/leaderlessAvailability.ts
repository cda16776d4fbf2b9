/** Determines which clients can write in a leaderless cluster. */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import { type QuorumRules, tallyQuorum } from "../../../model/protocol/replication/quorumRules.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ClientSummary, ReplicaSummary } from "../../store/runState.ts";
import {
  type ClusterHealth,
  findCurrentLeaderlessRules,
  findReachableReplicas,
  isResponsive,
} from "../clusterHealth.ts";

/** A replica that could coordinate a write, and how many replicas would take part. */
interface Coordinator {
  readonly replicaId: ReplicaId;
  /** How many of the replicas that count towards its quorum can store the write, including the coordinator. */
  readonly copies: number;
  /** How many of those replicas respond, including the coordinator. */
  readonly answers: number;
  readonly canWrite: boolean;
}

/** Whether one client can currently write. */
export interface ClientAvailability {
  readonly clientId: ClientId;
  /** The best coordinator that the client can reach, if any. */
  readonly best: Coordinator | undefined;
  readonly canSave: boolean;
  /** True if the client's own replica is unreachable, so that it must use another. */
  readonly asksElsewhere: boolean;
}

function assessCoordinator(
  health: ClusterHealth,
  replica: ReplicaSummary,
  rules: QuorumRules = findCurrentLeaderlessRules(health),
): Coordinator {
  const { replicaId } = replica;
  const responding = findReachableReplicas(health, replica).filter(isResponsive);
  const storing = listReplicaIds(responding.filter(({ conditions }) => !conditions.refusesWrites));
  return {
    replicaId,
    copies: tallyQuorum(rules.writeQuorum(replicaId, storing), storing).reached,
    answers: tallyQuorum(rules.readQuorum(replicaId), listReplicaIds(responding)).reached,
    canWrite: rules.canAcknowledge(replicaId, listReplicaIds(responding), storing),
  };
}

function assessClient(
  health: ClusterHealth,
  coordinators: readonly Coordinator[],
  { clientId, home }: ClientSummary,
): ClientAvailability {
  const { facts } = health;
  const reached = coordinators.filter(({ replicaId }) => isConnected(facts.cuts, clientId, replicaId));
  const able = reached.find(({ canWrite }) => canWrite);
  return {
    clientId,
    best: able ?? reached.toSorted((one, other) => other.copies - one.copies || other.answers - one.answers)[0],
    canSave: able !== undefined,
    asksElsewhere: !reached.some(({ replicaId }) => replicaId === home),
  };
}

/** The replicas that can complete a write, whether or not a client can reach them. */
export function findWritableCoordinators(health: ClusterHealth, rules?: QuorumRules): readonly ReplicaSummary[] {
  return health.alive.filter((replica) => isResponsive(replica) && assessCoordinator(health, replica, rules).canWrite);
}

/** True if at least one replica is running and every running replica can complete a write. */
export function canAllCoordinateWrites(health: ClusterHealth): boolean {
  const awake = health.alive.filter(isResponsive);
  return awake.length > 0 && awake.every((replica) => assessCoordinator(health, replica).canWrite);
}

/** Determines for each client whether it can write through any replica that it reaches. */
export function assessClientAvailability(health: ClusterHealth, rules?: QuorumRules): readonly ClientAvailability[] {
  const coordinators = health.alive.filter(isResponsive).map((replica) => assessCoordinator(health, replica, rules));
  return health.facts.clients.map((client) => assessClient(health, coordinators, client));
}

/** The size of the smallest write quorum in use, if leaving out replicas has made it smaller than W. */
export function findShrunkenQuorum(health: ClusterHealth): number | undefined {
  const rules = findCurrentLeaderlessRules(health);
  const coordinators = health.alive.filter((one) => isResponsive(one) && one.conditions.excluded !== undefined);
  const least = Math.min(
    ...coordinators.map(({ replicaId }) => tallyQuorum(rules.writeQuorum(replicaId, []), []).needed),
  );
  return least < health.config.writeQuorum ? least : undefined;
}
