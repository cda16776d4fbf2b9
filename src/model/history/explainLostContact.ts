/** Steps that explain why a replica and the controller, or a leader and a follower, lost contact for a while. */

import { type Address, CONTROLLER, isReplica, type ReplicaId } from "../../base/ids.ts";
import { type Micros, micros } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import type { ControllerCommand } from "../protocol/faults/faultTable.ts";
import { type ChronicleIndex, findFact } from "./directCauses.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep, factStep, lostStep } from "./explainSilence.ts";

export interface Span {
  readonly since: Micros;
  readonly until: Micros;
}

export function spanBefore({ at }: ChronicleEvent, length: Micros): Span {
  return { since: micros(at - length), until: at };
}

export function commandSteps(history: ChronicleIndex, command: ChronicleEvent | undefined): readonly ExplanationStep[] {
  return command === undefined ? [] : [factStep(history, command, "commandDone")];
}

/** Without steps, points to the time before the chronicle, if there is such a time. */
export function orBeforeChronicle(
  history: ChronicleIndex,
  steps: readonly ExplanationStep[],
): readonly ExplanationStep[] {
  return steps.length > 0 || history.chronicle.from === 0 ? steps : [CAUSE_BEFORE_CHRONICLE];
}

/** The step for a fault, unless it had ended before the span. */
function faultSteps(history: ChronicleIndex, start: ChronicleEvent | undefined, end: ChronicleEvent | undefined) {
  return start !== undefined && end !== undefined && history.isBefore(start, end) ? [] : commandSteps(history, start);
}

/** The last time during the span at which no member led the controller, and the election that ended that time. */
function explainVacancy(history: ChronicleIndex, { since, until }: Span): readonly ExplanationStep[] {
  const findLast = (kind: "controllerStopped" | "controllerResumed") => {
    const matches = ({ at, fact }: ClusterEvent): boolean => fact.kind === kind && at <= until;
    const event = history.chronicle.events.findLast(({ facts }) => facts.some(matches));
    const fact = event?.facts.findLast(matches);
    return event && fact && { event, fact };
  };
  const [stop, resume] = [findLast("controllerStopped"), findLast("controllerResumed")];
  if (stop === undefined) return [];
  // A fault of a machine without a replica of this shard is not in the chronicle.
  const command = stop.event.trigger.kind === "command" && stop.event.at === stop.fact.at ? stop.event : undefined;
  const canElect = stop.fact.fact.kind === "controllerStopped" && stop.fact.fact.canElect;
  const vacancyStep: ExplanationStep = {
    claim: { kind: "controller", statement: { kind: "vacant", canElect } },
    event: command,
    because: commandSteps(history, command),
  };
  if (resume === undefined || resume.fact.sequence < stop.fact.sequence) return [vacancyStep];
  const { at, fact } = resume.fact;
  if (at < since) return [];
  const isElected = fact.kind === "controllerResumed" && fact.isElected;
  return [
    isElected
      ? { claim: { kind: "controller", statement: { kind: "timeoutsRestarted" } }, because: [vacancyStep] }
      : vacancyStep,
  ];
}

/** The command that kept a replica or the controller from running during some of the span. */
export function explainStop(
  history: ChronicleIndex,
  address: Address,
  { since, until }: Span,
): readonly ExplanationStep[] {
  if (!isReplica(address)) {
    const targetsAllMembers = ({ member }: ControllerCommand): boolean => member === undefined;
    const stop = history.lastCommand(["crashController", "pauseController"], until, targetsAllMembers);
    const steps = faultSteps(
      history,
      stop,
      history.lastCommand(["restartController", "resumeController"], since, targetsAllMembers),
    );
    return firstNonEmpty(steps, explainVacancy(history, { since, until }));
  }
  const stop = history.lastFault(["crash", "pause"], address, until);
  return faultSteps(history, stop, history.lastFault(["restart", "resume", "wipe"], address, since));
}

/** Why messages from `from` did not reach `to`: the sender had stopped, or the messages were lost. */
export function explainUnheard(
  history: ChronicleIndex,
  from: Address,
  to: Address,
  span: Span,
): readonly ExplanationStep[] {
  const stopSteps = explainStop(history, from, span);
  if (stopSteps.length > 0) return stopSteps;
  const lostMessages = history.chronicle.messages.filter(
    (message) =>
      message.from === from && message.to === to && message.arrivesAt >= span.since && message.sentAt < span.until,
  );
  return lostStep(history, lostMessages);
}

/** The commands that make `replica` slow or distant at the time `at`. */
export function explainSlowness(history: ChronicleIndex, replica: ReplicaId, at: Micros): readonly ExplanationStep[] {
  return (["slow", "distance", "disk"] as const).flatMap((kind) => {
    const event = history.lastFault([kind], replica, at);
    const command = findFact(event, "commandDone")?.command;
    const isActive =
      (command?.kind === "slow" && command.factor > 1) ||
      (command?.kind === "distance" && command.extra > 0) ||
      (command?.kind === "disk" && command.syncTime > 0 && !command.lies);
    return isActive ? commandSteps(history, event) : [];
  });
}

export function firstNonEmpty(...alternatives: readonly (readonly ExplanationStep[])[]): readonly ExplanationStep[] {
  return alternatives.find((steps) => steps.length > 0) ?? [];
}

/** Why `replica` got no timely answer from the controller. */
export function explainUnansweredPings(
  history: ChronicleIndex,
  replica: ReplicaId,
  span: Span,
): readonly ExplanationStep[] {
  return firstNonEmpty(
    [...explainStop(history, replica, span), ...explainStop(history, CONTROLLER, span)],
    [...explainUnheard(history, replica, CONTROLLER, span), ...explainUnheard(history, CONTROLLER, replica, span)],
    explainSlowness(history, replica, span.until),
  );
}

/** Why `follower` did not confirm the entries of `leader` promptly. */
export function explainLag(
  history: ChronicleIndex,
  leader: ReplicaId,
  follower: ReplicaId,
  span: Span,
): readonly ExplanationStep[] {
  const refusal = history.lastFault(["refuseWrites"], follower, span.until);
  return firstNonEmpty(
    explainStop(history, follower, span),
    faultSteps(history, refusal, history.lastFault(["acceptWrites"], follower, span.since)),
    [...explainUnheard(history, leader, follower, span), ...explainUnheard(history, follower, leader, span)],
    explainSlowness(history, follower, span.until),
  );
}
