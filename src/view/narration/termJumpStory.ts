/** Explains why the term jumps when a partition heals. */
import type { ReplicaId } from "../../base/ids.ts";
import { formatCount, formatNames } from "../store/format.ts";
import type { StoryContext } from "./storyContext.ts";
import { formatReplicaCount } from "./storyPhrases.ts";
import type { Story } from "./storyTypes.ts";

const MAX_NAMED_CANDIDATES = 2;

/** Undefined unless the last command reconnected replicas whose failed elections have now raised every term. */
export function explainTermJump({ past, facts, health }: StoryContext): string | undefined {
  const heal = past.done.at(-1);
  if (heal?.command.kind !== "heal" && heal?.command.kind !== "restore") return undefined;
  const { at, sequence } = heal.event;
  const { leaderships } = facts.lanes;
  const former = leaderships.findLast(({ from }) => from <= at)?.term;
  if (former === undefined) return undefined;
  const firstAttempts = new Map<ReplicaId, number>();
  let highest: number = former;
  for (const event of past.events) {
    if (event.sequence > sequence || event.source !== "replica" || event.fact.kind !== "electionStarted") continue;
    if (event.fact.preVote || event.fact.term <= former) continue;
    if (!firstAttempts.has(event.replicaId)) firstAttempts.set(event.replicaId, event.fact.term);
    highest = Math.max(highest, event.fact.term);
  }
  // One failed election is ordinary, and the jump has happened only once every replica has heard of it.
  if (highest <= former + 1 || health.alive.length === 0 || health.alive.some(({ term }) => term < highest))
    return undefined;
  const next = leaderships.find(({ from, term }) => term > former && from <= facts.virtualNow)?.term;
  const reached = next ?? Math.max(...health.alive.map(({ term }) => term));
  // The election in the last term may yet be won.
  const candidates = [...firstAttempts].flatMap(([id, term]) => (term < reached ? id : []));
  if (reached < highest || candidates.length === 0) return undefined;
  const who =
    candidates.length > MAX_NAMED_CANDIDATES
      ? formatReplicaCount(candidates.length)
      : formatNames(candidates.sort((a, b) => a - b));
  return `The term jumped from ${formatCount(former)} to ${formatCount(reached)}: each election that ${who} failed to win raised it by one.`;
}

/** Adds the explanation as a note to a story that does not give it as its reason. */
export function withTermJump(story: Story, context: StoryContext): Story {
  const note = explainTermJump(context);
  return note === undefined || note === story.reason || story.otherStep !== undefined ? story : { ...story, note };
}
