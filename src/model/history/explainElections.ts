/** Steps that explain elections: who began an election, who voted, why others failed, and why a leader stepped down. */
import { isReplica, type ReplicaId } from "../../base/ids.ts";
import { between } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import { type ChronicleIndex, contentOf, type FactOf, factOf, findTimerOrigin, isRestore } from "./directCauses.ts";
import {
  CAUSE_BEFORE_CHRONICLE,
  type ExplanationStep,
  explainSilence,
  factStep,
  lostBetween,
} from "./explainSilence.ts";
import { toExplanationStep } from "./explanationSteps.ts";

/** The step "`leader` became the leader of `term`", from the last such event before `than`. */
export function leaderStep(
  past: ChronicleIndex,
  leader: ReplicaId,
  term: number,
  than: ChronicleEvent,
): ExplanationStep {
  return factStep(
    past,
    past.last(leader, than, (event) => factOf(event, "becameLeader")?.term === term),
    "becameLeader",
  );
}

/** The step "`candidate` began the election, or the pre-vote, of `term`", from the last such event before `than`. */
export function campaignStep(
  past: ChronicleIndex,
  candidate: ReplicaId,
  term: number,
  preVote: boolean,
  than: ChronicleEvent,
): ExplanationStep {
  const isIt = (event: ChronicleEvent) => {
    const fact = factOf(event, "electionStarted");
    return fact?.term === term && fact.preVote === preVote;
  };
  return factStep(past, past.last(candidate, than, isIt), "electionStarted");
}

/** Steps for the votes that the replica `who` received from other replicas in `term`. */
export function voteSteps(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  term: number,
  preVote: boolean,
): readonly ExplanationStep[] {
  return past.replicas.flatMap((voter): ExplanationStep[] => {
    const hears = (heard: ChronicleEvent) => {
      const message = past.received(heard);
      const reply = contentOf(message, "voteReply");
      return message?.from === voter && reply?.granted === true && reply.preVote === preVote && reply.term === term;
    };
    const heard = hears(event) ? event : past.last(who, event, hears);
    const reply = past.received(heard);
    if (voter === who || heard === undefined || reply === undefined) return [];
    const gave = past.last(voter, heard, (other) => {
      const fact = factOf(other, "voteGranted");
      return fact?.candidate === who && fact.term === term && fact.preVote === preVote;
    });
    return [{ ...factStep(past, gave, "voteGranted"), message: reply }];
  });
}

/** Reasons why `who` began an election: a leadership transfer, the user's command, a won pre-vote or a silent leader. */
export function electionReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  fact: FactOf<"electionStarted">,
): readonly ExplanationStep[] {
  const asked = past.received(event);
  if (asked?.content.kind === "timeoutNow" && isReplica(asked.from)) {
    const started = past.last(asked.from, event, (other) => factOf(other, "transferStarted")?.to === who);
    return [factStep(past, started, "transferStarted")];
  }
  if ((past.event(event.continues ?? event.id) ?? event).trigger.kind === "told")
    return [factStep(past, past.lastFault(["timeOut"], who, event), "commandDone")];
  if (event.trigger.kind !== "timer") {
    return [...voteSteps(past, event, who, fact.term, true), campaignStep(past, who, fact.term, true, event)];
  }
  const first = firstFailedElection(past, event);
  if (first !== undefined) return [failedElectionsStep(past, event, first, who)];
  const before = past.standingBefore(event);
  const set = findTimerOrigin(past, event);
  if (set !== undefined && isRestore(set)) {
    const claim = { kind: "silence", who, lasted: between(set.at, event.at), leader: undefined } as const;
    return [{ claim, event: set, because: [factStep(past, set, "commandDone")] }];
  }
  const heard = past.received(set);
  const leader = before?.leader ?? (heard !== undefined && isReplica(heard.from) ? heard.from : undefined);
  const since = before?.timerSetAt ?? set?.at ?? event.at;
  if (since === 0) return [{ claim: { kind: "began" } } as const];
  const silent = leader === undefined || leader === who ? [] : explainSilence(past, leader, who, since, event.at);
  const claim = { kind: "silence", who, lasted: between(since, event.at), leader } as const;
  const last: readonly ExplanationStep[] =
    set === undefined ? [CAUSE_BEFORE_CHRONICLE] : silent.length > 0 ? [] : [toExplanationStep(past, set)];
  return [{ claim, event: set, because: [...silent, ...last] }];
}

/** The first of the failed elections in a row that a replica had before `event`; undefined if there was none. */
function firstFailedElection(past: ChronicleIndex, event: ChronicleEvent): ChronicleEvent | undefined {
  let first: ChronicleEvent | undefined;
  for (let set = findTimerOrigin(past, event); factOf(set, "electionStarted") !== undefined; ) {
    first = set;
    set = first === undefined ? undefined : findTimerOrigin(past, first);
  }
  return first;
}

/** One step for all failed elections before `event`, with the refused votes and lost messages of the last one. */
function failedElectionsStep(
  past: ChronicleIndex,
  event: ChronicleEvent,
  first: ChronicleEvent,
  who: ReplicaId,
): ExplanationStep {
  const last = findTimerOrigin(past, event) ?? first;
  const term = factOf(last, "electionStarted")?.term ?? 0;
  const steps = past.replicas.flatMap((other): readonly ExplanationStep[] => {
    if (other === who) return [];
    const isIt = (told: ChronicleEvent) => {
      const fact = factOf(told, "voteRefused");
      return fact?.candidate === who && fact.term === term;
    };
    const refused = past.last(other, event, isIt);
    if (refused !== undefined) return [factStep(past, refused, "voteRefused")];
    return lostBetween(past, who, other, last.at, event.at);
  });
  const claim = {
    kind: "failedElections",
    who,
    from: factOf(first, "electionStarted")?.term ?? term,
    to: term,
  } as const;
  return { claim, event: last, because: [...steps, factStep(past, first, "electionStarted")] };
}

/** Reasons why the leader `who` stepped down: another replica had a higher term, or too few replicas answered. */
export function stepDownReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  fact: FactOf<"steppedDown">,
) {
  const from = past.received(event)?.from;
  if (fact.reason === "noQuorum") {
    const others = past.replicas.filter((id) => id !== who);
    return others.flatMap((id) => explainSilence(past, id, who, past.chronicle.from, event.at));
  }
  if (from === undefined || !isReplica(from)) return [CAUSE_BEFORE_CHRONICLE];
  const raised = past.last(from, event, (other) => {
    const campaign = factOf(other, "electionStarted");
    const led = factOf(other, "becameLeader");
    return (campaign?.preVote === false && campaign.term === fact.newTerm) || led?.term === fact.newTerm;
  });
  const kind = factOf(raised, "becameLeader")?.term === fact.newTerm ? "becameLeader" : "electionStarted";
  return [factStep(past, raised, kind)];
}

/** Reasons why `who` refused its vote: the candidate's election, and an earlier vote of `who` in that term. */
export function refusalReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  fact: FactOf<"voteRefused">,
) {
  const campaign = campaignStep(past, fact.candidate, fact.term, fact.preVote, event);
  const isOther = (other: ChronicleEvent) => {
    const vote = factOf(other, "voteGranted");
    const own = factOf(other, "electionStarted");
    return (vote?.term === fact.term && !vote.preVote) || (own?.term === fact.term && !own.preVote);
  };
  const other = fact.reason === "alreadyVoted" ? past.last(who, event, isOther) : undefined;
  const kind = factOf(other, "voteGranted") === undefined ? "electionStarted" : "voteGranted";
  return other === undefined ? [campaign] : [factStep(past, other, kind), campaign];
}
