/** Turns the events of a chronicle into the rows and arrows of a diagram. */
import { group } from "d3";
import { assertDefined } from "../../../base/assert.ts";
import { deepEqual } from "../../../base/equality.ts";
import { plural } from "../../../base/formatText.ts";
import type { Address } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type {
  Chronicle,
  ChronicleEvent,
  ChronicleMessage,
  EventId,
  ReplicaStateAfterEvent,
} from "../../../model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { ClusterStatus } from "../../../model/protocol/steps/clusterStatus.ts";
import type { DiagramMark } from "../../layout/messageDiagram/diagramContent.ts";
import { displayName } from "../../names/shownNames.ts";
import { describeEvent, type NarrationContext } from "../events/eventText.ts";
import type { DiagramSource, SelectedMessage, SelectedStep } from "./assembleDiagram.ts";
import { labelDecision, labelMessage } from "./messageLabels.ts";
import { OUTCOME_MARKS, type Outcome, REJECTIONS } from "./outcomeMarks.ts";
import { describeRoutine, type EventsAndMessages, findPeriodicMessages, selectNotable } from "./routineFolding.ts";
import { describeTrigger } from "./triggerText.ts";

/** A contiguous part of a run, whose events end where the diagram ends. */
export type ChroniclePart = Pick<Chronicle, "from" | "initialStates" | "initialStatus" | "events" | "messages">;

export interface ChronicleOptions {
  readonly now: Micros;
  /** The greatest number of rows. The oldest are left out. */
  readonly limit: number;
  readonly showsRoutine: boolean;
  /** What is drawn even if it is routine, such as the selection. */
  readonly pinned: EventsAndMessages;
  readonly context: NarrationContext;
}

/** With more messages in flight than this, their arrows would hide the rest, so they are faint. */
const MAX_PROMINENT_FLIGHTS = 24;

type Fact = ClusterEvent["fact"];

const OUTCOMES: Partial<Record<Fact["kind"], Outcome>> = {
  writeAcknowledged: "acknowledged",
  writeUnknown: "unknown",
  writeFailed: "failed",
  answered: "answered",
  unanswered: "unanswered",
  skipped: "skipped",
};

function noteFact(event: ClusterEvent): string | undefined {
  const { fact } = event;
  switch (fact.kind) {
    case "voteRefused":
      return {
        logBehind: `${displayName(fact.candidate)}'s log is behind`,
        alreadyVoted: "has already voted",
        staleTerm: "old term",
        leaderAlive: "still hears a leader",
        quarantined: "its log is corrupt",
      }[fact.reason];
    case "rolledBack":
      return `rolls back ${plural(fact.to - fact.from + 1, "entry", "entries")}`;
    case "letterKept":
      return `keeps a hint for ${displayName(fact.for)}`;
    case "declaredDown":
      return `${displayName(fact.replicaId)} ${fact.cause === "silence" ? "has missed its pings" : "has disconnected"}`;
    default:
      return labelDecision(event);
  }
}

/** The end of a replica's log is dashed until it is committed. Without `before`, the box shows only the log's end. */
function markLog(address: Address, state: ReplicaStateAfterEvent, before?: ReplicaStateAfterEvent): DiagramMark[] {
  const { role, commitIndex, lastLogVersion } = state;
  if (role === "peer") return [];
  const hasGrown = !deepEqual(lastLogVersion, before?.lastLogVersion);
  const hasCommitted = before !== undefined && commitIndex > before.commitIndex;
  const isCommitted = commitIndex >= lastLogVersion.logIndex;
  const marks: readonly (DiagramMark | false)[] = [
    hasGrown && { address, text: `log ${lastLogVersion.logIndex}`, tone: isCommitted ? "plain" : "logged" },
    hasCommitted && !(hasGrown && isCommitted) && { address, text: `commit ${commitIndex}`, tone: "plain" },
  ];
  return marks.filter((mark) => mark !== false);
}

/** An event, with what is known only by reading the chronicle from its start. */
interface TracedEvent extends ChronicleEvent {
  readonly statusAfter: ClusterStatus;
  readonly logMarks: readonly DiagramMark[];
}

