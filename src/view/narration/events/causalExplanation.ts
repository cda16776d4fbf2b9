/**
 * Turns a tree of causes into a paragraph that answers "Why?". Each cause is mentioned once, and referred to briefly
 * before it is explained: "because r2 and r5 voted for it; they voted because …".
 */

import { capitalize } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import type { ReplicaId, Term } from "../../../base/ids.ts";
import type { Claim, Explanation, Reason } from "../../../model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { toWhyQuestion } from "../../../model/protocol/events/outcomeCauses.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatAddress, formatList, formatNames } from "../../store/format.ts";
import { referBackToStatement } from "../controller/controllerClaimText.ts";
import { formatItem, formatItemName, getWrittenName } from "../itemNames.ts";
import { formatChronologicalExplanation, isChronologicalExplanation } from "./chronologicalExplanation.ts";
import {
  describeClaim,
  describeCommitted,
  describeLostMessages,
  describeUnapplied,
  toMidSentence,
} from "./claimText.ts";
import { describeInSyncChange, type NarrationContext } from "./eventText.ts";

const MAX_FOLLOW_UP_CLAUSES = 6;

/** Reasons in one common clause, such as several votes for the same candidate. */
type SharedReasons = readonly [Reason, ...Reason[]];

/** Gives the name and id of an item when it is first mentioned, and only the name later. */
function createItemNamer(context: NarrationContext): (id: string, writtenName?: string) => string {
  const namedIds = new Set<string>();
  return (id, writtenName) => {
    if (namedIds.has(id)) return formatItemName(id, context, writtenName);
    namedIds.add(id);
    return formatItem(id, context, writtenName);
  };
}

type Names = ReturnType<typeof createItemNamer>;

interface ClauseContext {
  readonly context: NarrationContext;
  readonly names: Names;
  /** The reason that this clause explains; undefined for the explained event itself. */
  readonly parent?: Reason | undefined;
  /** True when a later clause will explain this one. */
  readonly isExplainedLater: boolean;
}

function isEventOfKind({ claim }: Reason, kind: ClusterEvent["fact"]["kind"]): boolean {
  return claim.kind === "fact" && claim.fact.fact.kind === kind;
}

function nameActor(event: ClusterEvent): string {
  if (event.source === "world") return "";
  return displayName(event.source === "replica" ? event.replicaId : event.clientId);
}

/** The candidate in a clause about a vote: "it" when the previous clause has just named the candidate. */
function voteFor({ candidate, term }: { readonly candidate: ReplicaId; readonly term: Term }, parent?: Reason): string {
  const isNamed =
    parent !== undefined && (isEventOfKind(parent, "becameLeader") || isEventOfKind(parent, "electionStarted"));
  return isNamed ? "it" : `${displayName(candidate)} in term ${term}`;
}

/** The clause for an event, when it differs from the event's sentence in the feed. */
function eventClause(event: ClusterEvent, { names: items, parent }: ClauseContext): string | undefined {
  const { fact } = event;
  const subjectName = nameActor(event);
  switch (fact.kind) {
    case "writeAcknowledged": {
      const { operation, latency } = fact;
      const item = items(operation.id, getWrittenName(operation));
      return `${subjectName}'s ${operation.kind} of ${item} was acknowledged after ${formatDuration(latency)}`;
    }
    case "writeUnknown":
      return `${subjectName} was not told whether its ${fact.operation.kind} of ${items(fact.operation.id, getWrittenName(fact.operation))} took effect`;
    case "becameLeader":
      return `${subjectName} became leader in term ${fact.term}`;
    case "declaredDown":
      return fact.cause === "silence" ? `the controller declared ${displayName(fact.replicaId)} down` : undefined;
    case "inSyncChanged":
      return `the controller ${describeInSyncChange(fact)}`;
    case "voteGranted":
      return `${subjectName} ${fact.preVote ? "would vote" : "voted"} for ${voteFor(fact, parent)}`;
    case "electionStarted":
      return fact.preVote
        ? `${subjectName} asked whether it could win term ${fact.term}`
        : `${subjectName} asked for votes in term ${fact.term}`;
    default:
      return undefined;
  }
}

