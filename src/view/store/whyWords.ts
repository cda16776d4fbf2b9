/** Steps of explanations, each as a sentence without a full stop. `whyParagraph.ts` combines them into a paragraph. */
import { nameOf } from "../../base/ids.ts";
import type { ChronicleMessage, Claim, LossReason } from "../../model/protocol/chronicle.ts";
import type { MessageShape } from "../../model/protocol/messages.ts";
import { duration, names, plural } from "./format.ts";
import { itemWords } from "./itemWords.ts";
import { isPeerClaim, peerClaimWords } from "./peerWhyWords.ts";
import { sentenceOf, versionWordsIn, type WordContext } from "./words.ts";

const SHAPE_NAMES: Readonly<Record<MessageShape, string>> = {
  voteRequest: "request for a vote",
  voteGranted: "vote",
  voteRefused: "refusal of a vote",
  handover: "handover of leadership",
  heartbeat: "heartbeat",
  entries: "append",
  accepted: "acceptance",
  refused: "refusal",
  snapshot: "snapshot",
  write: "write",
  read: "read",
  search: "search",
  acknowledgement: "acknowledgement",
  answer: "answer",
  redirect: "redirect",
  leaderQuestion: "question who leads",
  probe: "probe",
  probeReply: "answer to a probe",
  copy: "copy of a write",
  copied: "confirmation of a copy",
  repair: "repair",
  letter: "write that was kept",
  comparison: "comparison",
};

const LOSS_WORDS: Readonly<Record<LossReason, string>> = {
  cut: "the link is cut",
  chance: "the network loses messages",
  down: "the replica is down",
  dropped: "it was dropped",
  full: "the network is full",
};

/** A message in words: "append 41 to 43 of term 2 from r1 to r3". */
export function messageWords({ shape, from, to, term, content }: ChronicleMessage): string {
  const carried = content.kind === "appendEntries" ? entriesWords(content.entries) : "";
  const ofTerm = term === undefined ? "" : ` of term ${term}`;
  return `${SHAPE_NAMES[shape]}${carried}${ofTerm} from ${nameOf(from)} to ${nameOf(to)}`;
}

function entriesWords(entries: readonly (readonly [number, number])[]): string {
  const [first, last] = [entries[0], entries.at(-1)];
  if (first === undefined || last === undefined) return "";
  return first === last ? ` of entry ${first[1]}` : ` of entries ${first[1]} to ${last[1]}`;
}

/** Lost messages in words: "5 messages from r1 to r2 were lost: the link is cut". */
export function lostWords(lost: Extract<Claim, { kind: "lost" }>, withoutReason = false): string {
  const { from, to, shape, reason, count } = lost;
  const what = count === 1 ? `the ${SHAPE_NAMES[shape]}` : plural(count, "message");
  const why = reason === "dropped" && count > 1 ? "they were dropped" : LOSS_WORDS[reason];
  const words = `${what} from ${nameOf(from)} to ${nameOf(to)} ${count === 1 ? "was" : "were"} lost`;
  return withoutReason ? words : `${words}: ${why}`;
}

function copiesLostWords({ from, to }: Extract<Claim, { kind: "copiesLost" }>): string {
  const [copies, were] = to.length === 1 ? ["copy", "was"] : ["copies", "were"];
  return `the ${copies} from ${nameOf(from)} to ${names(to)} ${were} lost`;
}

function unappliedWords(
  { who, version, id, how }: Extract<Claim, { kind: "unapplied" }>,
  context: WordContext,
): string {
  const entry = versionWordsIn(version);
  const write = id === "" ? entry : `the write of ${itemWords(id, context)}`;
  switch (how) {
    case "down":
      return `${nameOf(who)} does not have ${write}: it is down`;
    case "absent":
      return `${nameOf(who)} does not have ${write}: ${id === "" ? "it" : entry} is not in its log`;
    case "uncommitted":
      return `${nameOf(who)} has ${write} in its log${id === "" ? "" : ` as ${entry}`}, and has not heard that it is committed`;
  }
}

function silenceWords({ who, lasted, leader }: Extract<Claim, { kind: "silence" }>): string {
  const whom = leader === undefined ? "no leader" : `nothing from ${nameOf(leader)}`;
  return `${nameOf(who)} heard ${whom} for ${duration(lasted)}`;
}

function failedElectionsWords({ who, from, to }: Extract<Claim, { kind: "failedElections" }>): string {
  return from === to
    ? `${nameOf(who)} did not win the election of term ${to}`
    : `${nameOf(who)} won none of its elections from term ${from} to term ${to}`;
}

function committedWords({ who, index, copies }: Extract<Claim, { kind: "committed" }>): string {
  if (copies.length === 0) return `${nameOf(who)} heard that everything up to entry ${index} is committed`;
  const held = copies.length === 1 ? "its own copy was enough" : `${names(copies)} had it`;
  return `${nameOf(who)} committed up to entry ${index}: ${held}`;
}

function askedWords({ client, what, id }: Extract<Claim, { kind: "asked" }>, context: WordContext): string {
  const verb = { put: "asked to write", delete: "asked to delete", get: "read", search: "searched" }[what];
  return `${nameOf(client)} ${verb}${id === "" ? "" : ` ${itemWords(id, context)}`}`;
}

/** One step of an explanation as a sentence without a full stop. */
export function claimWords(claim: Claim, context: WordContext): string {
  if (isPeerClaim(claim)) return peerClaimWords(claim, context);
  switch (claim.kind) {
    case "fact":
      return sentenceOf(claim.fact, context);
    case "arrived":
      return `${nameOf(claim.message.to)} received the ${messageWords(claim.message)}`;
    case "sent":
      return `${nameOf(claim.message.from)} sent the ${messageWords(claim.message)}`;
    case "lost":
      return lostWords(claim);
    case "copiesLost":
      return copiesLostWords(claim);
    case "silence":
      return silenceWords(claim);
    case "failedElections":
      return failedElectionsWords(claim);
    case "beats":
      return `${nameOf(claim.who)} leads term ${claim.term}, and says so at every heartbeat`;
    case "stored":
      return `${nameOf(claim.who)} stored ${versionWordsIn(claim.version)}`;
    case "committed":
      return committedWords(claim);
    case "asked":
      return askedWords(claim, context);
    case "unapplied":
      return unappliedWords(claim, context);
    case "underWay":
      return `the ${messageWords(claim.message)} was still under way`;
    case "neverSent":
      return `${nameOf(claim.from)} had not sent ${versionWordsIn(claim.version)} to ${nameOf(claim.to)}`;
    case "refusesWrites":
      return `${nameOf(claim.who)} refuses replicated writes`;
    case "began":
      return "the run had just begun, and nobody led";
    case "earlier":
      return "of something further back than was looked";
  }
}

/** The sentence for use inside another one, with its first word in lower case, unless that is a name. */
export function inside(sentence: string): string {
  return /^(You|The|No|Nothing|Game|Not)\b/.test(sentence)
    ? `${sentence.charAt(0).toLowerCase()}${sentence.slice(1)}`
    : sentence;
}
