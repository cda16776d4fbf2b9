/** Finds the reasons for each kind of event. Each rule looks only for the direct reasons, in the chronicle. */
import { isReplica, type ReplicaId } from "../../base/ids.ts";
import type { ChronicleEvent, Claim } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import { type ChronicleIndex, contentOf, type FactOf, findFact } from "./directCauses.ts";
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
  explainLeaderlessLoss,
  explainMissingAck,
  explainReconnection,
  explainResurrection,
  replicatedStep,
} from "./explainLeaderlessWrites.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep, factStep } from "./explainSilence.ts";
import { explainLostWrite, explainStaleAnswer, unansweredReasons } from "./explainWrites.ts";
import { confirmingEvent, listCommitHolders, senderStep, toExplanationStep } from "./explanationSteps.ts";
import { isLeaderlessChronicle } from "./leaderlessItemHistory.ts";

/** The direct reasons for `claim`, a statement about `event`, as steps of an explanation. */
export function findDirectReasons(
  history: ChronicleIndex,
  event: ChronicleEvent,
  claim: Claim,
): readonly ExplanationStep[] {
  switch (claim.kind) {
    case "fact":
      return (
        (history.chronicle.controller && controllerReasons(history, event, claim.fact)) ??
        factReasons(history, event, claim.fact)
      );
    case "committed":
      return [
        ...commitReasons(history, event, claim.actor, claim.index),
        ...explainNotAwaited(history, event, claim.actor),
      ];
    case "stored":
      return storeReasons(history, event);
    case "beats":
      return [leaderStep(history, claim.actor, claim.term, event)];
    case "arrived":
    case "sent": {
      const sender = history.event(claim.message.sentIn);
      return sender === undefined || sender === event ? [CAUSE_BEFORE_CHRONICLE] : [toExplanationStep(history, sender)];
    }
    default:
      return [];
  }
}

function commitReasons(
  history: ChronicleIndex,
  event: ChronicleEvent,
  replica: ReplicaId,
  index: number,
): readonly ExplanationStep[] {
  if (event.replicaState?.role !== "leader") {
    const from = history.received(event)?.from;
    const leaderCommit = from !== undefined && isReplica(from) ? history.committed(from, index, event) : undefined;
    return [leaderCommit === undefined ? CAUSE_BEFORE_CHRONICLE : toExplanationStep(history, leaderCommit)];
  }
  return listCommitHolders(history, event, replica, index).flatMap((id): ExplanationStep[] => {
    const sender = history.event(
      history.received(confirmingEvent(history, event, replica, id, index) ?? event)?.sentIn,
    );
    const version = event.replicaState?.lastLogVersion;
    const entry = entryAt(history, event, replica, index) ?? version;
    const stored = entry === undefined ? undefined : history.stored(id, entry, sender ?? event);
    if (entry === undefined || (stored === undefined && id === replica)) return [];
    if (stored === undefined) return [CAUSE_BEFORE_CHRONICLE];
    const claim = { kind: "stored", actor: id, version: entry } as const;
    return [{ claim, event: stored, message: history.received(stored) }];
  });
}

/** Version of the log entry that `replica` had at `index` when that entry was the last one; undefined if not known. */
function entryAt(history: ChronicleIndex, event: ChronicleEvent, replica: ReplicaId, index: number) {
  const appendEvent = history.last(
    replica,
    event,
    ({ replicaState }) => replicaState?.lastLogVersion.logIndex === index,
  );
  return appendEvent?.replicaState?.lastLogVersion;
}

