/** Merges separately fetched parts of a run into one contiguous segment of bounded size. */
import type { Chronicle, ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import { controllerStatusAfter, type RunSegment, replicaStateAfter } from "./spacetime.ts";

/** When a segment grows past this size at one end, events are dropped from the other. */
export const MAX_SEGMENT_EVENTS = 12_000;

/** Combines two records of one message, of which one may contain its sending and the other its arrival. */
function mergeMessage(before: ChronicleMessage | undefined, after: ChronicleMessage): ChronicleMessage {
  if (before === undefined) return after;
  return { ...after, sentIn: before.sentIn ?? after.sentIn, arrivedIn: after.arrivedIn ?? before.arrivedIn };
}

function mergeMessages(earlier: readonly ChronicleMessage[], later: readonly ChronicleMessage[]) {
  const byId = new Map(earlier.map((message) => [message.id, message]));
  for (const message of later) byId.set(message.id, mergeMessage(byId.get(message.id), message));
  return [...byId.values()];
}

/** Messages that are on their way at some time between two times, in virtual microseconds. */
function messagesOverlapping(
  messages: readonly ChronicleMessage[],
  from: number,
  to: number,
): readonly ChronicleMessage[] {
  return messages.filter(({ sentAt, arrivesAt }) => sentAt <= to && arrivesAt >= from);
}

/** The replicas at the beginning of `earlier`, and those that join in `later`. */
function withNewcomers(earlier: RunSegment, later: RunSegment): RunSegment["beginning"] {
  return [...earlier.beginning, ...later.beginning.slice(earlier.beginning.length)];
}

/**
 * Appends or prepends `part`, and trims the opposite end to the limit. A part that is not adjacent replaces the
 * segment.
 */
export function extendSegment(segment: RunSegment, part: Chronicle): RunSegment {
  const known = segment.events.length > 0 || segment.to > segment.from;
  if (known && part.from === segment.to) {
    const events = [...segment.events, ...part.events];
    const beginning = withNewcomers(segment, part);
    const all = {
      ...segment,
      to: part.to,
      beginning,
      events,
      messages: mergeMessages(segment.messages, part.messages),
    };
    return events.length > MAX_SEGMENT_EVENTS ? withoutBeginning(all, events.length - MAX_SEGMENT_EVENTS) : all;
  }
  if (known && part.to === segment.from && !part.isCut) {
    const { from, controller } = part;
    const beginning = withNewcomers(part, segment);
    const events = [...part.events, ...segment.events];
    const all = {
      ...segment,
      from,
      beginning,
      controller,
      events,
      messages: mergeMessages(part.messages, segment.messages),
    };
    return events.length > MAX_SEGMENT_EVENTS ? withoutEnd(all) : all;
  }
  const { from, to, beginning, controller, events, messages } = part;
  return { from, to, beginning, controller, events, messages };
}

function withoutEnd({ events, messages, ...rest }: RunSegment): RunSegment {
  const kept = events.slice(0, MAX_SEGMENT_EVENTS);
  const to = kept.at(-1)?.at ?? rest.to;
  return { ...rest, to, events: kept, messages: messagesOverlapping(messages, rest.from, to) };
}

function withoutBeginning(segment: RunSegment, count: number): RunSegment {
  const gone = segment.events.slice(0, count);
  const events = segment.events.slice(count);
  const from = events[0]?.at ?? segment.to;
  const beginning = segment.beginning.map((begins) => gone.reduce(replicaStateAfter, begins));
  const controller = segment.controller && {
    ...segment.controller,
    status: gone.reduce(controllerStatusAfter, segment.controller.status),
  };
  return {
    ...segment,
    from,
    beginning,
    controller,
    events,
    messages: messagesOverlapping(segment.messages, from, segment.to),
  };
}
