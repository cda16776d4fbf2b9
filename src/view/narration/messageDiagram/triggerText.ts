/** Describes an event of a chronicle by what caused it, for the message diagram and the log for ShiViz. */
import type { ChronicleEvent, ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import { withNamesAsOf } from "../../names/shownNames.ts";
import { describeTracedMessage, toMidSentence } from "../events/claimText.ts";
import { describeEvent, type NarrationContext } from "../events/eventText.ts";
import { formatItem } from "../itemNames.ts";
import { nameSubject } from "./statusText.ts";

const TIMER_DESCRIPTIONS = {
  election: "timed out waiting for a leader",
  heartbeat: "sends heartbeats",
  index: "starts or ends a rebuild of its search index",
  refresh: "refreshes its search index",
  apply: "applies delayed writes",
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
  if (event.facts.length === 0) return withNamesAsOf(event.at, () => describeTrigger(event, received, context));
  return event.facts
    .map((fact) => describeEvent(fact, context))
    .map((text, index) => (index === 0 ? text : toMidSentence(text)))
    .join("; ");
}

export function describeTrigger(
  event: ChronicleEvent,
  received: ChronicleMessage | undefined,
  context: NarrationContext,
): string {
  const who = event.actor === undefined ? "someone" : nameSubject(event.actor);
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