/** A clause about hearing nothing or not winning. Its subject is "it" if the last clause had the same subject. */
function silenceClause(
  claim: Extract<Claim, { kind: "silence" | "failedElections" }>,
  { parent, context }: ClauseContext,
): string {
  const text = describeClaim(claim, context);
  const subjectName = formatAddress(claim.actor);
  const isNamed =
    parent !== undefined && (isEventOfKind(parent, "electionStarted") || isEventOfKind(parent, "declaredDown"));
  return isNamed && text.startsWith(`${subjectName} `) ? `it${text.slice(subjectName.length)}` : text;
}

function requestClause(claim: Extract<Claim, { kind: "asked" }>, { context, names: items }: ClauseContext): string {
  if (claim.id === "") return describeClaim(claim, context);
  const verb = { put: "write", delete: "delete", get: "read", search: "search" }[claim.operation];
  return `${displayName(claim.client)} asked to ${verb} ${items(claim.id)}`;
}

function clause(reason: Reason, clauseContext: ClauseContext): string {
  const { claim } = reason;
  switch (claim.kind) {
    case "fact":
      return eventClause(claim.fact, clauseContext) ?? describeClaim(claim, clauseContext.context);
    case "lost":
      return describeLostMessages(claim, clauseContext.isExplainedLater);
    case "silence":
    case "failedElections":
      return silenceClause(claim, clauseContext);
    case "unapplied":
      return describeUnapplied(claim, clauseContext.names, true);
    case "committed":
      return describeCommitted(claim, true);
    case "asked":
      return requestClause(claim, clauseContext);
    default:
      return describeClaim(claim, clauseContext.context);
  }
}

/** A short reference to an event that was mentioned before. */
function referBackToEvent(event: ClusterEvent): string | undefined {
  const subjectName = nameActor(event);
  switch (event.fact.kind) {
    case "becameLeader":
      return `${subjectName} became leader`;
    case "voteGranted":
      return event.fact.preVote ? `${subjectName} would` : `${subjectName} voted`;
    case "leaderAppointed":
      return `${displayName(event.fact.leader)} was appointed`;
    case "declaredDown":
      return `the controller considered ${displayName(event.fact.replicaId)} down`;
    case "declaredUp":
      return `${displayName(event.fact.replicaId)} was heard again`;
    case "inSyncChanged":
      return "the controller changed the set";
    case "takeoverStarted":
      return `${subjectName} is taking over`;
    case "voteRefused":
      return `${subjectName} rejected the request`;
    case "electionStarted":
      return `${subjectName} asked`;
    case "steppedDown":
      return `${subjectName} stepped down`;
    case "rolledBack":
      return `${subjectName} rolled back`;
    case "leaderHeard":
      return `${subjectName} follows`;
    case "writeRefused":
      return `${subjectName} rejected it`;
    default:
      return undefined;
  }
}

function referBackToLoss({ count, to }: Extract<Claim, { kind: "lost" }>, isNext: boolean): string {
  const noun = count === 1 ? "message" : "messages";
  const subject = isNext ? (count === 1 ? "it" : "they") : `the ${noun} to ${formatAddress(to)}`;
  return `${subject} ${count === 1 ? "was" : "were"} lost`;
}

