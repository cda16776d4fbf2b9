/** Describes each step (claim) of a "Why?" explanation. `causalExplanation.ts` joins the steps into a paragraph. */

import { plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { CONTROLLER } from "../../../base/ids.ts";
import type { ChronicleMessage, Claim, LossReason } from "../../../model/protocol/events/chronicle.ts";
import type { MessageShape } from "../../../model/protocol/network/messages.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatAddress, formatNames } from "../../store/format.ts";
import { describeControllerStatement } from "../controller/controllerClaimText.ts";
import { formatItem } from "../itemNames.ts";
import { describeLeaderlessClaim, isLeaderlessClaim } from "../leaderless/leaderlessClaimText.ts";
import { describeEvent, describeWriteVersion, type NarrationContext } from "./eventText.ts";

export const SHAPE_NAMES: Readonly<Record<MessageShape, string>> = {
  voteRequest: "vote request",
  voteGranted: "vote",
  voteRefused: "vote rejection",
  handover: "leadership transfer",
  heartbeat: "heartbeat",
  entries: "append",
  accepted: "acceptance",
  refused: "rejection",
  snapshot: "snapshot",
  write: "write",
  read: "read",
  search: "search",
  acknowledgement: "acknowledgement",
  answer: "answer",
  redirect: "redirect",
  leaderQuestion: "leader lookup",
  probe: "probe",
  probeReply: "probe reply",
  ping: "ping",
  pingReply: "ping reply",
  connectionClosed: "disconnect notice",
  copy: "replicated write",
  copied: "write confirmation",
  repair: "repair",
  letter: "hint",
  comparison: "anti-entropy message",
};

const LOSS_TEXT: Readonly<Record<LossReason, string>> = {
  cut: "the link is down",
  chance: "the network loses messages",
  down: "the replica is down",
  dropped: "it was dropped",
  restored: "a backup was restored",
  full: "the network is saturated",
};

/** A message in words: "append 41 to 43 of term 2 from r1 to r3". */
export function describeTracedMessage({ shape, from, to, term, content }: ChronicleMessage): string {
  const entriesText = content.kind === "appendEntries" ? describeEntries(content.entries) : "";
  const termSuffix = term === undefined ? "" : ` of term ${term}`;
  return `${SHAPE_NAMES[shape]}${entriesText}${termSuffix} from ${formatAddress(from)} to ${formatAddress(to)}`;
}

function describeEntries(entries: readonly (readonly [number, number])[]): string {
  const [first, last] = [entries[0], entries.at(-1)];
  if (first === undefined || last === undefined) return "";
  return first === last ? ` of entry ${first[1]}` : ` of entries ${first[1]} to ${last[1]}`;
}

/** Lost messages in words: "5 messages from r1 to r2 were lost: the link is down". */
export function describeLostMessages(claim: Extract<Claim, { kind: "lost" }>, omitsReason = false): string {
  const { from, to, shape, reason, count } = claim;
  const noun = count === 1 ? `the ${SHAPE_NAMES[shape]}` : plural(count, "message");
  const cause = reason === "down" && to === CONTROLLER ? "the sender or the controller is down" : LOSS_TEXT[reason];
  const causeText = reason === "dropped" && count > 1 ? "they were dropped" : cause;
  const text = `${noun} from ${formatAddress(from)} to ${formatAddress(to)} ${count === 1 ? "was" : "were"} lost`;
  return omitsReason ? text : `${text}: ${causeText}`;
}

function describeCopiesLost({ from, to }: Extract<Claim, { kind: "copiesLost" }>): string {
  const [noun, wasOrWere] = to.length === 1 ? ["replicated write", "was"] : ["replicated writes", "were"];
  return `the ${noun} from ${formatAddress(from)} to ${formatNames(to)} ${wasOrWere} lost`;
}

/** `isClause` leaves out the details that would interrupt a longer sentence. */
export function describeUnapplied(
  { actor, version, id, state }: Extract<Claim, { kind: "unapplied" }>,
  nameItem: (id: string) => string,
  isClause = false,
): string {
  const entry = describeWriteVersion(version);
  const write = id === "" ? entry : `the write of ${nameItem(id)}`;
  switch (state) {
    case "down":
      return `${displayName(actor)} does not have ${write}${isClause ? "" : ": it is down"}`;
    case "absent":
      if (isClause) return `${displayName(actor)} does not have ${write} in its log`;
      return `${displayName(actor)} does not have ${write}: ${id === "" ? "it" : entry} is not in its log`;
    case "unsearchable":
      return `${displayName(actor)} has applied ${write}, but its searches see that write only after the next refresh`;
    case "delayed":
      return `${displayName(actor)} has ${write} in its log, but has not applied it`;
    case "uncommitted":
      return `${displayName(actor)} has ${write} in its log${isClause || id === "" ? "" : ` as ${entry}`}, but does not know that it is committed`;
  }
}

function describeSilence({ actor, duration, leader }: Extract<Claim, { kind: "silence" }>): string {
  const sourceText = leader === undefined ? "from no leader" : `nothing from ${displayName(leader)}`;
  return `${formatAddress(actor)} heard ${sourceText} for ${formatDuration(duration)}`;
}

function describeFailedElections({ actor, from, to }: Extract<Claim, { kind: "failedElections" }>): string {
  return from === to
    ? `${displayName(actor)} did not win the election in term ${to}`
    : `${displayName(actor)} won none of its elections from term ${from} to term ${to}`;
}

export function describeCommitted(claim: Extract<Claim, { kind: "committed" }>, isClause = false): string {
  const { actor, index, storedOn } = claim;
  if (storedOn.length === 0) return `${displayName(actor)} learned that everything up to entry ${index} is committed`;
  const subject = isClause ? displayName(actor) : "it";
  const holdersText = storedOn.length === 1 ? `${subject} needed no other replica` : `${formatNames(storedOn)} had it`;
  return isClause ? holdersText : `${displayName(actor)} committed up to entry ${index}: ${holdersText}`;
}

function describeClientRequest(
  { client, operation, id }: Extract<Claim, { kind: "asked" }>,
  context: NarrationContext,
): string {
  const verb = { put: "asked to write", delete: "asked to delete", get: "read", search: "searched" }[operation];
  return `${displayName(client)} ${verb}${id === "" ? "" : ` ${formatItem(id, context)}`}`;
}

/** One step of an explanation as a sentence without a full stop. */
export function describeClaim(claim: Claim, context: NarrationContext): string {
  if (isLeaderlessClaim(claim)) return describeLeaderlessClaim(claim, context);
  switch (claim.kind) {
    case "fact":
      return describeEvent(claim.fact, context);
    case "controller":
      return describeControllerStatement(claim.statement);
    case "arrived":
      return `${formatAddress(claim.message.to)} received the ${describeTracedMessage(claim.message)}`;
    case "sent":
      return `${formatAddress(claim.message.from)} sent the ${describeTracedMessage(claim.message)}`;
    case "lost":
      return describeLostMessages(claim);
    case "copiesLost":
      return describeCopiesLost(claim);
    case "silence":
      return describeSilence(claim);
    case "failedElections":
      return describeFailedElections(claim);
    case "beats":
      return `${displayName(claim.actor)} sends heartbeats as the leader in term ${claim.term}`;
    case "stored":
      return `${displayName(claim.actor)} stored ${describeWriteVersion(claim.version)}`;
    case "committed":
      return describeCommitted(claim);
    case "asked":
      return describeClientRequest(claim, context);
    case "unapplied":
      return describeUnapplied(claim, (id) => formatItem(id, context));
    case "underWay":
      return `the ${describeTracedMessage(claim.message)} was still in flight`;
    case "neverSent":
      return `${displayName(claim.from)} had not sent ${describeWriteVersion(claim.version)} to ${displayName(claim.to)}`;
    case "refusesWrites":
      return `${displayName(claim.actor)} rejects replicated writes`;
    case "began":
      return "the run had just started and had no leader";
    case "earlier":
      return "of an event too far back to trace";
  }
}

/** The sentence for use inside another one, with its first word in lower case, unless that is a name. */
export function toMidSentence(sentence: string): string {
  return /^(You|The|No|Nothing|Random|Guarantee|Allowed)\b/.test(sentence)
    ? `${sentence.charAt(0).toLowerCase()}${sentence.slice(1)}`
    : sentence;
}
