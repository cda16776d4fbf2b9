/** Finds the reasons for each kind of event. Each rule looks only for the direct reasons, in the chronicle. */
import { isReplica, type ReplicaId } from "../../base/ids.ts";
import type { ChronicleEvent, Claim } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import { type ChronicleIndex, contentOf, type FactOf, factOf } from "./directCauses.ts";
import { controllerReasons } from "./explainController.ts";
import {
  campaignStep,
  electionReasons,
  leaderStep,
  refusalReasons,
  stepDownReasons,
  voteSteps,
} from "./explainElections.ts";
import { explainDelayedCommit, explainNotAwaited } from "./explainInSyncWrites.ts";
import { leaderlessAnswerReasons } from "./explainLeaderlessReads.ts";
import {
  copiedStep,
  explainLeaderlessLoss,
  explainMissingAck,
  explainReconnection,
  explainResurrection,
} from "./explainLeaderlessWrites.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep, factStep } from "./explainSilence.ts";
import { explainLostWrite, explainStaleAnswer, unansweredReasons } from "./explainWrites.ts";
import { confirmingEvent, knownCopies, senderStep, toExplanationStep } from "./explanationSteps.ts";
import { isLeaderlessChronicle } from "./leaderlessItemHistory.ts";

/** The direct reasons for `claim`, a statement about `event`, as steps of an explanation. */
export function findDirectReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  claim: Claim,
): readonly ExplanationStep[] {
  switch (claim.kind) {
    case "fact":
      return (
        (past.chronicle.controller && controllerReasons(past, event, claim.fact)) ??
        factReasons(past, event, claim.fact)
      );
    case "committed":
      return [...commitReasons(past, event, claim.who, claim.index), ...explainNotAwaited(past, event, claim.who)];
    case "stored":
      return storeReasons(past, event);
    case "beats":
      return [leaderStep(past, claim.who, claim.term, event)];
    case "arrived":
    case "sent": {
      const sender = past.event(claim.message.sentIn);
      return sender === undefined || sender === event ? [CAUSE_BEFORE_CHRONICLE] : [toExplanationStep(past, sender)];
    }
    default:
      return [];
  }
}

function commitReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  index: number,
): readonly ExplanationStep[] {
  if (event.standing?.role !== "leader") {
    const from = past.received(event)?.from;
    const told = from !== undefined && isReplica(from) ? past.committed(from, index, event) : undefined;
    return [told === undefined ? CAUSE_BEFORE_CHRONICLE : toExplanationStep(past, told)];
  }
  return knownCopies(past, event, who, index).flatMap((id): ExplanationStep[] => {
    const sender = past.event(past.received(confirmingEvent(past, event, who, id, index) ?? event)?.sentIn);
    const version = event.standing?.logEnd;
    const entry = entryAt(past, event, who, index) ?? version;
    const stored = entry === undefined ? undefined : past.stored(id, entry, sender ?? event);
    if (entry === undefined || (stored === undefined && id === who)) return [];
    if (stored === undefined) return [CAUSE_BEFORE_CHRONICLE];
    const claim = { kind: "stored", who: id, version: entry } as const;
    return [{ claim, event: stored, message: past.received(stored) }];
  });
}

/** Version of the log entry that `who` had at `index` when that entry was the last one; undefined if not known. */
function entryAt(past: ChronicleIndex, event: ChronicleEvent, who: ReplicaId, index: number) {
  const appended = past.last(who, event, ({ standing }) => standing?.logEnd.logIndex === index);
  return appended?.standing?.logEnd;
}

function storeReasons(past: ChronicleIndex, event: ChronicleEvent): readonly ExplanationStep[] {
  const message = past.received(event);
  if (contentOf(message, "writeRequest") !== undefined) {
    const asked = past.event(message?.sentIn);
    return [asked === undefined ? CAUSE_BEFORE_CHRONICLE : toExplanationStep(past, asked)];
  }
  const entry = contentOf(message, "appendEntries")?.entries.at(-1);
  const from = message?.from;
  if (entry === undefined || from === undefined || !isReplica(from)) return [];
  const version = event.standing?.logEnd;
  const sender = past.event(message?.sentIn);
  const stored = past.stored(from, { term: entry[0], logIndex: entry[1] }, sender ?? event);
  const first = sender !== undefined && past.received(sender)?.content.kind === "writeRequest" ? sender : stored;
  if (first === undefined || version === undefined) return [CAUSE_BEFORE_CHRONICLE];
  return first.facts.length > 0
    ? [toExplanationStep(past, first)]
    : [{ claim: { kind: "stored", who: from, version }, event: first, message: past.received(first) }];
}

function replicaReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  fact: ClusterEvent["fact"],
): readonly ExplanationStep[] {
  switch (fact.kind) {
    case "becameLeader":
      if (fact.votes.length === 0) return [];
      return [...voteSteps(past, event, who, fact.term, false), campaignStep(past, who, fact.term, false, event)];
    case "voteGranted":
      return [{ ...campaignStep(past, fact.candidate, fact.term, fact.preVote, event), message: past.received(event) }];
    case "voteRefused":
      return refusalReasons(past, event, who, fact);
    case "electionStarted":
      return electionReasons(past, event, who, fact);
    case "steppedDown":
      return fact.reason === "removed" ? [changeStep(past, event)] : stepDownReasons(past, event, who, fact);
    case "membersCommitted":
    case "changeDone":
    case "removalHeard":
      return [changeStep(past, event)];
    case "membersWritten":
    case "changeRefused":
      return [
        factStep(
          past,
          past.lastCommand(MEMBERSHIP_COMMANDS, event, () => true),
          "commandDone",
        ),
      ];
    case "leaderHeard":
      return [leaderStep(past, fact.leader, fact.term, event)];
    case "rolledBack": {
      const leader = event.standing?.leader;
      const term = event.standing?.term ?? fact.term;
      const kept = past.standingBefore(event)?.logEnd;
      const stored = kept === undefined ? undefined : past.stored(who, kept, event);
      const own: readonly ExplanationStep[] =
        stored === undefined || kept === undefined
          ? []
          : [{ claim: { kind: "stored", who, version: kept }, event: stored, message: past.received(stored) }];
      return [...(leader === undefined ? [] : [leaderStep(past, leader, term, event)]), ...own];
    }
    case "transferStarted":
    case "transferFailed":
      return [factStep(past, past.lastFault(["transfer"], fact.to, event), "commandDone")];
    case "promoted":
      return [factStep(past, past.lastFault(["promote", "forceNewCluster"], who, event), "commandDone")];
    case "damageFound":
      return [factStep(past, past.lastFault(["corrupt"], who, event), "commandDone")];
    case "snapshotInstalled": {
      const leader = past.received(event)?.from;
      if (leader === undefined) return [];
      const isIt = (other: ChronicleEvent) => factOf(other, "snapshotOffered")?.to === who;
      return [factStep(past, past.last(leader, event, isIt), "snapshotOffered")];
    }
    case "letterKept":
      return explainMissingAck(past, who, fact.for, event.at);
    case "lettersHandedOver":
      return explainReconnection(past, fact.to, event);
    case "writeRefused": {
      const { leader } = fact;
      const begun = past.last(who, event, (other) =>
        Boolean(factOf(other, "takeoverStarted") ?? factOf(other, "transferStarted")),
      );
      const own = factOf(begun, "takeoverStarted") === undefined ? "transferStarted" : "takeoverStarted";
      const kind = leader === undefined ? "electionStarted" : leader === who ? own : "leaderHeard";
      const told = past.last(who, event, (other) => {
        const known = factOf(other, kind);
        return known !== undefined && (known.kind !== "leaderHeard" || known.leader === leader);
      });
      return [factStep(past, told, kind)];
    }
    default:
      return senderStep(past, event);
  }
}

/** The commands after which a leader changes members. */
const MEMBERSHIP_COMMANDS = [
  "addReplica",
  "removeReplica",
  "replaceReplica",
  "changeMembers",
  "cancelOrder",
  "forceNewCluster",
] as const;

/** The step for the last membership change that a leader wrote up to `event`. */
function changeStep(past: ChronicleIndex, event: ChronicleEvent): ExplanationStep {
  const isIt = (other: ChronicleEvent) =>
    other !== event && past.isBefore(other, event) && factOf(other, "membersWritten") !== undefined;
  return factStep(past, past.chronicle.events.findLast(isIt), "membersWritten");
}

function clientReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  fact: ClusterEvent["fact"],
): readonly ExplanationStep[] {
  switch (fact.kind) {
    case "writeAcknowledged": {
      if (isLeaderlessChronicle(past)) return [copiedStep(past, event, fact.operation.id, fact.version)];
      const leader = past.received(event)?.from;
      if (leader === undefined || !isReplica(leader)) return [CAUSE_BEFORE_CHRONICLE];
      const committed = past.committed(leader, fact.version.logIndex, event);
      if (committed === undefined) return [CAUSE_BEFORE_CHRONICLE];
      const index = fact.version.logIndex;
      const copies = knownCopies(past, committed, leader, index);
      return [
        ...explainDelayedCommit(past, committed, leader, fact.version),
        { claim: { kind: "committed", who: leader, index, copies }, event: committed },
      ];
    }
    case "writeUnknown":
    case "writeFailed":
    case "unanswered":
      return unansweredReasons(past, event, fact.requestId);
    case "redirected":
      return [factStep(past, past.event(past.received(event)?.sentIn), "writeRefused")];
    case "answered": {
      if (isLeaderlessChronicle(past)) return leaderlessAnswerReasons(past, event, fact);
      const missed = explainStaleAnswer(past, event, fact);
      if (missed.length > 0) return missed;
      const asked = past.event(past.received(event)?.sentIn);
      return asked === undefined ? [CAUSE_BEFORE_CHRONICLE] : senderStep(past, asked);
    }
    default:
      return [];
  }
}

/** Explains a violation in a leaderless cluster: a lost write, a stale read or a resurrected item. */
function explainLeaderlessViolation(
  past: ChronicleIndex,
  event: ChronicleEvent,
  { item }: FactOf<"verdictBroken">,
): readonly ExplanationStep[] {
  const lost = factOf(event, "writeLost");
  if (lost !== undefined) return explainLeaderlessLoss(past, event, lost);
  const answered = factOf(event, "answered");
  if (answered !== undefined) return leaderlessAnswerReasons(past, event, answered);
  return item === undefined ? [] : explainResurrection(past, event, item);
}

function factReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  { source, fact, at }: ClusterEvent,
): readonly ExplanationStep[] {
  if (source === "client") return clientReasons(past, event, fact);
  if (source === "replica" && event.who !== undefined && isReplica(event.who)) {
    return replicaReasons(past, event, event.who, fact);
  }
  const leads = !isLeaderlessChronicle(past);
  if (fact.kind === "writeLost")
    return leads ? explainLostWrite(past, event, fact) : explainLeaderlessLoss(past, event, fact);
  if (fact.kind !== "verdictBroken") return [];
  if (!leads) return explainLeaderlessViolation(past, event, fact);
  // The other facts of the event are the reasons; without other facts, the event that caused this event is.
  const others = event.facts.filter((told) => told.fact.kind !== "verdictBroken" && told.at === at);
  if (others.length > 0) return others.map((told): ExplanationStep => ({ claim: { kind: "fact", fact: told }, event }));
  return senderStep(past, event);
}
