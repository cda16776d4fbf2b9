/**
 * Selectors for leadership, connectivity and risky quorum settings, shared by narration, controllers and components.
 */

import type { Address, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { hasController } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, Region } from "../../model/protocol/config/config.ts";
import {
  allowsUncleanElection,
  effectiveReadPolicy,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../model/protocol/config/effectiveConfig.ts";
import {
  countGuaranteedCopies,
  findSmallestQuorum,
  keepsWritesOnFailover,
} from "../../model/protocol/replication/quorumSizes.ts";
import type { ClientSummary, ReplicaSummary, RunState } from "./runState.ts";

/** How late a replica applies writes. Undefined unless it lags behind, which a leader never does. */
export function findApplyDelay({ role, conditions }: Pick<ReplicaSummary, "role" | "conditions">): Micros | undefined {
  return role === "leader" ? undefined : conditions.applyDelay;
}

/** Live replicas that believe they lead, the highest term first. */
export function findLeaders(replicas: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return replicas
    .filter(({ alive, role }) => alive && role === "leader")
    .sort((a, b) => b.term - a.term || a.replicaId - b.replicaId);
}

/** The running leader with the highest term; undefined when no replica leads. */
export function currentLeader(replicas: readonly ReplicaSummary[]): ReplicaSummary | undefined {
  return findLeaders(replicas)[0];
}

/** The replica that the key K kills: the leader, or without one the replica that took the last write, or any other. */
export function pickReplicaToKill({
  replicas,
  lanes,
}: Pick<RunState, "replicas" | "lanes">): ReplicaSummary | undefined {
  const peers = replicas.filter(({ alive, role, membership }) => alive && role === "peer" && membership !== "standIn");
  const isPeer = (id: ReplicaId | undefined) => peers.find(({ replicaId }) => replicaId === id);
  const last = lanes.writes.findLast(({ writer }) => isPeer(writer) !== undefined);
  return currentLeader(replicas) ?? isPeer(last?.writer) ?? peers[0];
}

/** Live replicas that ask for votes, the highest term first. */
export function findCandidates(replicas: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return replicas
    .filter(({ alive, role }) => alive && (role === "candidate" || role === "preCandidate"))
    .sort((a, b) => b.term - a.term || a.replicaId - b.replicaId);
}

/** The state that determines which replicas can communicate. Both the store and a frame satisfy this type. */
export interface ConnectivityState extends Pick<RunState, "disconnectedLinks"> {
  readonly replicas: readonly Pick<ReplicaSummary, "replicaId" | "alive">[];
}

/** True when the link between `a` and `b` carries messages both ways. */
export function isConnected(links: RunState["disconnectedLinks"], a: Address, b: Address): boolean {
  return !links.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

/** A client without a region of its own belongs to the region of the replica that it uses. */
export function isClientInRegion(client: ClientSummary, { name, replicas }: Region): boolean {
  return client.region === undefined ? replicas.includes(client.homeReplica) : client.region === name;
}

/** Live replicas that can exchange messages with `from`, including `from` itself. */
export function reachableFrom(facts: ConnectivityState, from: ReplicaId): readonly ReplicaId[] {
  return facts.replicas
    .filter(({ replicaId, alive }) => alive && isConnected(facts.disconnectedLinks, from, replicaId))
    .map(({ replicaId }) => replicaId);
}

/** True if W and R overlap as they are set, but need not once they leave out or replace unreachable replicas. */
export function mayQuorumsShrinkApart(config: ClusterConfig): boolean {
  const { writeQuorum, readQuorum, replicaCount } = config;
  const smallest = findSmallestQuorum(config, writeQuorum) + findSmallestQuorum(config, readQuorum);
  return writeQuorum + readQuorum > replicaCount && smallest <= replicaCount;
}

function warnIfQuorumsDisjoint(config: ClusterConfig): string | undefined {
  const { readQuorum, replicaCount } = config;
  if (hasController(config) && replicaCount > 1) return "The in-sync set can change: quorum reads may be stale";
  if (replicasToAcknowledge(config) + readQuorum <= replicaCount)
    return `W + R does not exceed ${replicaCount}: reads may be stale`;
  if (!mayQuorumsShrinkApart(config)) return undefined;
  return `${config.standIns ? "Sloppy quorums need not overlap" : "Quorums can shrink in a failure"}: reads may be stale`;
}

/** The warning for reads, which depends on how many replicas answer under the current read policy. */
function overlapWarning(config: ClusterConfig): string | undefined {
  const { replicaCount, regions } = config;
  if (usesRegionalQuorums(config) && regions.length > 1) {
    return "W and R count only the local region: reads elsewhere may be stale";
  }
  switch (effectiveReadPolicy(config)) {
    case "any":
      return replicaCount === 1 ? undefined : "R is unused: any one replica answers, so reads may be stale";
    case "monotonic":
      return replicaCount === 1 ? undefined : "R is unused: one replica answers, so reads may be stale";
    case "session":
      return replicaCount === 1 ? undefined : "R is unused: one replica answers, and may miss other clients’ writes";
    case "quorum":
      return warnIfQuorumsDisjoint(config);
    // Bounded staleness allows old data up to its bound, and a leader answers alone.
    case "bounded":
    case "leader":
    case "linearizable":
      return undefined;
  }
}

function nameUnsafeSetting(config: ClusterConfig): string {
  if (!hasController(config)) return "W is below a majority";
  if (allowsUncleanElection(config)) return "Unclean elections are allowed";
  const copies = countGuaranteedCopies(config);
  return copies === 1 ? "An isolated leader carries on alone" : `${copies} replicas that are cut off together carry on`;
}

/**
 * Warns about valid but risky settings. `overlap`: a read may miss an acknowledged write. `loss`: acknowledged
 * writes can be lost in a failover, although the mode suggests otherwise.
 */
export function getQuorumWarnings(config: ClusterConfig) {
  const seemsSafe = hasController(config)
    ? config.mode !== "asynchronous" && config.replicaCount > 1
    : config.mode === "quorum";
  return {
    overlap: overlapWarning(config),
    loss:
      seemsSafe && !keepsWritesOnFailover(config)
        ? `${nameUnsafeSetting(config)}: acknowledged writes can be lost`
        : undefined,
  };
}