function traceEvents({ initialStates, initialStatus, events }: ChroniclePart): readonly TracedEvent[] {
  const states = new Map<Address | undefined, ReplicaStateAfterEvent | undefined>(
    initialStates.map(({ replicaId, replicaState }) => [replicaId, replicaState]),
  );
  let statusAfter = initialStatus;
  return events.map((event) => {
    const { actor, replicaState, status } = event;
    statusAfter = status ?? statusAfter;
    if (actor === undefined || replicaState === undefined) return { ...event, statusAfter, logMarks: [] };
    const logMarks = markLog(actor, replicaState, states.get(actor));
    states.set(actor, replicaState);
    return { ...event, statusAfter, logMarks };
  });
}

function describeStep(
  event: TracedEvent,
  received: ChronicleMessage | undefined,
  sent: readonly ChronicleMessage[],
  context: NarrationContext,
): SelectedStep {
  const { id, at, actor, trigger, facts, statusAfter: status, logMarks, leaderlessEffects } = event;
  const sentences = facts.map((fact) => `${describeEvent(fact, context)}.`);
  if (trigger.kind === "command" || actor === undefined) {
    const band = { text: sentences[0] ?? "", isRoutine: false };
    return { id, at, actor: undefined, status, marks: [], band, sentences };
  }
  const endings = facts.flatMap((reported) => {
    const { fact } = reported;
    const outcome = reported.source === "client" && reported.isLate ? "succeededLate" : OUTCOMES[fact.kind];
    return outcome !== undefined && "requestId" in fact ? { outcome, id: fact.requestId, hasEnded: true } : [];
  });
  const requests = sent.flatMap(({ content }) =>
    content.kind === "writeRequest" || content.kind === "readRequest" ? { id: content.requestId, hasEnded: false } : [],
  );
  const storedCount = new Set(leaderlessEffects?.changed.map((change) => change.id)).size;
  const hasWon = facts.some(({ fact }) => fact.kind === "becameLeader");
  const marks: DiagramMark[] = logMarks.map((mark) =>
    hasWon && mark.tone === "logged" ? { ...mark, note: "no-op" } : mark,
  );
  if (storedCount > 0)
    marks.push({ address: actor, text: plural(storedCount, "item"), tone: "plain", note: "changed" });
  for (const { text, tone, note } of endings.slice(0, 1).map(({ outcome }) => OUTCOME_MARKS[outcome]))
    marks.push({ address: actor, text, tone, note });
  const isTimeout = trigger.kind === "timer" && trigger.timer === "election";
  const notes = [...(isTimeout ? ["timed out"] : []), ...facts.flatMap((fact) => noteFact(fact) ?? [])];
  const rejection = sent.find(({ content }) => content.kind === "appendReply" && !content.success);
  if (rejection !== undefined && received !== undefined)
    notes.push(REJECTIONS[rejection.term === received.term ? "logMismatch" : "oldTerm"].note);
  const needsTrigger = trigger.kind !== "message" && (isTimeout || facts.length + sent.length === 0);
  if (needsTrigger) sentences.unshift(`${describeTrigger(event, undefined, context)}.`);
  if (logMarks.length > 0) sentences.push(describeLog(event));
  return { id, at, actor, status, marks, note: notes.join(", "), sentences, requests: [...requests, ...endings] };
}

function describeLog({ actor, replicaState }: ChronicleEvent): string {
  if (actor === undefined || replicaState === undefined) return "";
  const { lastLogVersion, commitIndex } = replicaState;
  return `${displayName(actor)}'s log ends at entry ${lastLogVersion.logIndex}, and its commit index is ${commitIndex}.`;
}

/** `hasArrived` is false if the event of the arrival is still to come. */
function toSelectedMessage(message: ChronicleMessage, hasArrived: boolean, now: Micros): SelectedMessage {
  const { id, from, to, term, sentAt, sentIn, arrivesAt, arrivedIn, lost } = message;
  const isLost = lost !== undefined && lost.at <= now;
  return {
    ...{ id, from, to, term, label: labelMessage(message), isMinor: false },
    start: { at: sentAt, event: sentIn },
    end: { at: isLost ? lost.at : arrivesAt, event: hasArrived ? arrivedIn : undefined },
    fate: isLost ? "lost" : hasArrived ? "arrived" : "inFlight",
  };
}

