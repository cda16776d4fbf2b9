/** Selects the messages of one write, election or controller decision for a lesson's sequence diagram. */
import { type Address, isClient } from "../../../base/ids.ts";
import { type Micros, micros, timeBetween } from "../../../base/units.ts";
import type { Chronicle, ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import type { MessageShape } from "../../../model/protocol/network/messages.ts";
import { labelDecision } from "../controller/decisionLabels.ts";

/** A message in the diagram. Its times count from the diagram's beginning. */
export interface SequenceArrow extends Pick<ChronicleMessage, "id" | "from" | "to" | "shape" | "term"> {
  readonly sentAfter: Micros;
  readonly arrivesAfter: Micros;
  /** Whether the message is on the critical path to the outcome. */
  readonly isDecisive: boolean;
  /** What a message to or from the controller says. */
  readonly label?: string | undefined;
}

export interface MessageSequence {
  readonly arrows: readonly SequenceArrow[];
  /** The virtual time that the diagram covers. */
  readonly length: Micros;
  /** Time until the client received the acknowledgement. Undefined for an election or an unacknowledged write. */
  readonly clientWait: Micros | undefined;
  /** A concurrent search: its client, and the times of its request and response. */
  readonly search?:
    | { readonly client: Address; readonly askedAfter: Micros; readonly answeredAfter: Micros }
    | undefined;
}

const WRITE_MESSAGES: ReadonlySet<MessageShape> = new Set([
  "write",
  "redirect",
  "entries",
  "accepted",
  "copy",
  "copied",
  "acknowledgement",
]);
const ELECTION_MESSAGES: ReadonlySet<MessageShape> = new Set(["voteRequest", "voteGranted", "voteRefused"]);

/** Maximum number of events to scan for the messages. */
export const MAX_SEQUENCE_EVENTS = 5_000;

/** Limits the diagram to this multiple of the write's latency, so that the critical path stays readable. */
const MAX_LENGTH_FACTOR = 2;

/** Returns a function that gives the message whose arrival caused another to be sent. */
function createCauseLookup({ events, messages }: Pick<Chronicle, "events" | "messages">) {
  const [eventOf, messageOf] = [
    new Map(events.map((event) => [event.id, event])),
    new Map(messages.map((message) => [message.id, message])),
  ];
  return ({ sentIn }: ChronicleMessage): ChronicleMessage | undefined => {
    let event = sentIn === undefined ? undefined : eventOf.get(sentIn);
    while (event?.continuesEvent !== undefined) event = eventOf.get(event.continuesEvent);
    return event?.trigger.kind === "message" ? messageOf.get(event.trigger.messageId) : undefined;
  };
}

function toSequence(
  shownMessages: readonly ChronicleMessage[],
  decisive: readonly ChronicleMessage[],
  acknowledgedAt?: Micros,
): MessageSequence {
  const begin = micros(Math.min(...shownMessages.map(({ sentAt }) => sentAt)));
  const arrows = shownMessages.map((message) => {
    const { id, from, to, shape, term, sentAt, arrivesAt } = message;
    const [sentAfter, arrivesAfter] = [timeBetween(begin, sentAt), timeBetween(begin, arrivesAt)];
    return {
      id,
      from,
      to,
      shape,
      term,
      sentAfter,
      arrivesAfter,
      isDecisive: decisive.includes(message),
    };
  });
  const clientWait = acknowledgedAt === undefined ? undefined : timeBetween(begin, acknowledgedAt);
  const last = Math.max(...arrows.map(({ arrivesAfter }) => arrivesAfter));
  return { arrows, clientWait, length: micros(Math.min(last, MAX_LENGTH_FACTOR * (clientWait ?? last))) };
}

/** The messages that prompted and announced the first appointment or, failing that, the first in-sync change. */
function extractDecision(
  events: Chronicle["events"],
  delivered: readonly ChronicleMessage[],
): MessageSequence | undefined {
  const facts = events.flatMap((event) => event.facts.map((reported) => ({ id: event.id, reported })));
  const decision =
    facts.find(({ reported }) => reported.fact.kind === "leaderAppointed") ??
    facts.find(({ reported }) => reported.fact.kind === "inSyncChanged");
  if (decision === undefined) return undefined;
  const shownMessages = delivered.filter(
    ({ sentIn, arrivedIn }) => sentIn === decision.id || arrivedIn === decision.id,
  );
  if (shownMessages.length === 0) return undefined;
  const labels: Partial<Record<MessageShape, string | undefined>> = {
    ping: "ping",
    connectionClosed: "closed",
    pingReply: labelDecision(decision.reported),
  };
  const sequence = toSequence(shownMessages, shownMessages);
  return { ...sequence, arrows: sequence.arrows.map((arrow) => ({ ...arrow, label: labels[arrow.shape] })) };
}

/**
 * Extracts the election or the controller's decision from part of a run or, failing that, its first write. With
 * `endAt`, the diagram also includes the first search and ends at that time, so that several diagrams share a scale.
 */
export function extractMessageSequence(
  chronicle: Pick<Chronicle, "events" | "messages">,
  endAt?: Micros,
): MessageSequence | undefined {
  const causeOf = createCauseLookup(chronicle);
  const chainTo = (message: ChronicleMessage | undefined): readonly ChronicleMessage[] =>
    message === undefined ? [] : [...chainTo(causeOf(message)), message];
  const delivered = chronicle.messages.filter(({ lost }) => lost === undefined);
  const votes = delivered.filter(({ shape }) => ELECTION_MESSAGES.has(shape));
  if (votes.length > 0) return toSequence(votes, votes);
  const decision = endAt === undefined ? extractDecision(chronicle.events, delivered) : undefined;
  if (decision !== undefined) return decision;
  const write = delivered.find(({ shape }) => shape === "write");
  if (write === undefined) return undefined;
  const shownMessages = delivered.filter((message) => {
    const chain = chainTo(message);
    return chain[0] === write && chain.every(({ shape }) => WRITE_MESSAGES.has(shape));
  });
  const acknowledgement = shownMessages.find(({ shape }) => shape === "acknowledgement");
  if (endAt === undefined) return toSequence(shownMessages, chainTo(acknowledgement), acknowledgement?.arrivesAt);
  const searchRequest = delivered.find(
    ({ shape, from, sentAt }) => shape === "search" && isClient(from) && sentAt >= write.sentAt,
  );
  const answer = delivered.find((message) => isClient(message.to) && chainTo(message)[0] === searchRequest);
  const sequence = toSequence(
    [...shownMessages, ...chainTo(answer)],
    [...chainTo(acknowledgement), ...chainTo(answer)],
    acknowledgement?.arrivesAt,
  );
  const sinceWrite = (at: Micros) => timeBetween(write.sentAt, at);
  const search = searchRequest &&
    answer && {
      client: searchRequest.from,
      askedAfter: sinceWrite(searchRequest.sentAt),
      answeredAfter: sinceWrite(answer.arrivesAt),
    };
  return { ...sequence, length: sinceWrite(endAt), search };
}

/** Lists each participant once: clients first, then replicas by id, then the controller. */
export function sequenceParticipants({ arrows }: MessageSequence): readonly Address[] {
  const members = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  return [...members].sort((a, b) => Number(isClient(b)) - Number(isClient(a)) || a - b);
}