/** A short reference to reasons that were mentioned before, as a subject. It is even shorter directly after them. */
function referBack([first, ...otherReasons]: SharedReasons, isNext: boolean): string {
  const { claim } = first;
  if (otherReasons.length > 0) return isPreVote(first) ? "they would" : "they voted";
  switch (claim.kind) {
    case "fact":
      return referBackToEvent(claim.fact) ?? "that happened";
    case "lost":
      return referBackToLoss(claim, isNext);
    case "controller":
      return referBackToStatement(claim.statement);
    case "silence":
      return `${formatAddress(claim.actor)} heard nothing`;
    case "failedElections":
      return `${displayName(claim.actor)} did not win`;
    case "beats":
      return `${displayName(claim.actor)} is the leader`;
    case "stored":
      return `${displayName(claim.actor)} stored it`;
    case "committed":
      return `${displayName(claim.actor)} committed it`;
    case "neverSent":
      return `${displayName(claim.from)} had not sent it`;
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
function keyOf({ claim, event, messageId }: Reason): string {
  if (claim.kind === "controller") return JSON.stringify(claim.statement);
  return `${claim.kind} ${claim.kind === "fact" ? claim.fact.sequence : `${event} ${messageId}`}`;
}

/** Builds one paragraph. It remembers the reasons that were mentioned, and the number of clauses that are left. */
class ParagraphBuilder {
  readonly #context: NarrationContext;
  readonly #names: Names;
  readonly #mentionedKeys = new Set<string>();
  readonly #sentences: string[] = [];
  #remainingClauses = MAX_FOLLOW_UP_CLAUSES;

  constructor(context: NarrationContext) {
    this.#context = context;
    this.#names = createItemNamer(context);
  }

  build(root: Reason): string {
    this.#mentionedKeys.add(keyOf(root));
    const groups = this.#takeUnmentioned(root.causes);
    if (groups.length === 0) return `${capitalize(describeClaim(root.claim, this.#context))}.`;
    const subject = clause(root, { context: this.#context, names: this.#names, isExplainedLater: true });
    this.#sentences.push(capitalize(`${subject}, because ${this.#joinCauses(groups, root)}`));
    for (const group of groups) this.#explain(group, groups.length === 1);
    return `${this.#sentences.join(". ")}.`;
  }

  #isUnmentioned(reason: Reason): boolean {
    return reason.claim.kind !== "earlier" && !reason.isRepeated && !this.#mentionedKeys.has(keyOf(reason));
  }

  /** The reasons not mentioned yet, with votes first and combined. A reason from long before is used only if alone. */
  #takeUnmentioned(reasons: readonly Reason[]): readonly SharedReasons[] {
    const unmentioned = reasons.filter((reason) => this.#isUnmentioned(reason));
    const newReasons =
      unmentioned.length > 0 ? unmentioned : reasons.filter(({ claim }) => claim.kind === "earlier").slice(0, 1);
    for (const reason of unmentioned) this.#mentionedKeys.add(keyOf(reason));
    const [firstVote, ...votes] = newReasons.filter((reason) => isEventOfKind(reason, "voteGranted"));
    const otherGroups = newReasons
      .filter((reason) => !isEventOfKind(reason, "voteGranted"))
      .map((reason): SharedReasons => [reason]);
    return firstVote === undefined ? otherGroups : [[firstVote, ...votes], ...otherGroups];
  }

  #joinCauses(groups: readonly SharedReasons[], parent: Reason): string {
    const clauses = groups.map((group) => {
      const [first, ...otherReasons] = group;
      if (otherReasons.length > 0) return describeVoters(group);
      const isExplainedLater = this.#remainingClauses > 0 && first.causes.some((reason) => this.#isUnmentioned(reason));
      return toMidSentence(clause(first, { context: this.#context, names: this.#names, parent, isExplainedLater }));
    });
    return formatList([...new Set(clauses)]);
  }

  /** Adds the explanation of some reasons. Directly after the sentence about them, it becomes a part of that. */
  #explain(group: SharedReasons, isNext: boolean): void {
    if (this.#remainingClauses === 0) return;
    // Entries always arrive in messages, so it explains nothing to say that a message brought one.
    const deeper = group.filter(({ claim }) => claim.kind !== "stored").flatMap(({ causes }) => causes);
    if (!deeper.some((reason) => this.#isUnmentioned(reason))) return;
    const groups = this.#takeUnmentioned(deeper);
    this.#remainingClauses -= 1;
    const sentence = `${referBack(group, isNext)} because ${this.#joinCauses(groups, group[0])}`;
    const last = this.#sentences.at(-1) ?? "";
    if (isNext && !last.includes("; ")) this.#sentences.splice(-1, 1, `${last}; ${sentence}`);
    else this.#sentences.push(capitalize(sentence));
    for (const next of groups) this.#explain(next, groups.length === 1);
  }
}

/** An explanation of an event as a paragraph. A loss or a violation is only stated, since replays find its causes. */
export function formatExplanation({ reason }: Explanation, context: NarrationContext): string {
  const { claim } = reason;
  if (claim.kind === "fact" && toWhyQuestion(claim.fact).kind === "outcome")
    return `${capitalize(describeClaim(claim, context))}.`;
  if (isChronologicalExplanation(reason)) return formatChronologicalExplanation(reason, context);
  return new ParagraphBuilder(context).build(reason);
}
