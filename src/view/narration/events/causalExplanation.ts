/**
 * Turns a tree of causes into a paragraph that answers "Why?". Each cause is mentioned once, and referred to briefly
 * before it is explained: "because r2 and r5 voted for it; they voted because …".
 */

import { capitalize } from "../../../base/formatText.ts";
import type { ReplicaId, Term } from "../../../base/ids.ts";
import type { Claim, Explanation, Reason } from "../../../model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { shownName } from "../../names/shownNames.ts";
import { formatAddress, formatDuration, formatList, formatNames } from "../../store/format.ts";
import { referBackToStatement } from "../controller/controllerClaimText.ts";
import { formatItem, formatItemName, getWrittenName } from "../itemNames.ts";
import { formatChronologicalExplanation, isChronologicalExplanation } from "./chronologicalExplanation.ts";
import { describeClaim, describeLostMessages, toMidSentence } from "./claimText.ts";
import { describeInSyncChange, describeWriteVersion, type NarrationContext } from "./eventText.ts";

const MAX_FOLLOW_UP_CLAUSES = 6;

/** Reasons in one common clause, such as several votes for the same candidate. */
type SharedReasons = readonly [Reason, ...Reason[]];

/** Gives the name and id of an item when it is first mentioned, and only the name later. */
function createItemNamer(context: NarrationContext): (id: string, written?: string) => string {
  const known = new Set<string>();
  return (id, written) => {
    if (known.has(id)) return formatItemName(id, context, written);
    known.add(id);
    return formatItem(id, context, written);
  };
}

type Names = ReturnType<typeof createItemNamer>;

interface ClauseContext {
  readonly context: NarrationContext;
  readonly names: Names;
  /** The reason that this clause explains; undefined for the explained event itself. */
  readonly parent?: Reason | undefined;
  /** True when a later clause will explain this one. */
  readonly goesOn: boolean;
}

function isFact({ claim }: Reason, kind: ClusterEvent["fact"]["kind"]): boolean {
  return claim.kind === "fact" && claim.fact.fact.kind === kind;
}

function whoOf(fact: ClusterEvent): string {
  if (fact.source === "world") return "";
  return shownName(fact.source === "replica" ? fact.replicaId : fact.clientId);
}

/** The candidate in a clause about a vote: "it" when the previous clause has just named the candidate. */
function voteFor({ candidate, term }: { readonly candidate: ReplicaId; readonly term: Term }, parent?: Reason): string {
  const isNamed = parent !== undefined && (isFact(parent, "becameLeader") || isFact(parent, "electionStarted"));
  return isNamed ? "it" : `${shownName(candidate)} in term ${term}`;
}

/** The clause for an event, when it differs from the event's sentence in the feed. */
function factClause(told: ClusterEvent, { names: items, parent }: ClauseContext): string | undefined {
  const { fact } = told;
  const who = whoOf(told);
  switch (fact.kind) {
    case "writeLost":
      return `the acknowledged write of ${items(fact.id)} is lost`;
    case "writeAcknowledged": {
      const { operation, latency } = fact;
      if (parent !== undefined && isFact(parent, "writeLost")) {
        return `${who} received the acknowledgement after ${formatDuration(latency)}`;
      }
      const item = items(operation.id, getWrittenName(operation));
      return `${who}'s ${operation.kind} of ${item} was acknowledged after ${formatDuration(latency)}`;
    }
    case "writeUnknown":
      return `${who} was not told whether its ${fact.operation.kind} of ${items(fact.operation.id, getWrittenName(fact.operation))} took effect`;
    case "becameLeader":
      return `${who} became leader in term ${fact.term}`;
    case "declaredDown":
      return fact.cause === "silence" ? `the controller declared ${shownName(fact.replicaId)} down` : undefined;
    case "inSyncChanged":
      return `the controller ${describeInSyncChange(fact)}`;
    case "voteGranted":
      return `${who} ${fact.preVote ? "would vote" : "voted"} for ${voteFor(fact, parent)}`;
    case "electionStarted":
      return fact.preVote
        ? `${who} asked whether it could win term ${fact.term}`
        : `${who} asked for votes in term ${fact.term}`;
    default:
      return undefined;
  }
}

function unappliedClause({ who, version, id, how }: Extract<Claim, { kind: "unapplied" }>, items: Names): string {
  const write = id === "" ? describeWriteVersion(version) : `the write of ${items(id)}`;
  switch (how) {
    case "down":
      return `${shownName(who)} does not have ${write}`;
    case "absent":
      return `${shownName(who)} does not have ${write} in its log`;
    case "unsearchable":
      return `${shownName(who)} has applied ${write}, but its searches see that write only after the next refresh`;
    case "uncommitted":
      return `${shownName(who)} has ${write} in its log but does not know that it is committed`;
  }
}