function storeReasons(history: ChronicleIndex, event: ChronicleEvent): readonly ExplanationStep[] {
  const message = history.received(event);
  if (contentOf(message, "writeRequest") !== undefined) {
    const sendEvent = history.event(message?.sentIn);
    return [sendEvent === undefined ? CAUSE_BEFORE_CHRONICLE : toExplanationStep(history, sendEvent)];
  }
  const entry = contentOf(message, "appendEntries")?.entries.at(-1);
  const from = message?.from;
  if (entry === undefined || from === undefined || !isReplica(from)) return [];
  const version = event.replicaState?.lastLogVersion;
  const sender = history.event(message?.sentIn);
  const stored = history.stored(from, { term: entry[0], logIndex: entry[1] }, sender ?? event);
  const first = sender !== undefined && history.received(sender)?.content.kind === "writeRequest" ? sender : stored;
  if (first === undefined || version === undefined) return [CAUSE_BEFORE_CHRONICLE];
  return first.facts.length > 0
    ? [toExplanationStep(history, first)]
    : [{ claim: { kind: "stored", actor: from, version }, event: first, message: history.received(first) }];
}

function replicaReasons(
  history: ChronicleIndex,
  event: ChronicleEvent,
  replica: ReplicaId,
  fact: ClusterEvent["fact"],
): readonly ExplanationStep[] {
  switch (fact.kind) {
    case "becameLeader":
      if (fact.votes.length === 0) return [];
      return [
        ...voteSteps(history, event, replica, fact.term, false),
        campaignStep(history, replica, fact.term, false, event),
      ];
    case "voteGranted":
      return [
        { ...campaignStep(history, fact.candidate, fact.term, fact.preVote, event), message: history.received(event) },
      ];
    case "voteRefused":
      return refusalReasons(history, event, replica, fact);
    case "electionStarted":
      return electionReasons(history, event, replica, fact);
    case "steppedDown":
      return fact.reason === "removed" ? [changeStep(history, event)] : stepDownReasons(history, event, replica, fact);
    case "membersCommitted":
    case "changeDone":
    case "removalHeard":
      return [changeStep(history, event)];
    case "membersWritten":
    case "changeRefused":
      return [
        factStep(
          history,
          history.lastCommand(MEMBERSHIP_COMMANDS, event, () => true),
          "commandDone",
        ),
      ];
    case "leaderHeard":
      return [leaderStep(history, fact.leader, fact.term, event)];
    case "rolledBack": {
      const leader = event.replicaState?.leader;
      const term = event.replicaState?.term ?? fact.term;
      const previousLogEnd = history.replicaStateBefore(event)?.lastLogVersion;
      const stored = previousLogEnd === undefined ? undefined : history.stored(replica, previousLogEnd, event);
      const localSteps: readonly ExplanationStep[] =
        stored === undefined || previousLogEnd === undefined
          ? []
          : [
              {
                claim: { kind: "stored", actor: replica, version: previousLogEnd },
                event: stored,
                message: history.received(stored),
              },
            ];
      return [...(leader === undefined ? [] : [leaderStep(history, leader, term, event)]), ...localSteps];
    }
    case "transferStarted":
    case "transferFailed":
      return [factStep(history, history.lastFault(["transfer"], fact.to, event), "commandDone")];
    case "promoted":
      return [factStep(history, history.lastFault(["promote", "forceNewCluster"], replica, event), "commandDone")];
    case "damageFound":
      return [factStep(history, history.lastFault(["corrupt"], replica, event), "commandDone")];
    case "snapshotInstalled": {
      const leader = history.received(event)?.from;
      if (leader === undefined) return [];
      const matches = (candidate: ChronicleEvent) => findFact(candidate, "snapshotOffered")?.to === replica;
      return [factStep(history, history.last(leader, event, matches), "snapshotOffered")];
    }
    case "letterKept":
      return explainMissingAck(history, replica, fact.for, event.at);
    case "lettersHandedOver":
      return explainReconnection(history, fact.to, event);
    case "writeRefused": {
      const { leader } = fact;
      const startEvent = history.last(replica, event, (candidate) =>
        Boolean(findFact(candidate, "takeoverStarted") ?? findFact(candidate, "transferStarted")),
      );
      const startKind = findFact(startEvent, "takeoverStarted") === undefined ? "transferStarted" : "takeoverStarted";
      const kind = leader === undefined ? "electionStarted" : leader === replica ? startKind : "leaderHeard";
      const leaderCommit = history.last(replica, event, (candidate) => {
        const candidateFact = findFact(candidate, kind);
        return candidateFact !== undefined && (candidateFact.kind !== "leaderHeard" || candidateFact.leader === leader);
      });
      return [factStep(history, leaderCommit, kind)];
    }
    default:
      return senderStep(history, event);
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
function changeStep(history: ChronicleIndex, event: ChronicleEvent): ExplanationStep {
  const matches = (candidate: ChronicleEvent) =>
    candidate !== event && history.isBefore(candidate, event) && findFact(candidate, "membersWritten") !== undefined;
  return factStep(history, history.chronicle.events.findLast(matches), "membersWritten");
}

function clientReasons(
  history: ChronicleIndex,
  event: ChronicleEvent,
  fact: ClusterEvent["fact"],
): readonly ExplanationStep[] {
  switch (fact.kind) {
    case "writeAcknowledged": {
      if (isLeaderlessChronicle(history)) return [replicatedStep(history, event, fact.operation.id, fact.version)];
      const leader = history.received(event)?.from;
      if (leader === undefined || !isReplica(leader)) return [CAUSE_BEFORE_CHRONICLE];
      const committed = history.committed(leader, fact.version.logIndex, event);
      if (committed === undefined) return [CAUSE_BEFORE_CHRONICLE];
      const index = fact.version.logIndex;
      const holders = listCommitHolders(history, committed, leader, index);
      return [
        ...explainDelayedCommit(history, committed, leader, fact.version),
        { claim: { kind: "committed", actor: leader, index, storedOn: holders }, event: committed },
      ];
    }
    case "writeUnknown":
    case "writeFailed":
    case "unanswered":
      return unansweredReasons(history, event, fact.requestId);
    case "redirected":
      return [factStep(history, history.event(history.received(event)?.sentIn), "writeRefused")];
    case "answered": {
      if (isLeaderlessChronicle(history)) return leaderlessAnswerReasons(history, event, fact);
      const staleSteps = explainStaleAnswer(history, event, fact);
      if (staleSteps.length > 0) return staleSteps;
      const sendEvent = history.event(history.received(event)?.sentIn);
      return sendEvent === undefined ? [CAUSE_BEFORE_CHRONICLE] : senderStep(history, sendEvent);
    }
    default:
      return [];
  }
}

/** Explains a violation in a leaderless cluster: a lost write, a stale read or a resurrected item. */
function explainLeaderlessViolation(
  history: ChronicleIndex,
  event: ChronicleEvent,
  { item }: FactOf<"verdictBroken">,
): readonly ExplanationStep[] {
  const lossFact = findFact(event, "writeLost");
  if (lossFact !== undefined) return explainLeaderlessLoss(history, event, lossFact);
  const answerFact = findFact(event, "answered");
  if (answerFact !== undefined) return leaderlessAnswerReasons(history, event, answerFact);
  return item === undefined ? [] : explainResurrection(history, event, item);
}

function factReasons(
  history: ChronicleIndex,
  event: ChronicleEvent,
  { source, fact, at }: ClusterEvent,
): readonly ExplanationStep[] {
  if (source === "client") return clientReasons(history, event, fact);
  if (source === "replica" && event.actor !== undefined && isReplica(event.actor)) {
    return replicaReasons(history, event, event.actor, fact);
  }
  const hasLeader = !isLeaderlessChronicle(history);
  if (fact.kind === "writeLost")
    return hasLeader ? explainLostWrite(history, event, fact) : explainLeaderlessLoss(history, event, fact);
  if (fact.kind !== "verdictBroken") return [];
  if (!hasLeader) return explainLeaderlessViolation(history, event, fact);
  // The other facts of the event are the reasons; without other facts, the event that caused this event is.
  const otherFacts = event.facts.filter((reported) => reported.fact.kind !== "verdictBroken" && reported.at === at);
  if (otherFacts.length > 0)
    return otherFacts.map((reported): ExplanationStep => ({ claim: { kind: "fact", fact: reported }, event }));
  return senderStep(history, event);
}
