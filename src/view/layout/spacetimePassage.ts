/** Combines parts of a run that were requested one after the other into one continuous passage of limited length. */
import type { Chronicle, ChronicleMessage } from "../../model/protocol/chronicle.ts";
import { type Passage, stateAfter } from "./spacetime.ts";

/** Largest number of events in a passage. If one end is extended beyond it, events at the other end are dropped. */
export const MOST_EVENTS = 12_000;

/** Combines two records of one message, of which one may contain its sending and the other its arrival. */
function united(before: ChronicleMessage | undefined, after: ChronicleMessage): ChronicleMessage {
  if (before === undefined) return after;
  return { ...after, sentIn: before.sentIn ?? after.sentIn, arrivedIn: after.arrivedIn ?? before.arrivedIn };
}

function messagesOf(earlier: readonly ChronicleMessage[], later: readonly ChronicleMessage[]) {
  const byId = new Map(earlier.map((message) => [message.id, message]));
  for (const message of later) byId.set(message.id, united(byId.get(message.id), message));
  return [...byId.values()];
}

/** Messages that are on their way at some time between two instants, in virtual microseconds. */
function touching(messages: readonly ChronicleMessage[], from: number, to: number): readonly ChronicleMessage[] {
  return messages.filter(({ sentAt, arrivesAt }) => sentAt <= to && arrivesAt >= from);
}

/** The replicas at the beginning of `earlier`, and those that join in `later`. */
function withNewcomers(earlier: Passage, later: Passage): Passage["beginning"] {
  return [...earlier.beginning, ...later.beginning.slice(earlier.beginning.length)];
}

/** The passage extended by `part` at one end, and cut to the limit at the other; only `part` if they do not meet. */
export function joinedPassage(passage: Passage, part: Chronicle): Passage {
  const known = passage.events.length > 0 || passage.to > passage.from;
  if (known && part.from === passage.to) {
    const events = [...passage.events, ...part.events];
    const beginning = withNewcomers(passage, part);
    const all = { ...passage, to: part.to, beginning, events, messages: messagesOf(passage.messages, part.messages) };
    return events.length > MOST_EVENTS ? withoutBeginning(all, events.length - MOST_EVENTS) : all;
  }
  if (known && part.to === passage.from && !part.isCut) {
    const { from } = part;
    const beginning = withNewcomers(part, passage);
    const events = [...part.events, ...passage.events];
    const all = { ...passage, from, beginning, events, messages: messagesOf(part.messages, passage.messages) };
    return events.length > MOST_EVENTS ? withoutEnd(all) : all;
  }
  const { from, to, beginning, events, messages } = part;
  return { from, to, beginning, events, messages };
}

function withoutEnd({ events, messages, ...rest }: Passage): Passage {
  const kept = events.slice(0, MOST_EVENTS);
  const to = kept.at(-1)?.at ?? rest.to;
  return { ...rest, to, events: kept, messages: touching(messages, rest.from, to) };
}

function withoutBeginning(passage: Passage, count: number): Passage {
  const gone = passage.events.slice(0, count);
  const events = passage.events.slice(count);
  const from = events[0]?.at ?? passage.to;
  const beginning = passage.beginning.map((begins) => gone.reduce(stateAfter, begins));
  return { ...passage, from, beginning, events, messages: touching(passage.messages, from, passage.to) };
}
