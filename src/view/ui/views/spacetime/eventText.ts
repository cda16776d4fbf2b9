/**
 * Describes events and messages of the space-time diagram: for the list, the text under the pointer, and the log for
 * ShiViz.
 */

import { formatClock } from "../../../../base/formatTime.ts";
import { CONTROLLER } from "../../../../base/ids.ts";
import type { ChronicleEvent, ChronicleMessage } from "../../../../model/protocol/events/chronicle.ts";
import { displayName, withNamesAsOf } from "../../../names/shownNames.ts";
import { describeTracedMessage, toMidSentence } from "../../../narration/events/claimText.ts";
import { describeEvent, getEventImportance, type NarrationContext } from "../../../narration/events/eventText.ts";
import { formatItem } from "../../../narration/itemNames.ts";

const TIMER_DESCRIPTIONS = {
  election: "timed out waiting for a leader",
  heartbeat: "sends heartbeats",
  index: "starts or ends a rebuild of its search index",
  refresh: "refreshes its search index",
  upkeep: "checks its pending requests",
  work: "resumes queued work",
  release: "finishes processing or a disk sync",
  client: "reaches a timeout",
} as const;

const REQUEST_DESCRIPTIONS = {
  put: "sends a write of",
  delete: "sends a delete of",
  get: "reads",
  search: "searches",
} as const;

/** The event as one sentence without a full stop. `received` is the message that caused it, if there was one. */
export function describeDiagramEvent(
  event: ChronicleEvent,
  received: ChronicleMessage | undefined,
  context: NarrationContext,
): string {
  return withNamesAsOf(event.at, () => describeTrigger(event, received, context));
}

function describeTrigger(
  event: ChronicleEvent,
  received: ChronicleMessage | undefined,
  context: NarrationContext,
): string {
  if (event.facts.length > 0)
    return event.facts
      .map((fact) => describeEvent(fact, context))
      .map((text, at) => (at === 0 ? text : toMidSentence(text)))
      .join("; ");
  const who =
    event.actor === undefined ? "someone" : event.actor === CONTROLLER ? "The controller" : displayName(event.actor);
  const { trigger } = event;
  switch (trigger.kind) {
    case "message":
      return received === undefined
        ? `${who} received a message`
        : `${who} received the ${describeTracedMessage(received)}`;
    case "timer":
      if (trigger.timer === "upkeep" && context.hasController) return `${who} pings the controller`;
      return `${who} ${TIMER_DESCRIPTIONS[trigger.timer]}`;
    case "ask":
      return `${who} ${REQUEST_DESCRIPTIONS[trigger.operation]}${trigger.id === "" ? "" : ` ${formatItem(trigger.id, context)}`}`;
    case "told":
      return `${who} is notified of a change`;
    case "command":
      return "A command was issued";
  }
}

/** Describes a message, including when it was sent and when it arrived or was lost. */
export function describeMessageTiming(message: ChronicleMessage): string {
  const { sentAt, arrivesAt, lost } = message;
  const end = lost === undefined ? `arrives at ${formatClock(arrivesAt)}` : `lost at ${formatClock(lost.at)}`;
  return `${withNamesAsOf(sentAt, () => describeTracedMessage(message))}, sent at ${formatClock(sentAt)}, ${end}`;
}

/** True for commands and for events that are more than routine, which the list always shows. */
export function isNotable({ facts, id }: ChronicleEvent): boolean {
  return id < 0 || facts.some((fact) => getEventImportance(fact) !== "routine");
}
