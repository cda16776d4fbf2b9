/**
 * Groups a replica's consecutive failed elections. An isolated replica starts one every few hundred milliseconds, so
 * the feed shows them as a single row.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { type ElectionEvent, getElectionCandidate, getEndedCandidacy, isElection } from "./electionEvents.ts";

/** Two or more elections of one replica in which it never got a majority. */
export interface FailedElectionStreak {
  readonly replicaId: ReplicaId;
  readonly elections: readonly [ElectionEvent, ...ElectionEvent[]];
  /** The events of these elections, with the votes and refusals, the oldest first. */
  readonly events: readonly [ClusterEvent, ...ClusterEvent[]];
  /** True for the first group of this replica. The feed may then have dropped earlier elections of the same series. */
  readonly isFirst: boolean;
}

/** One election with the events that belong to it so far. */
interface Attempt {
  request: ElectionEvent;
  readonly events: [ClusterEvent, ...ClusterEvent[]];
}

/** True when the event is the election that follows a successful pre-vote in the same term. */
function continuesPreVote({ request }: Attempt, { fact }: ElectionEvent): boolean {
  return request.fact.preVote && !fact.preVote && request.fact.term === fact.term;
}

/** Successive elections that are counted together. Pre-votes without an election are in groups of their own. */
function groupByPreVote(attempts: readonly Attempt[]): readonly (readonly Attempt[])[] {
  const groups: Attempt[][] = [];
  for (const attempt of attempts) {
    const group = groups.at(-1);
    if (group?.[0]?.request.fact.preVote === attempt.request.fact.preVote) group.push(attempt);
    else groups.push([attempt]);
  }
  return groups;
}

/**
 * Finds streaks of failed or unfinished elections in chronological `events`. `fact` is the sequence number at the
 * playhead; no streak spans it.
 */
export function findFailedElectionStreaks(
  events: readonly ClusterEvent[],
  fact?: number,
): readonly FailedElectionStreak[] {
  const streaks: FailedElectionStreak[] = [];
  const openAttempts = new Map<ReplicaId, Attempt[]>();
  const seenReplicas = new Set<ReplicaId>();
  const close = (replicaId: ReplicaId, isWon: boolean) => {
    const attempts = openAttempts.get(replicaId) ?? [];
    openAttempts.delete(replicaId);
    for (const group of groupByPreVote(isWon ? attempts.slice(0, -1) : attempts)) {
      const [first, second, ...rest] = group;
      const isFirst = !seenReplicas.has(replicaId);
      seenReplicas.add(replicaId);
      if (first === undefined || second === undefined) continue;
      const later = [second, ...rest];
      streaks.push({
        replicaId,
        elections: [first.request, ...later.map(({ request }) => request)],
        events: [...first.events, ...later.flatMap((attempt) => attempt.events)],
        isFirst,
      });
    }
  };
  const closeAll = () => {
    for (const replicaId of [...openAttempts.keys()]) close(replicaId, false);
  };
  let isPast = true;
  for (const event of events) {
    if (isPast && fact !== undefined && event.sequence > fact) {
      isPast = false;
      closeAll();
    }
    const endedId = getEndedCandidacy(event);
    if (endedId !== undefined) close(endedId, event.fact.kind === "becameLeader");
    const candidate = getElectionCandidate(event);
    if (candidate === undefined) continue;
    const attempts = openAttempts.get(candidate) ?? [];
    openAttempts.set(candidate, attempts);
    const last = attempts.at(-1);
    if (isElection(event) && (last === undefined || !continuesPreVote(last, event))) {
      attempts.push({ request: event, events: [event] });
    } else if (last !== undefined) {
      last.events.push(event);
      if (isElection(event)) last.request = event;
    }
  }
  closeAll();
  return streaks;
}
