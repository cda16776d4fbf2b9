/** Decides which events of a chronicle get a row, and folds the heartbeats between them into bands. */
import { plural } from "../../../base/formatText.ts";
import type { ChronicleEvent, ChronicleMessage, EventId } from "../../../model/protocol/events/chronicle.ts";
import type { MessageShape } from "../../../model/protocol/network/messages.ts";
import { formatNames } from "../../store/format.ts";

export interface RunPart {
  /** In order, up to the end of the diagram. */
  readonly events: readonly ChronicleEvent[];
  readonly messages: readonly ChronicleMessage[];
}

/** Events and messages, by their ids. */
export interface EventsAndMessages {
  readonly events: ReadonlySet<EventId>;
  readonly messages: ReadonlySet<number>;
}

const ROUTINE_NAMES: Partial<Record<MessageShape, string>> = {
  heartbeat: "heartbeat",
  ping: "ping",
  comparison: "hash tree",
};

/** These commands only cause a client's event, which gets the row. */
const REQUEST_COMMANDS: readonly string[] = ["write", "read", "search", "retry"];

/** Returns a function that gives the message whose arrival caused another message to be sent. */
export function createCauseLookup({
  events,
  messages,
}: RunPart): (message: ChronicleMessage) => ChronicleMessage | undefined {
  const eventById = new Map<EventId | undefined, ChronicleEvent>(events.map((event) => [event.id, event]));
  const messageById = new Map(messages.map((message) => [message.id, message]));
  return ({ sentIn }) => {
    let event = eventById.get(sentIn);
    while (event?.continuesEvent !== undefined) event = eventById.get(event.continuesEvent);
    return event?.trigger.kind === "message" ? messageById.get(event.trigger.messageId) : undefined;
  };
}

/** The ids of the messages that a cluster sends again and again. They are routine unless they have an effect. */
export function findPeriodicMessages(part: RunPart): ReadonlySet<number> {
  const causeOf = createCauseLookup(part);
  const rounds = new Set<EventId | undefined>(
    part.events.filter(({ trigger }) => trigger.kind === "timer" && trigger.timer === "heartbeat").map(({ id }) => id),
  );
  const isPeriodic = (message: ChronicleMessage | undefined): boolean => {
    if (message === undefined) return true;
    const { content, sentIn } = message;
    switch (content.kind) {
      case "appendEntries":
        // A heartbeat repeats the entries that its follower has not confirmed.
        return content.entries.length === 0 ? !content.notice : rounds.has(sentIn);
      case "appendReply":
        return content.success && isPeriodic(causeOf(message));
      case "ping":
        return content.request === undefined;
      default:
        return content.kind === "pingReply" || content.kind === "compareTrees";
    }
  };
  return new Set(part.messages.filter(isPeriodic).map(({ id }) => id));
}

/**
 * Selects all but the routine. A heartbeat that has an effect is drawn, and so is whatever `pinned` lists. `changed` are
 * the events that change a replica's log.
 */
export function selectNotable(
  { events, messages }: RunPart,
  periodic: ReadonlySet<number>,
  changed: ReadonlySet<EventId>,
  pinned: EventsAndMessages,
): EventsAndMessages {
  const decisions = new Set<EventId | undefined>(events.filter(({ facts }) => facts.length > 0).map(({ id }) => id));
  const isNotable = ({ id, shape, sentIn }: ChronicleMessage): boolean =>
    !periodic.has(id) ||
    pinned.messages.has(id) ||
    (sentIn !== undefined && pinned.events.has(sentIn)) ||
    (shape === "pingReply" && decisions.has(sentIn));
  const notable = messages.filter(isNotable);
  const shownMessages = new Set(notable.map(({ id }) => id));
  const shownEvents = new Set(notable.flatMap(({ sentIn, arrivedIn }) => [sentIn ?? [], arrivedIn ?? []].flat()));
  const senders = new Map(messages.map(({ id, sentIn }) => [id, sentIn]));
  // Going backwards, a row brings in the message that caused it, and that message brings in its sender's row.
  for (const { id, trigger, facts, status } of events.toReversed()) {
    const isRequest = trigger.kind === "command" && REQUEST_COMMANDS.includes(trigger.command.kind);
    const hasEffect = (facts.length > 0 && !isRequest) || status !== undefined || changed.has(id);
    if (hasEffect || trigger.kind === "ask" || pinned.events.has(id)) shownEvents.add(id);
    if (!shownEvents.has(id) || trigger.kind !== "message") continue;
    shownMessages.add(trigger.messageId);
    const sender = senders.get(trigger.messageId);
    if (sender !== undefined) shownEvents.add(sender);
  }
  return { events: shownEvents, messages: shownMessages };
}

/** For example "12 heartbeats from r1 (6 lost on the way to r3)". Empty if there are only replies. */
export function describeRoutine(messages: readonly ChronicleMessage[], now: number): string {
  const parts = Object.entries(ROUTINE_NAMES).flatMap(([shape, noun]) => {
    const sent = messages.filter((message) => (message.shape === "entries" ? "heartbeat" : message.shape) === shape);
    if (sent.length === 0) return [];
    const list = (addresses: readonly ChronicleMessage["from"][]): string =>
      formatNames([...new Set(addresses)].sort((a, b) => a - b));
    const lost = sent.filter((message) => message.lost !== undefined && message.lost.at <= now);
    const source = shape === "heartbeat" ? ` from ${list(sent.map(({ from }) => from))}` : "";
    const route =
      shape === "ping" ? `from ${list(lost.map(({ from }) => from))}` : `to ${list(lost.map(({ to }) => to))}`;
    return `${plural(sent.length, noun)}${source}${lost.length === 0 ? "" : ` (${lost.length} lost on the way ${route})`}`;
  });
  return parts.join(", ");
}
