/** Turns events of a chronicle into steps of an explanation. */
import { isReplica, type ReplicaId } from "../../base/ids.ts";
import type { ChronicleEvent, Claim } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import { type ChronicleIndex, causesOf, contentOf } from "./directCauses.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep } from "./explainSilence.ts";

/** Kinds of facts that describe an event best, the most important first. All other kinds count less. */
const EVENT_KINDS_BY_PRIORITY: readonly ClusterEvent["fact"]["kind"][] = [
  ...(["commandDone", "writeLost", "promoted", "becameLeader", "rolledBack"] as const),
  ...(["leaderAppointed", "inSyncChanged", "declaredDown"] as const),
  ...(["electionStarted", "voteGranted", "steppedDown", "verdictBroken"] as const),
];

function mainFact({ facts }: ChronicleEvent): ClusterEvent | undefined {
  const matches = EVENT_KINDS_BY_PRIORITY.flatMap((kind) => facts.find(({ fact }) => fact.kind === kind) ?? []);
  return matches[0] ?? facts.find(({ fact }) => fact.kind !== "leaderHeard") ?? facts[0];
}

/** The step that describes `event`: by its main fact, else by the change of its replica, its message or its request. */
export function toExplanationStep(history: ChronicleIndex, event: ChronicleEvent): ExplanationStep {
  const fact = mainFact(event);
  const message = history.received(event);
  if (fact !== undefined) return { claim: { kind: "fact", fact }, event, message };
  const changed = changeOf(history, event);
  if (changed !== undefined) return { claim: changed, event, message };
  if (message !== undefined) return { claim: { kind: "arrived", message }, event, message };
  const { trigger, actor, replicaState } = event;
  if (trigger.kind === "ask" && actor !== undefined) {
    return { claim: { kind: "asked", client: actor, operation: trigger.operation, id: trigger.id }, event };
  }
  const origin = history.event(event.continuesEvent)?.trigger ?? trigger;
  const isPing = history.chronicle.controller !== undefined && origin.kind === "timer" && origin.timer === "upkeep";
  if (isPing && actor !== undefined && isReplica(actor))
    return { claim: { kind: "controller", statement: { kind: "pings", actor } }, event };
  if (actor !== undefined && isReplica(actor) && replicaState?.role === "leader") {
    return { claim: { kind: "beats", actor, term: replicaState.term }, event };
  }
  const cause = history.event(causesOf(history, event)[0]);
  return cause === undefined ? CAUSE_BEFORE_CHRONICLE : toExplanationStep(history, cause);
}

/** The change of a replica's state in an event without facts, as a claim; undefined if there is no change. */
function changeOf(history: ChronicleIndex, event: ChronicleEvent): Claim | undefined {
  const { actor, replicaState } = event;
  const previousState = history.replicaStateBefore(event);
  if (actor === undefined || !isReplica(actor) || replicaState === undefined || previousState === undefined)
    return undefined;
  if (replicaState.commitIndex > previousState.commitIndex) {
    const holders =
      replicaState.role === "leader" ? listCommitHolders(history, event, actor, replicaState.commitIndex) : [];
    return { kind: "committed", actor, index: replicaState.commitIndex, storedOn: holders };
  }
  return replicaState.lastLogVersion.logIndex > previousState.lastLogVersion.logIndex
    ? { kind: "stored", actor, version: replicaState.lastLogVersion }
    : undefined;
}

/** The replicas that `leader` counted when it committed the log entries up to `index` in `event`. */
export function listCommitHolders(
  history: ChronicleIndex,
  event: ChronicleEvent,
  leader: ReplicaId,
  index: number,
): readonly ReplicaId[] {
  return (
    event.replicaState?.awaited ??
    history.replicas.filter((id) => id === leader || confirmingEvent(history, event, leader, id, index) !== undefined)
  );
}

/** The last event up to and including `event` in which `leader` heard that `from` has the entries up to `index`. */
export function confirmingEvent(
  history: ChronicleIndex,
  event: ChronicleEvent,
  leader: ReplicaId,
  from: ReplicaId,
  index: number,
) {
  const isConfirmation = (receiveEvent: ChronicleEvent) => {
    const message = history.received(receiveEvent);
    const reply = contentOf(message, "appendReply");
    return message?.from === from && reply?.success === true && reply.matchIndex >= index;
  };
  return isConfirmation(event) ? event : history.last(leader, event, isConfirmation);
}

/** A step for the event that sent the message that `event` processed; empty if that event is not known. */
export function senderStep(history: ChronicleIndex, event: ChronicleEvent): readonly ExplanationStep[] {
  const sender = history.event(history.received(event)?.sentIn);
  return sender === undefined ? [] : [toExplanationStep(history, sender)];
}
