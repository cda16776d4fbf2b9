/** Finds the reasons for each kind of event. Each rule looks only for the direct reasons, in the chronicle. */
import { isReplica, type ReplicaId } from "../../base/ids.ts";
import type { ChronicleEvent, Claim } from "../protocol/chronicle.ts";
import type { ClusterEvent } from "../protocol/events.ts";
import { contentOf, type FactOf, factOf, type Past } from "./causes.ts";
import { confirmingEvent, knownCopies, senderStep, stepOf } from "./chronicleSteps.ts";
import {
  campaignStep,
  electionReasons,
  leaderStep,
  refusalReasons,
  stepDownReasons,
  voteSteps,
} from "./electionReasons.ts";
import { peerAnswerReasons } from "./peerAnswers.ts";
import { isOfLeaderless } from "./peerPast.ts";
import { comeBackSteps, copiedStep, heardAgainSteps, lossOfPeerWrite, silentSteps } from "./peerReasons.ts";
import { type ClaimStep, EARLIER, factStep } from "./silence.ts";
import { lossOfWrite, missedByAnswer, unansweredReasons } from "./writeReasons.ts";

/** The direct reasons for `claim`, a statement about `event`, as steps of an explanation. */
export function reasonsOf(past: Past, event: ChronicleEvent, claim: Claim): readonly ClaimStep[] {
  switch (claim.kind) {
    case "fact":
      return factReasons(past, event, claim.fact);
    case "committed":
      return commitReasons(past, event, claim.who, claim.index);
    case "stored":
      return storeReasons(past, event);
    case "beats":
      return [leaderStep(past, claim.who, claim.term, event)];
    case "arrived":
    case "sent": {
      const sender = past.event(claim.message.sentIn);
      return sender === undefined || sender === event ? [EARLIER] : [stepOf(past, sender)];
    }
    default:
      return [];
  }
}

function commitReasons(past: Past, event: ChronicleEvent, who: ReplicaId, index: number): readonly ClaimStep[] {
  if (event.standing?.role !== "leader") {
    const from = past.received(event)?.from;
    const told = from !== undefined && isReplica(from) ? past.committed(from, index, event) : undefined;
    return [told === undefined ? EARLIER : stepOf(past, told)];
  }
  return knownCopies(past, event, who, index).flatMap((id): ClaimStep[] => {
    const sender = past.event(past.received(confirmingEvent(past, event, who, id, index) ?? event)?.sentIn);
    const version = event.standing?.logEnd;
    const entry = entryAt(past, event, who, index) ?? version;
    const stored = entry === undefined ? undefined : past.stored(id, entry, sender ?? event);
    if (entry === undefined || (stored === undefined && id === who)) return [];
    if (stored === undefined) return [EARLIER];
    const claim = { kind: "stored", who: id, version: entry } as const;
    return [{ claim, event: stored, message: past.received(stored) }];
  });
}

/** Version of the log entry that `who` had at `index` when that entry was the last one; undefined if not known. */
function entryAt(past: Past, event: ChronicleEvent, who: ReplicaId, index: number) {
  const appended = past.last(who, event, ({ standing }) => standing?.logEnd.logIndex === index);
  return appended?.standing?.logEnd;
}

function storeReasons(past: Past, event: ChronicleEvent): readonly ClaimStep[] {
  const message = past.received(event);
  if (contentOf(message, "writeRequest") !== undefined) {
    const asked = past.event(message?.sentIn);
    return [asked === undefined ? EARLIER : stepOf(past, asked)];
  }
  const entry = contentOf(message, "appendEntries")?.entries.at(-1);
  const from = message?.from;
  if (entry === undefined || from === undefined || !isReplica(from)) return [];
  const version = event.standing?.logEnd;
  const sender = past.event(message?.sentIn);
  const stored = past.stored(from, { term: entry[0], logIndex: entry[1] }, sender ?? event);
  const first = sender !== undefined && past.received(sender)?.content.kind === "writeRequest" ? sender : stored;
  if (first === undefined || version === undefined) return [EARLIER];
  return first.facts.length > 0
    ? [stepOf(past, first)]
    : [{ claim: { kind: "stored", who: from, version }, event: first, message: past.received(first) }];
}