function committedClause({ who, index, copies }: Extract<Claim, { kind: "committed" }>): string {
  if (copies.length === 0) return `${shownName(who)} learned that everything up to entry ${index} is committed`;
  return copies.length === 1 ? `${shownName(who)} needed no other replica` : `${formatNames(copies)} had it`;
}

/** A clause about hearing nothing or not winning. Its subject is "it" if the last clause had the same subject. */
function itsClause(
  claim: Extract<Claim, { kind: "silence" | "failedElections" }>,
  { parent, context }: ClauseContext,
): string {
  const words = describeClaim(claim, context);
  const who = formatAddress(claim.who);
  const isNamed = parent !== undefined && (isFact(parent, "electionStarted") || isFact(parent, "declaredDown"));
  return isNamed && words.startsWith(`${who} `) ? `it${words.slice(who.length)}` : words;
}

function askedClause(claim: Extract<Claim, { kind: "asked" }>, { context, names: items }: ClauseContext): string {
  if (claim.id === "") return describeClaim(claim, context);
  const verb = { put: "write", delete: "delete", get: "read", search: "search" }[claim.what];
  return `${shownName(claim.client)} asked to ${verb} ${items(claim.id)}`;
}

function clause(reason: Reason, telling: ClauseContext): string {
  const { claim } = reason;
  switch (claim.kind) {
    case "fact":
      return factClause(claim.fact, telling) ?? describeClaim(claim, telling.context);
    case "lost":
      return describeLostMessages(claim, telling.goesOn);
    case "silence":
    case "failedElections":
      return itsClause(claim, telling);
    case "unapplied":
      return unappliedClause(claim, telling.names);
    case "committed":
      return committedClause(claim);
    case "asked":
      return askedClause(claim, telling);
    default:
      return describeClaim(claim, telling.context);
  }
}

/** A short reference to an event that was mentioned before. */
function referBackToEvent(told: ClusterEvent): string | undefined {
  const who = whoOf(told);
  switch (told.fact.kind) {
    case "becameLeader":
      return `${who} became leader`;
    case "voteGranted":
      return told.fact.preVote ? `${who} would` : `${who} voted`;
    case "leaderAppointed":
      return `${shownName(told.fact.leader)} was appointed`;
    case "declaredDown":
      return `the controller considered ${shownName(told.fact.replicaId)} down`;
    case "declaredUp":
      return `${shownName(told.fact.replicaId)} was heard again`;
    case "inSyncChanged":
      return "the controller changed the set";
    case "takeoverStarted":
      return `${who} is taking over`;
    case "voteRefused":
      return `${who} rejected the request`;
    case "electionStarted":
      return `${who} asked`;
    case "steppedDown":
      return `${who} stepped down`;
    case "rolledBack":
      return `${who} rolled back`;
    case "leaderHeard":
      return `${who} follows`;
    case "writeAcknowledged":
      return `${who} received it`;
    case "writeRefused":
      return `${who} rejected it`;
    default:
      return undefined;
  }
}

function referBackToLoss({ count, to }: Extract<Claim, { kind: "lost" }>, isNext: boolean): string {
  const what = count === 1 ? "message" : "messages";
  const who = isNext ? (count === 1 ? "it" : "they") : `the ${what} to ${formatAddress(to)}`;
  return `${who} ${count === 1 ? "was" : "were"} lost`;
}

/** A short reference to reasons that were mentioned before, as a subject. It is even shorter directly after them. */
function referBack([first, ...more]: SharedReasons, isNext: boolean): string {
  const { claim } = first;
  if (more.length > 0) return isPreVote(first) ? "they would" : "they voted";
  switch (claim.kind) {
    case "fact":
      return referBackToEvent(claim.fact) ?? "that happened";
    case "lost":
      return referBackToLoss(claim, isNext);
    case "controller":
      return referBackToStatement(claim.statement);
    case "copiesLost":
      return claim.to.length === 1 ? "that message was lost" : "those messages were lost";
    case "silence":
      return `${formatAddress(claim.who)} heard nothing`;
    case "failedElections":
      return `${shownName(claim.who)} did not win`;
    case "beats":
      return `${shownName(claim.who)} is the leader`;
    case "stored":
      return `${shownName(claim.who)} stored it`;
    case "committed":
      return `${shownName(claim.who)} committed it`;
    case "neverSent":
      return `${shownName(claim.from)} had not sent it`;
    case "arrived":
    case "sent":
    case "underWay":
      return "it was sent";
    default:
      return "that happened";
  }
}

