/** Explains why the term jumps when a partition heals. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import type { StoryContext } from "../storyContext.ts";
import { formatReplicaCount, spellQuantity } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";

const MAX_NAMED_CANDIDATES = 2;

/** Undefined unless the last command reconnected replicas, and that made some of them skip terms. */
export function explainTermJump(context: StoryContext): string | undefined {
  const heal = context.history.executedCommands.at(-1);
  if (heal?.command.kind !== "heal" && heal?.command.kind !== "restore") return undefined;
  return explainFailedElections(context, heal.event) ?? explainMissedElections(context, heal.event);
}

/** An old leader adopts the term of the majority, which may have needed several elections. */
function explainMissedElections({ state }: StoryContext, { at }: ClusterEvent): string | undefined {
  const overlappingLeaderships = state.lanes.leaderships.filter(
    ({ from, to }) => from <= at && (to === undefined || to > at),
  );
  const [previous, next] = [overlappingLeaderships[0], overlappingLeaderships.at(-1)];
  if (previous === undefined || next === undefined || next.term <= previous.term + 1) return undefined;
  if (!state.replicas.some(({ replicaId, term }) => replicaId === previous.replicaId && term === next.term))
    return undefined;
  return `${displayName(previous.replicaId)} jumped from term ${previous.term} to ${next.term}, because it missed ${spellQuantity(next.term - previous.term, "election")}, each with a new term.`;
}

/** Replicas without a majority keep starting elections, and the others adopt their term. */
function explainFailedElections(
  { history, state, health }: StoryContext,
  { at, sequence }: ClusterEvent,
): string | undefined {
  const { leaderships } = state.lanes;
  const formerTerm = leaderships.findLast(({ from }) => from <= at)?.term;
  if (formerTerm === undefined) return undefined;
  const firstAttempts = new Map<ReplicaId, number>();
  let highest: number = formerTerm;
  for (const event of history.events) {
    if (event.sequence > sequence || event.source !== "replica" || event.fact.kind !== "electionStarted") continue;
    if (event.fact.preVote || event.fact.term <= formerTerm) continue;
    if (!firstAttempts.has(event.replicaId)) firstAttempts.set(event.replicaId, event.fact.term);
    highest = Math.max(highest, event.fact.term);
  }
  // One failed election is ordinary, and the jump has happened only once every replica has heard of it.
  if (
    highest <= formerTerm + 1 ||
    health.liveReplicas.length === 0 ||
    health.liveReplicas.some(({ term }) => term < highest)
  )
    return undefined;
  const next = leaderships.find(({ from, term }) => term > formerTerm && from <= state.virtualNow)?.term;
  const reachedTerm = next ?? Math.max(...health.liveReplicas.map(({ term }) => term));
  // The election in the last term may yet be won.
  const candidates = [...firstAttempts].flatMap(([id, term]) => (term < reachedTerm ? id : []));
  if (reachedTerm < highest || candidates.length === 0) return undefined;
  const subject =
    candidates.length > MAX_NAMED_CANDIDATES
      ? formatReplicaCount(candidates.length)
      : formatNames(candidates.sort((a, b) => a - b));
  return `The term jumped from ${formerTerm} to ${reachedTerm}: each election that ${subject} failed to win raised it by one.`;
}

/** Adds the explanation as a note to a story that does not give it as its reason. */
export function withTermJump(story: Story, context: StoryContext): Story {
  const note = explainTermJump(context);
  return note === undefined || note === story.reason || story.alternativeButton !== undefined
    ? story
    : { ...story, note };
}
