import type { ClusterConfig } from "../../../model/protocol/config.ts";
import { asksBeforeWriting, leaderlessOf } from "../../../model/protocol/inForce.ts";
import { plural } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runFacts.ts";

/** Largest number of these `replicas` that count for one write or read, if the best of them coordinates it. */
function mostCounting(config: ClusterConfig, replicas: readonly ReplicaSummary[]): number {
  const near = replicas.map(({ replicaId }) => replicaId);
  if (leaderlessOf(config).quorumOf === "all") return near.length;
  const counting = near.map((coordinator) => {
    const own = config.regions.find(({ replicas }) => replicas.includes(coordinator));
    return own === undefined ? near.length : near.filter((id) => own.replicas.includes(id)).length;
  });
  return Math.max(0, ...counting);
}

/**
 * The things that a side with these `running` voters can do in a cluster without a leader, as words after its name, such
 * as "can search, but a change needs 3 copies".
 */
export function peerAbility(config: ClusterConfig, running: readonly ReplicaSummary[]): string {
  const { writeQuorum, readQuorum } = config;
  const storing = running.filter(({ conditions }) => !conditions.refusesWrites);
  const canRead = mostCounting(config, running) >= readQuorum;
  const needsCopies = `a change needs ${plural(writeQuorum, "copy", "copies")}`;
  const needsAnswers = `a search needs ${plural(readQuorum, "answer")}`;
  if (mostCounting(config, storing) >= writeQuorum) {
    if (canRead) return "can save and search";
    return asksBeforeWriting(config)
      ? `can neither save nor search, since both need ${plural(readQuorum, "answer")}`
      : `can save, but ${needsAnswers}`;
  }
  if (canRead) return `can search, but ${needsCopies}`;
  return `can neither save nor search, since ${needsCopies} and ${needsAnswers}`;
}
