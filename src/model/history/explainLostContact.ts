/** Steps that explain why a replica and the controller, or a leader and a follower, lost contact for a while. */

import { type Address, CONTROLLER, isReplica, type ReplicaId } from "../../base/ids.ts";
import { type Micros, micros } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import type { ControllerCommand } from "../protocol/faults/faultTable.ts";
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

/** The last time during the span at which no member led the controller, and the election that ended that time. */
function explainVacancy(past: ChronicleIndex, { since, until }: Span): readonly ExplanationStep[] {
  const findLast = (kind: "controllerStopped" | "controllerResumed") => {
    const matches = ({ at, fact }: ClusterEvent): boolean => fact.kind === kind && at <= until;
    const event = past.chronicle.events.findLast(({ facts }) => facts.some(matches));
    const fact = event?.facts.findLast(matches);
    return event && fact && { event, fact };
  };
  const [stop, resumed] = [findLast("controllerStopped"), findLast("controllerResumed")];
  if (stop === undefined) return [];
  // A fault of a machine without a replica of this shard is not in the chronicle.
  const command = stop.event.trigger.kind === "command" && stop.event.at === stop.fact.at ? stop.event : undefined;
  const canElect = stop.fact.fact.kind === "controllerStopped" && stop.fact.fact.canElect;
  const stopped: ExplanationStep = {
    claim: { kind: "controller", statement: { kind: "vacant", canElect } },
    event: command,
    because: commandSteps(past, command),
  };
  if (resumed === undefined || resumed.fact.sequence < stop.fact.sequence) return [stopped];
  const { at, fact } = resumed.fact;
  if (at < since) return [];
  const isElected = fact.kind === "controllerResumed" && fact.isElected;
  return [
    isElected
      ? { claim: { kind: "controller", statement: { kind: "timeoutsRestarted" } }, because: [stopped] }
      : stopped,
  ];
}

/** The command that kept a replica or the controller from running during some of the span. */
export function explainStop(past: ChronicleIndex, who: Address, { since, until }: Span): readonly ExplanationStep[] {
  if (!isReplica(who)) {
    const isWhole = ({ member }: ControllerCommand): boolean => member === undefined;
    const stop = past.lastCommand(["crashController", "pauseController"], until, isWhole);
    const steps = faultSteps(past, stop, past.lastCommand(["restartController", "resumeController"], since, isWhole));
    return firstFound(steps, explainVacancy(past, { since, until }));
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
