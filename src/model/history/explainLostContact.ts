/** Steps that explain why a replica and the controller, or a leader and a follower, lost contact for a while. */
import { type Address, CONTROLLER, isReplica, type ReplicaId } from "../../base/ids.ts";
import { type Micros, micros } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/chronicle.ts";
import { type ChronicleIndex, factOf } from "./directCauses.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep, factStep, lostStep } from "./explainSilence.ts";

export interface Span {
  readonly since: Micros;
  readonly until: Micros;
}

export function spanBefore({ at }: ChronicleEvent, length: Micros): Span {
  return { since: micros(at - length), until: at };
}

export function commandSteps(past: ChronicleIndex, command: ChronicleEvent | undefined): readonly ExplanationStep[] {
  return command === undefined ? [] : [factStep(past, command, "commandDone")];
}

/** Without steps, points to the time before the chronicle, if there is such a time. */
export function orEarlier(past: ChronicleIndex, steps: readonly ExplanationStep[]): readonly ExplanationStep[] {
  return steps.length > 0 || past.chronicle.from === 0 ? steps : [CAUSE_BEFORE_CHRONICLE];
}

/** The step for a fault, unless it had ended before the span. */
function faultSteps(past: ChronicleIndex, start: ChronicleEvent | undefined, end: ChronicleEvent | undefined) {
  return start !== undefined && end !== undefined && past.isBefore(start, end) ? [] : commandSteps(past, start);
}

/** The command that kept a replica or the controller from running during some of the span. */
export function explainStop(past: ChronicleIndex, who: Address, { since, until }: Span): readonly ExplanationStep[] {
  if (!isReplica(who)) {
    const stop = past.lastCommand(["crashController", "pauseController"], until, () => true);
    return faultSteps(
      past,
      stop,
      past.lastCommand(["restartController", "resumeController"], since, () => true),
    );
  }
  const stop = past.lastFault(["crash", "pause"], who, until);
  return faultSteps(past, stop, past.lastFault(["restart", "resume", "wipe"], who, since));
}

/** Why messages from `from` did not reach `to`: the sender had stopped, or the messages were lost. */
export function explainUnheard(
  past: ChronicleIndex,
  from: Address,
  to: Address,
  span: Span,
): readonly ExplanationStep[] {
  const stopped = explainStop(past, from, span);
  if (stopped.length > 0) return stopped;
  const lost = past.chronicle.messages.filter(
    (one) => one.from === from && one.to === to && one.arrivesAt >= span.since && one.sentAt < span.until,
  );
  return lostStep(past, lost);
}

/** The commands that make `who` slow or distant at the time `at`. */
export function explainSlowness(past: ChronicleIndex, who: ReplicaId, at: Micros): readonly ExplanationStep[] {
  return (["slow", "distance", "disk"] as const).flatMap((kind) => {
    const event = past.lastFault([kind], who, at);
    const command = factOf(event, "commandDone")?.command;
    const isActive =
      (command?.kind === "slow" && command.factor > 1) ||
      (command?.kind === "distance" && command.extra > 0) ||
      (command?.kind === "disk" && command.syncTime > 0 && !command.lies);
    return isActive ? commandSteps(past, event) : [];
  });
}

export function firstFound(...alternatives: readonly (readonly ExplanationStep[])[]): readonly ExplanationStep[] {
  return alternatives.find((steps) => steps.length > 0) ?? [];
}

/** Why `who` got no timely answer from the controller. */
export function explainUnansweredPings(past: ChronicleIndex, who: ReplicaId, span: Span): readonly ExplanationStep[] {
  return firstFound(
    [...explainStop(past, who, span), ...explainStop(past, CONTROLLER, span)],
    [...explainUnheard(past, who, CONTROLLER, span), ...explainUnheard(past, CONTROLLER, who, span)],
    explainSlowness(past, who, span.until),
  );
}

/** Why `follower` did not confirm the entries of `leader` promptly. */
export function explainLag(
  past: ChronicleIndex,
  leader: ReplicaId,
  follower: ReplicaId,
  span: Span,
): readonly ExplanationStep[] {
  const refusal = past.lastFault(["refuseWrites"], follower, span.until);
  return firstFound(
    explainStop(past, follower, span),
    faultSteps(past, refusal, past.lastFault(["acceptWrites"], follower, span.since)),
    [...explainUnheard(past, leader, follower, span), ...explainUnheard(past, follower, leader, span)],
    explainSlowness(past, follower, span.until),
  );
}
