/**
 * Classifies election events: which candidate an event belongs to, when a candidacy ends, and which elections are
 * retries.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterEvent, ReplicaEvent } from "../../../model/protocol/events/events.ts";

/** The start of an election or pre-vote. */
export type ElectionEvent = Extract<ClusterEvent, { readonly source: "replica" }> & {
  readonly fact: Extract<ReplicaEvent, { readonly kind: "electionStarted" }>;
};

export function isElection(event: ClusterEvent): event is ElectionEvent {
  return event.fact.kind === "electionStarted";
}

/** The replica that asks for votes, if `event` is part of an election. */
export function getElectionCandidate(event: ClusterEvent): ReplicaId | undefined {
  if (event.source !== "replica") return undefined;
  const { fact, replicaId } = event;
  switch (fact.kind) {
    case "electionStarted":
      return replicaId;
    case "steppedDown":
      return fact.was === "leader" ? undefined : replicaId;
    case "voteGranted":
    case "voteRefused":
      return fact.candidate;
    default:
      return undefined;
  }
}

/** The replica whose series of elections ends with `event`: it becomes leader or follower, crashes or starts again. */
export function getEndedCandidacy(event: ClusterEvent): ReplicaId | undefined {
  if (event.source === "replica") {
    const { kind } = event.fact;
    return kind === "becameLeader" || kind === "promoted" || kind === "leaderHeard" ? event.replicaId : undefined;
  }
  if (event.fact.kind !== "commandDone") return undefined;
  const { command } = event.fact;
  return command.kind === "crash" || command.kind === "restart" || command.kind === "wipe"
    ? command.replicaId
    : undefined;
}

/** Elections that a replica repeats although its previous one had no result. Pre-votes are counted separately. */
export function findRepeatedElections(events: readonly ClusterEvent[]): ReadonlySet<ClusterEvent> {
  const repeated = new Set<ClusterEvent>();
  const [preCandidates, candidates] = [new Set<ReplicaId>(), new Set<ReplicaId>()];
  for (const event of events) {
    const endedId = getEndedCandidacy(event);
    if (endedId !== undefined) for (const pending of [preCandidates, candidates]) pending.delete(endedId);
    if (!isElection(event)) continue;
    const pending = event.fact.preVote ? preCandidates : candidates;
    if (pending.has(event.replicaId)) repeated.add(event);
    pending.add(event.replicaId);
  }
  return repeated;
}
