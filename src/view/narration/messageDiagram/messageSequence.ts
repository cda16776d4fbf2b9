/** Selects the messages of one write, election or controller decision for a lesson's diagram. */
import { isClient } from "../../../base/ids.ts";
import { type Micros, timeBetween } from "../../../base/units.ts";
import type { ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import type { MessageShape } from "../../../model/protocol/network/messages.ts";
import { labelDecision, labelMessage } from "./messageLabels.ts";
import { createCauseLookup, type RunPart } from "./routineFolding.ts";

type Messages = readonly ChronicleMessage[];

export interface MessageSequence {
  readonly messages: Messages;
  /** The messages on the critical path, from a write to its acknowledgement. Empty without an acknowledgement. */
  readonly writePath: Messages;
  /** The same for a concurrent search. */
  readonly searchPath: Messages;
  /** The words on the messages of an election or a decision, by id. */
  readonly labels?: ReadonlyMap<number, string>;
  /** The end of the diagram, if several diagrams share a scale. */
  readonly endAt?: Micros | undefined;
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

/** How long a client waited for the end of a critical path. Undefined for an empty path. */
export function measurePath(path: Messages): Micros | undefined {
  const [first, last] = [path[0], path.at(-1)];
  return first && last && timeBetween(first.sentAt, last.arrivesAt);
}

function withLabels(messages: Messages, decision?: string): MessageSequence {
  const label = (message: ChronicleMessage): string =>
    (message.shape === "pingReply" ? decision : undefined) ?? labelMessage(message);
  const labels = new Map(messages.map((message) => [message.id, label(message)]));
  return { messages, writePath: [], searchPath: [], labels };
}

/** The messages that prompted and announced the first appointment or, failing that, the first in-sync change. */
function extractDecision(events: RunPart["events"], delivered: Messages): MessageSequence | undefined {
  const facts = events.flatMap((event) => event.facts.map((reported) => ({ id: event.id, reported })));
  const decision =
    facts.find(({ reported }) => reported.fact.kind === "leaderAppointed") ??
    facts.find(({ reported }) => reported.fact.kind === "inSyncChanged");
  if (decision === undefined) return undefined;
  const messages = delivered.filter(({ sentIn, arrivedIn }) => sentIn === decision.id || arrivedIn === decision.id);
  return messages.length === 0 ? undefined : withLabels(messages, labelDecision(decision.reported));
}

/**
 * Extracts the election or the controller's decision from part of a run or, failing that, its first write. With
 * `endAt`, the diagram also includes the first search and ends at that time, so that several diagrams share a scale.
 */
export function extractMessageSequence(chronicle: RunPart, endAt?: Micros): MessageSequence | undefined {
  const causeOf = createCauseLookup(chronicle);
  const chainTo = (message: ChronicleMessage | undefined): Messages =>
    message === undefined ? [] : [...chainTo(causeOf(message)), message];
  const delivered = chronicle.messages.filter(({ lost }) => lost === undefined);
  const votes = delivered.filter(({ shape }) => ELECTION_MESSAGES.has(shape));
  if (votes.length > 0) return withLabels(votes);
  const decision = endAt === undefined ? extractDecision(chronicle.events, delivered) : undefined;
  if (decision !== undefined) return decision;
  const write = delivered.find(({ shape }) => shape === "write");
  if (write === undefined) return undefined;
  const messages = delivered.filter((message) => {
    const chain = chainTo(message);
    return chain[0] === write && chain.every(({ shape }) => WRITE_MESSAGES.has(shape));
  });
  const writePath = chainTo(messages.find(({ shape }) => shape === "acknowledgement"));
  const search = delivered.find(
    ({ shape, from, sentAt }) => shape === "search" && isClient(from) && sentAt >= write.sentAt,
  );
  const answer = delivered.find((message) => isClient(message.to) && chainTo(message)[0] === search);
  const searchPath = endAt === undefined ? [] : chainTo(answer);
  return { messages: [...messages, ...searchPath], writePath, searchPath, endAt };
}