/** A periodic message is faint, unless it announces a decision or has an effect. */
function describePeriodic(
  { shape }: ChronicleMessage,
  sender?: TracedEvent,
  receiver?: TracedEvent,
): Partial<SelectedMessage> {
  const decision = sender?.facts.map(labelDecision).findLast(Boolean);
  if (decision !== undefined) return { label: decision };
  if (receiver !== undefined && (receiver.logMarks.length > 0 || receiver.status !== undefined)) return {};
  return shape === "accepted" || shape === "pingReply" ? { isMinor: true, label: "" } : { isMinor: true };
}

type Row = { readonly event: TracedEvent; readonly routine?: string };

/** Heartbeats get a band only where no drawn message is in flight, so that they do not interrupt a story. */
function listRows(
  events: readonly TracedEvent[],
  shown: EventsAndMessages,
  sentByEvent: ReadonlyMap<EventId | undefined, readonly ChronicleMessage[]>,
  now: Micros,
): readonly Row[] {
  const rows: Row[] = [];
  let [folded, busyUntil]: [ChronicleMessage[], number] = [[], 0];
  for (const [index, event] of events.entries()) {
    const next = events[index + 1];
    for (const message of sentByEvent.get(event.id) ?? []) {
      if (shown.messages.has(message.id)) busyUntil = Math.max(busyUntil, message.lost?.at ?? message.arrivesAt);
      else folded.push(message);
    }
    if (shown.events.has(event.id)) rows.push({ event });
    else if (next === undefined || (shown.events.has(next.id) && (event.at > busyUntil || next.id < 0))) {
      const routine = describeRoutine(folded, now);
      if (routine !== "") rows.push({ event, routine });
      folded = [];
    }
  }
  return rows;
}

export function selectChronicleSteps(
  part: ChroniclePart,
  { now, limit, showsRoutine, pinned, context }: ChronicleOptions,
): DiagramSource {
  const events = traceEvents(part);
  const eventById = new Map<EventId | undefined, TracedEvent>(events.map((event) => [event.id, event]));
  const messages = part.messages.filter(({ sentIn, sentAt }) => eventById.has(sentIn) || sentAt < part.from);
  const sentByEvent = group(messages, ({ sentIn }) => sentIn);
  const receivedByEvent = new Map(messages.map((message) => [message.arrivedIn, message]));
  const periodic = findPeriodicMessages({ events, messages });
  const changed = new Set(events.filter(({ logMarks }) => logMarks.length > 0).map(({ id }) => id));
  const shown = selectNotable({ events, messages }, showsRoutine ? new Set() : periodic, changed, pinned);
  const allRows = listRows(events, shown, sentByEvent, now);
  const rows = allRows.slice(-limit);
  const earlier =
    rows.length < allRows.length ? events.slice(0, events.indexOf(assertDefined(rows[0], "a row").event)) : [];
  const from = earlier.at(-1)?.at ?? part.from;
  // A message that only passes through the diagram has no arrow.
  const rowIds = new Set<EventId | undefined>(rows.map(({ event }) => event.id));
  const drawn = messages
    .filter(({ id, sentIn, arrivedIn }) => shown.messages.has(id) && (rowIds.has(sentIn) || rowIds.has(arrivedIn)))
    .map((message) => {
      const [sender, receiver] = [eventById.get(message.sentIn), eventById.get(message.arrivedIn)];
      const selected = toSelectedMessage(message, receiver !== undefined, now);
      return periodic.has(message.id) ? { ...selected, ...describePeriodic(message, sender, receiver) } : selected;
    });
  const isCrowded = drawn.filter(({ fate }) => fate === "inFlight").length > MAX_PROMINENT_FLIGHTS;
  const initialMarks = part.initialStates.flatMap(({ replicaId, replicaState }) => {
    const state =
      earlier.findLast((event) => event.actor === replicaId && event.replicaState)?.replicaState ?? replicaState;
    return state === undefined ? [] : markLog(replicaId, state);
  });
  return {
    initial: { at: from, status: earlier.at(-1)?.statusAfter ?? part.initialStatus, marks: initialMarks },
    steps: rows.map(({ event, routine: text }): SelectedStep => {
      const { id, at, statusAfter: status } = event;
      if (text === undefined) return describeStep(event, receivedByEvent.get(id), sentByEvent.get(id) ?? [], context);
      const sentences = [`Routine messages: ${text}.`];
      return { id, at, actor: undefined, status, marks: [], band: { text, isRoutine: true }, sentences };
    }),
    messages: drawn.map((message) =>
      isCrowded && message.fate === "inFlight" ? { ...message, isMinor: true } : message,
    ),
    now,
  };
}