function replicaReasons(
  past: Past,
  event: ChronicleEvent,
  who: ReplicaId,
  fact: ClusterEvent["fact"],
): readonly ClaimStep[] {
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
          past.lastCommand(ORDERING, event, () => true),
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
      const own: readonly ClaimStep[] =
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
      return silentSteps(past, who, fact.for, event.at);
    case "lettersHandedOver":
      return heardAgainSteps(past, fact.to, event);
    case "writeRefused": {
      const { leader } = fact;
      const kind = leader === undefined ? "electionStarted" : leader === who ? "transferStarted" : "leaderHeard";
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
const ORDERING = [
  "addReplica",
  "removeReplica",
  "replaceReplica",
  "changeMembers",
  "cancelOrder",
  "forceNewCluster",
] as const;

/** The step for the last change of members that a leader wrote up to `event`. */
function changeStep(past: Past, event: ChronicleEvent): ClaimStep {
  const isIt = (other: ChronicleEvent) =>
    other !== event && past.isBefore(other, event) && factOf(other, "membersWritten") !== undefined;
  return factStep(past, past.chronicle.events.findLast(isIt), "membersWritten");
}

function clientReasons(past: Past, event: ChronicleEvent, fact: ClusterEvent["fact"]): readonly ClaimStep[] {
  switch (fact.kind) {
    case "writeAcknowledged": {
      if (isOfLeaderless(past)) return [copiedStep(past, event, fact.operation.id, fact.version)];
      const leader = past.received(event)?.from;
      if (leader === undefined || !isReplica(leader)) return [EARLIER];
      const committed = past.committed(leader, fact.version.logIndex, event);
      if (committed === undefined) return [EARLIER];
      const index = fact.version.logIndex;
      const copies = knownCopies(past, committed, leader, index);
      return [{ claim: { kind: "committed", who: leader, index, copies }, event: committed }];
    }
    case "writeUnknown":
    case "writeFailed":
    case "unanswered":
      return unansweredReasons(past, event, fact.requestId);
    case "redirected":
      return [factStep(past, past.event(past.received(event)?.sentIn), "writeRefused")];
    case "answered": {
      if (isOfLeaderless(past)) return peerAnswerReasons(past, event, fact);
      const missed = missedByAnswer(past, event, fact);
      if (missed !== undefined) return [missed];
      const asked = past.event(past.received(event)?.sentIn);
      return asked === undefined ? [EARLIER] : senderStep(past, asked);
    }
    default:
      return [];
  }
}

/** Reasons why a property broke in a cluster without a leader: a lost write, an old answer, or a returned item. */
function brokenByPeers(past: Past, event: ChronicleEvent, { item }: FactOf<"verdictBroken">): readonly ClaimStep[] {
  const lost = factOf(event, "writeLost");
  if (lost !== undefined) return lossOfPeerWrite(past, event, lost);
  const answered = factOf(event, "answered");
  if (answered !== undefined) return peerAnswerReasons(past, event, answered);
  return item === undefined ? [] : comeBackSteps(past, event, item);
}

function factReasons(past: Past, event: ChronicleEvent, { source, fact }: ClusterEvent): readonly ClaimStep[] {
  if (source === "client") return clientReasons(past, event, fact);
  if (source === "replica" && event.who !== undefined && isReplica(event.who)) {
    return replicaReasons(past, event, event.who, fact);
  }
  const leads = !isOfLeaderless(past);
  if (fact.kind === "writeLost") return leads ? lossOfWrite(past, event, fact) : lossOfPeerWrite(past, event, fact);
  if (fact.kind !== "verdictBroken") return [];
  if (!leads) return brokenByPeers(past, event, fact);
  // The other facts of the event are the reasons; without other facts, the event that caused this event is.
  const others = event.facts.filter((told) => told.fact.kind !== "verdictBroken");
  if (others.length > 0) return others.map((told): ClaimStep => ({ claim: { kind: "fact", fact: told }, event }));
  return senderStep(past, event);
}