function isPreVote({ claim }: Reason): boolean {
  return claim.kind === "fact" && claim.fact.fact.kind === "voteGranted" && claim.fact.fact.preVote;
}

function describeVoters(votes: SharedReasons): string {
  const voters = votes.flatMap(({ claim }) =>
    claim.kind === "fact" && claim.fact.source === "replica" ? [claim.fact.replicaId] : [],
  );
  return `${formatNames(voters)} ${votes.some(isPreVote) ? "would vote" : "voted"} for it`;
}

/** A key that is the same for equal reasons anywhere in the explanation. */
function keyOf({ claim, event, flight }: Reason): string {
  if (claim.kind === "controller") return JSON.stringify(claim.statement);
  return `${claim.kind} ${claim.kind === "fact" ? claim.fact.sequence : `${event} ${flight}`}`;
}

/** Builds one paragraph. It remembers the reasons that were mentioned, and the number of clauses that are left. */
class ParagraphBuilder {
  readonly #context: NarrationContext;
  readonly #names: Names;
  readonly #mentioned = new Set<string>();
  readonly #sentences: string[] = [];
  #left = MAX_FOLLOW_UP_CLAUSES;

  constructor(context: NarrationContext) {
    this.#context = context;
    this.#names = createItemNamer(context);
  }

  of(root: Reason): string {
    this.#mentioned.add(keyOf(root));
    const groups = this.#takeUnmentioned(root.because);
    if (groups.length === 0) return `${capitalize(describeClaim(root.claim, this.#context))}.`;
    const subject = clause(root, { context: this.#context, names: this.#names, goesOn: true });
    this.#sentences.push(capitalize(`${subject}, because ${this.#because(groups, root)}`));
    for (const group of groups) this.#explain(group, groups.length === 1);
    return `${this.#sentences.join(". ")}.`;
  }

  #isUnmentioned(reason: Reason): boolean {
    return reason.claim.kind !== "earlier" && !reason.isRepeated && !this.#mentioned.has(keyOf(reason));
  }

  /** The reasons not mentioned yet, with votes first and combined. A reason from long before is used only if alone. */
  #takeUnmentioned(reasons: readonly Reason[]): readonly SharedReasons[] {
    const known = reasons.filter((reason) => this.#isUnmentioned(reason));
    const news = known.length > 0 ? known : reasons.filter(({ claim }) => claim.kind === "earlier").slice(0, 1);
    for (const reason of known) this.#mentioned.add(keyOf(reason));
    const [firstVote, ...votes] = news.filter((reason) => isFact(reason, "voteGranted"));
    const others = news.filter((reason) => !isFact(reason, "voteGranted")).map((reason): SharedReasons => [reason]);
    return firstVote === undefined ? others : [[firstVote, ...votes], ...others];
  }

  #because(groups: readonly SharedReasons[], parent: Reason): string {
    const words = groups.map((group) => {
      const [first, ...more] = group;
      if (more.length > 0) return describeVoters(group);
      const goesOn = this.#left > 0 && first.because.some((reason) => this.#isUnmentioned(reason));
      return toMidSentence(clause(first, { context: this.#context, names: this.#names, parent, goesOn }));
    });
    return formatList([...new Set(words)]);
  }

  /** Adds the explanation of some reasons. Directly after the sentence about them, it becomes a part of that. */
  #explain(group: SharedReasons, isNext: boolean): void {
    if (this.#left === 0) return;
    // Entries always arrive in messages, so it explains nothing to say that a message brought one.
    const deeper = group.filter(({ claim }) => claim.kind !== "stored").flatMap(({ because }) => because);
    if (!deeper.some((reason) => this.#isUnmentioned(reason))) return;
    const groups = this.#takeUnmentioned(deeper);
    this.#left -= 1;
    const words = `${referBack(group, isNext)} because ${this.#because(groups, group[0])}`;
    const last = this.#sentences.at(-1) ?? "";
    if (isNext && !last.includes("; ")) this.#sentences.splice(-1, 1, `${last}; ${words}`);
    else this.#sentences.push(capitalize(words));
    for (const next of groups) this.#explain(next, groups.length === 1);
  }
}

/** An explanation of an event as a paragraph. */
export function formatExplanation({ reason }: Explanation, context: NarrationContext): string {
  if (isChronologicalExplanation(reason)) return formatChronologicalExplanation(reason, context);
  return new ParagraphBuilder(context).of(reason);
}
