/** The messages of one write, or of one election, as a diagram over time that a lesson shows. */
import { type Address, isClient } from "../../base/ids.ts";
import { between, type Micros, micros } from "../../base/units.ts";
import type { Chronicle, ChronicleMessage } from "../../model/protocol/chronicle.ts";
import type { MessageShape } from "../../model/protocol/messages.ts";

/** A message in the diagram. Its times count from the diagram's beginning. */
export interface WayArrow extends Pick<ChronicleMessage, "id" | "from" | "to" | "shape" | "term"> {
  readonly sent: Micros;
  readonly arrives: Micros;
  /** True for a message without which the outcome would not have come when it did. */
  readonly isDecisive: boolean;
}

export interface MessageWay {
  readonly arrows: readonly WayArrow[];
  /** The virtual time that the diagram covers. */
  readonly length: Micros;
  /** The time until the client heard "saved"; undefined for an election, and for a write that was not saved. */
  readonly waited: Micros | undefined;
  /** The client of a search beside the write, and the times at which it asked and got its answer. */
  readonly search?: { readonly client: Address; readonly asked: Micros; readonly answered: Micros } | undefined;
}

const OF_A_WRITE: ReadonlySet<MessageShape> = new Set([
  "write",
  "redirect",
  "entries",
  "accepted",
  "copy",
  "copied",
  "acknowledgement",
]);
const OF_AN_ELECTION: ReadonlySet<MessageShape> = new Set(["voteRequest", "voteGranted", "voteRefused"]);

/** Limit of the events that are searched for the messages. */
export const MOST_WAY_EVENTS = 5_000;

/** The longest diagram, as a multiple of the time that the client waited: its way has to stay readable. */
const MOST_BEYOND = 2;

/** Returns a function that gives the message whose arrival caused another to be sent. */
function causesIn({ events, messages }: Pick<Chronicle, "events" | "messages">) {
  const [eventOf, messageOf] = [
    new Map(events.map((one) => [one.id, one])),
    new Map(messages.map((one) => [one.id, one])),
  ];
  return ({ sentIn }: ChronicleMessage): ChronicleMessage | undefined => {
    let event = sentIn === undefined ? undefined : eventOf.get(sentIn);
    while (event?.continues !== undefined) event = eventOf.get(event.continues);
    return event?.trigger.kind === "message" ? messageOf.get(event.trigger.flight) : undefined;
  };
}

function wayOf(shown: readonly ChronicleMessage[], decisive: readonly ChronicleMessage[], saved?: Micros): MessageWay {
  const begin = micros(Math.min(...shown.map(({ sentAt }) => sentAt)));
  const arrows = shown.map((message) => {
    const { id, from, to, shape, term, sentAt, arrivesAt } = message;
    const [sent, arrives] = [between(begin, sentAt), between(begin, arrivesAt)];
    return { id, from, to, shape, term, sent, arrives, isDecisive: decisive.includes(message) };
  });
  const waited = saved === undefined ? undefined : between(begin, saved);
  const last = Math.max(...arrows.map(({ arrives }) => arrives));
  return { arrows, waited, length: micros(Math.min(last, MOST_BEYOND * (waited ?? last))) };
}

/**
 * The votes in a part of a run, or else the way of its first write; undefined if it has neither. With `until`, the diagram
 * has the first search too and ends at that instant, so that those of several runs have one scale.
 */
export function messageWay(chronicle: Pick<Chronicle, "events" | "messages">, until?: Micros): MessageWay | undefined {
  const causeOf = causesIn(chronicle);
  const chainTo = (message: ChronicleMessage | undefined): readonly ChronicleMessage[] =>
    message === undefined ? [] : [...chainTo(causeOf(message)), message];
  const arriving = chronicle.messages.filter(({ lost }) => lost === undefined);
  const votes = arriving.filter(({ shape }) => OF_AN_ELECTION.has(shape));
  if (votes.length > 0) return wayOf(votes, votes);
  const write = arriving.find(({ shape }) => shape === "write");
  if (write === undefined) return undefined;
  const shown = arriving.filter((message) => {
    const chain = chainTo(message);
    return chain[0] === write && chain.every(({ shape }) => OF_A_WRITE.has(shape));
  });
  const saved = shown.find(({ shape }) => shape === "acknowledgement");
  if (until === undefined) return wayOf(shown, chainTo(saved), saved?.arrivesAt);
  const asked = arriving.find(
    ({ shape, from, sentAt }) => shape === "search" && isClient(from) && sentAt >= write.sentAt,
  );
  const answer = arriving.find((message) => isClient(message.to) && chainTo(message)[0] === asked);
  const way = wayOf([...shown, ...chainTo(answer)], [...chainTo(saved), ...chainTo(answer)], saved?.arrivesAt);
  const since = (at: Micros) => between(write.sentAt, at);
  const search = asked &&
    answer && { client: asked.from, asked: since(asked.sentAt), answered: since(answer.arrivesAt) };
  return { ...way, length: since(until), search };
}

/** The servers and shops that take part, each once: shops first, then the servers by their numbers. */
export function membersOfWay({ arrows }: MessageWay): readonly Address[] {
  const members = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  return [...members].sort((one, other) => Number(isClient(other)) - Number(isClient(one)) || one - other);
}
