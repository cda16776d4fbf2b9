/** Finds key events, such as elections and faults, before and after the playhead in the recorded history. */
import { type Micros, seconds } from "../../../base/units.ts";
import { type ClusterEvent, isKeyEvent } from "../../../model/protocol/events/events.ts";
import type { RunState } from "../runState.ts";
import { findRepeatedElections } from "./electionEvents.ts";

type EventHistory = Pick<RunState, "eventFeed" | "lanes">;

/** Lists key events chronologically. Those too old for the feed come from the timeline's marks. */
function listKeyEvents({ eventFeed, lanes }: EventHistory): readonly ClusterEvent[] {
  const first = eventFeed[0]?.sequence ?? Number.POSITIVE_INFINITY;
  const older = lanes.marks.map(({ event }) => event).filter((event) => event.sequence < first && isKeyEvent(event));
  const repeated = findRepeatedElections(eventFeed);
  const keyEvents = [...older, ...eventFeed.filter((event) => isKeyEvent(event) && !repeated.has(event))];
  return keyEvents.filter((event, index) => !isTimeout(event) || !followsTimeout(event, keyEvents[index - 1]));
}

function isTimeout({ fact }: ClusterEvent): boolean {
  return fact.kind === "writeUnknown";
}

/** True within two seconds of a previous timeout. Only the first timeout in a series is a key event. */
function followsTimeout(event: ClusterEvent, before: ClusterEvent | undefined): boolean {
  return before !== undefined && isTimeout(before) && event.at - before.at <= seconds(2);
}

export function findPreviousKeyEvent(history: EventHistory, now: Micros): ClusterEvent | undefined {
  return listKeyEvents(history).findLast(({ at }) => at < now);
}

export function findNextKeyEvent(history: EventHistory, now: Micros): ClusterEvent | undefined {
  return listKeyEvents(history).find(({ at }) => at > now);
}
