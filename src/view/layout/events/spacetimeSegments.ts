/** Merges separately fetched parts of a run into one contiguous segment of bounded size. */
import type { Chronicle, ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import { controllerStatusAfter, type RunSegment, replicaStateAfter } from "./spacetime.ts";

/** When a segment grows past this size at one end, events are dropped from the other. */
export const MAX_SEGMENT_EVENTS = 12_000;

/** Combines two records of one message, of which one may contain its sending and the other its arrival. */
function mergeMessage(previous: ChronicleMessage | undefined, next: ChronicleMessage): ChronicleMessage {
  if (previous === undefined) return next;
  return { ...next, sentIn: previous.sentIn ?? next.sentIn, arrivedIn: next.arrivedIn ?? previous.arrivedIn };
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
function withNewcomers(earlier: RunSegment, later: RunSegment): RunSegment["initialStates"] {
  return [...earlier.initialStates, ...later.initialStates.slice(earlier.initialStates.length)];
}

/**
 * Appends or prepends `chunk`, and trims the opposite end to the limit. A part that is not adjacent replaces the
 * segment.
 */
export function extendSegment(segment: RunSegment, chunk: Chronicle): RunSegment {
  const hasContent = segment.events.length > 0 || segment.to > segment.from;
  if (hasContent && chunk.from === segment.to) {
    const events = [...segment.events, ...chunk.events];
    const initialStates = withNewcomers(segment, chunk);
    const extended = {
      ...segment,
      to: chunk.to,
      initialStates,
      events,
      messages: mergeMessages(segment.messages, chunk.messages),
    };
    return events.length > MAX_SEGMENT_EVENTS
      ? dropOldestEvents(extended, events.length - MAX_SEGMENT_EVENTS)
      : extended;
  }
  if (hasContent && chunk.to === segment.from && !chunk.isTruncated) {
    const { from, controller } = chunk;
    const initialStates = withNewcomers(chunk, segment);
    const events = [...chunk.events, ...segment.events];
    const extended = {
      ...segment,
      from,
      initialStates,
      controller,
      events,
      messages: mergeMessages(chunk.messages, segment.messages),
    };
    return events.length > MAX_SEGMENT_EVENTS ? dropNewestEvents(extended) : extended;
  }
  const { from, to, initialStates: beginning, controller, events, messages } = chunk;
  return { from, to, initialStates: beginning, controller, events, messages };
}

function dropNewestEvents({ events, messages, ...rest }: RunSegment): RunSegment {
  const keptEvents = events.slice(0, MAX_SEGMENT_EVENTS);
  const to = keptEvents.at(-1)?.at ?? rest.to;
  return { ...rest, to, events: keptEvents, messages: messagesOverlapping(messages, rest.from, to) };
}

function dropOldestEvents(segment: RunSegment, count: number): RunSegment {
  const droppedEvents = segment.events.slice(0, count);
  const events = segment.events.slice(count);
  const from = events[0]?.at ?? segment.to;
  const initialStates = segment.initialStates.map((initialState) =>
    droppedEvents.reduce(replicaStateAfter, initialState),
  );
  const controller = segment.controller && {
    ...segment.controller,
    status: droppedEvents.reduce(controllerStatusAfter, segment.controller.status),
  };
  return {
    ...segment,
    from,
    initialStates,
    controller,
    events,
    messages: messagesOverlapping(segment.messages, from, segment.to),
  };
}
