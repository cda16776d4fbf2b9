/** Questions about the state of the whole cluster, which sentences, actions and warnings have in common. */
import { type Address, majorityOf, type ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import { countsOwnRegion, policyInForce, requiredCopies } from "../../model/protocol/inForce.ts";
import type { ReplicaSummary, RunFacts } from "./runFacts.ts";

/** Live replicas that believe they lead, the highest term first. */
export function leadersOf(replicas: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return replicas
    .filter(({ alive, role }) => alive && role === "leader")
    .sort((one, other) => other.term - one.term || one.replicaId - other.replicaId);
}

/** The running leader with the highest term; undefined when no replica leads. */
export function currentLeader(replicas: readonly ReplicaSummary[]): ReplicaSummary | undefined {
  return leadersOf(replicas)[0];
}

/** The replica that the key K kills: the leader, or without one the replica that took the last write, or any other. */
export function replicaToKill({ replicas, lanes }: Pick<RunFacts, "replicas" | "lanes">): ReplicaSummary | undefined {
  const peers = replicas.filter(({ alive, role }) => alive && role === "peer");
  const isPeer = (id: ReplicaId | undefined) => peers.find(({ replicaId }) => replicaId === id);
  const last = lanes.writes.findLast(({ writer }) => isPeer(writer) !== undefined);
  return currentLeader(replicas) ?? isPeer(last?.writer) ?? peers[0];
}

/** Live replicas that ask for votes, the highest term first. */
export function candidatesOf(replicas: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return replicas
    .filter(({ alive, role }) => alive && (role === "candidate" || role === "preCandidate"))
    .sort((one, other) => other.term - one.term || one.replicaId - other.replicaId);
}

/** The facts that say which replicas reach each other. The store has them, and so does a frame. */
export interface Reach extends Pick<RunFacts, "cuts"> {
  readonly replicas: readonly Pick<ReplicaSummary, "replicaId" | "alive">[];
}

/** True when the link between `a` and `b` carries messages both ways. */
export function isConnected(cuts: RunFacts["cuts"], a: Address, b: Address): boolean {
  return !cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

/** Live replicas that can exchange messages with `from`, including `from` itself. */
export function reachableFrom(facts: Reach, from: ReplicaId): readonly ReplicaId[] {
  return facts.replicas
    .filter(({ replicaId, alive }) => alive && isConnected(facts.cuts, from, replicaId))
    .map(({ replicaId }) => replicaId);
}

function narrowWarning(config: ClusterConfig): string | undefined {
  const { readQuorum, replicaCount } = config;
  return requiredCopies(config) + readQuorum <= replicaCount
    ? `W + R is at most ${replicaCount}: a read may miss a saved change`
    : undefined;
}

/** The warning for reads, which depends on how many replicas answer under the present read policy. */
function overlapWarning(config: ClusterConfig): string | undefined {
  const { replicaCount, regions } = config;
  if (countsOwnRegion(config) && regions.length > 1) {
    return "W and R count the own region: a read in another may miss a saved change";
  }
  switch (policyInForce(config)) {
    case "any":
      return replicaCount === 1 ? undefined : "R is off: any one server answers, and may miss a saved change";
    case "session":
      return replicaCount === 1 ? undefined : "R is off: one server answers, and may miss changes of other shops";
    case "quorum":
      return narrowWarning(config);
    // Bounded staleness allows old data up to its bound, and a leader answers alone.
    case "bounded":
    case "leader":
    case "linearizable":
      return undefined;
  }
}

/**
 * Warnings about settings that are allowed, but risky. `overlap`: a read may miss a saved change. `majority`:
 * acknowledged writes can be lost, because the quorum mode waits for fewer copies (W) than a majority.
 */
export function quorumWarnings(config: ClusterConfig) {
  const { mode, writeQuorum, replicaCount } = config;
  const isRisky = mode === "quorum" && writeQuorum < majorityOf(replicaCount);
  return {
    overlap: overlapWarning(config),
    majority: isRisky ? "W is below a majority: saved changes can be lost" : undefined,
  };
}
