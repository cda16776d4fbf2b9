/**
 * The machine on which a replica's program runs: one thing at a time, perhaps paused, slow or with a wrong clock, and
 * with a disk that takes a while. Without faults and costs it changes nothing.
 */

import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, ZERO } from "../../base/units.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import { SLOW_COST } from "../protocol/faults/slowdown.ts";
import { entryCountOf, type Message } from "../protocol/network/messages.ts";
import type { Effect, FaultConditions, ReplicaInput } from "../protocol/replication/step.ts";
import { type SearchCosts, searchesTakeTime, searchTime } from "../protocol/search/searchTime.ts";
import { dropExpiredReads, enqueueInput, isLateWrite } from "./inbox.ts";
import { applyPause, handleIndexTimer } from "./indexRebuild.ts";
import { type DeferredEffects, hasSlowSync, type MachineState, type ReplicaProgram } from "./machineState.ts";
import { releaseAt } from "./timerScheduling.ts";

/** Processes one input at time `at`, or makes it wait. Changes the state in place and returns the effects. */
export function processInput<State extends MachineState>(
  program: ReplicaProgram<State>,
  state: State,
  input: ReplicaInput,
  at: Micros,
): readonly Effect[] {
  const effects = takeInput(program, state, input, at);
  state.queueDelay = queueDelay(state, at);
  return effects;
}

function queueDelay({ inbox, busyUntil }: MachineState, at: Micros): Micros {
  const first = inbox[0];
  if (first !== undefined) return micros(maxTime(busyUntil, at) - first.at);
  return busyUntil > at ? micros(busyUntil - at) : ZERO;
}

function takeInput<State extends MachineState>(
  program: ReplicaProgram<State>,
  state: State,
  input: ReplicaInput,
  at: Micros,
): readonly Effect[] {
  switch (input.kind) {
    case "conditions":
      return changeConditions(state, input.conditions, at);
    case "timer":
      return timer(program, state, input, at);
    default:
      return isOccupied(state, at) ? enqueueInput(state, input, at) : work(program, state, input, at);
  }
}

/** True if an input has to wait: for work in progress, for earlier inputs, or for effects that are due now. */
function isOccupied(state: MachineState, at: Micros): boolean {
  if (state.conditions.paused || state.busyUntil > at) return true;
  return state.inbox.length > 0 || releaseAt(state) <= at;
}

function changeConditions(state: MachineState, conditions: FaultConditions, at: Micros): readonly Effect[] {
  const hasResumed = state.conditions.paused && !conditions.paused;
  // A shorter lag makes entries overdue, and their timer must not fire in the past.
  if (conditions.applyDelay !== state.conditions.applyDelay) state.busyUntil = maxTime(state.busyUntil, at);
  state.conditions = conditions;
  const { indexRebuild } = state;
  if (indexRebuild !== undefined) indexRebuild.progress = applyPause(indexRebuild.progress, conditions.paused, at);
  // Effects that were due during the pause leave now.
  if (hasResumed) {
    state.resumedAt = at;
    state.busyUntil = maxTime(state.busyUntil, at);
    state.deferred = state.deferred.map((deferred) => ({ ...deferred, at: maxTime(deferred.at, at) }));
  }
  return [];
}

function timer<State extends MachineState>(
  program: ReplicaProgram<State>,
  state: State,
  input: Extract<ReplicaInput, { kind: "timer" }>,
  at: Micros,
): readonly Effect[] {
  if (input.timer === "release") return release(program, state, at);
  if (input.timer === "index") return handleIndexTimer(state);
  if (input.timer !== "work") return work(program, state, input, at);
  const count = dropExpiredReads(state, at);
  const next = state.inbox.shift();
  const effects = next === undefined || isLateWrite(state, next, at) ? [] : work(program, state, next.input, at);
  return count === 0 ? effects : [{ kind: "report", event: { kind: "readsExpired", count } }, ...effects];
}

type Costs = SearchCosts & Pick<ClusterConfig, "processingCost">;

/** Virtual time that the replica `id` needs to process a message. */
export function workTime(
  costs: Costs,
  id: ReplicaId,
  { slowFactor }: FaultConditions,
  message: Message,
  isRebuilding: boolean,
): Micros {
  const { processingCost } = costs;
  const chargesForSearches = searchesTakeTime(costs);
  if (processingCost === 0 && !chargesForSearches && slowFactor === 1) return ZERO;
  const costPerMessage = processingCost === 0 && slowFactor !== 1 ? SLOW_COST : processingCost;
  const work = micros(costPerMessage * slowFactor * (1 + entryCountOf(message)));
  const k = chargesForSearches ? neighboursAsked(message) : undefined;
  return k === undefined ? work : micros(work + searchTime(costs, id, k, isRebuilding) * slowFactor);
}

/** Number of items that a message asks a replica to search for; undefined if it asks for no search. */
function neighboursAsked(message: Message): number | undefined {
  if (message.kind === "askNearest") return message.k;
  return "question" in message && message.question.kind === "search" ? message.question.k : undefined;
}

function work<State extends MachineState>(
  program: ReplicaProgram<State>,
  state: State,
  input: ReplicaInput,
  at: Micros,
): readonly Effect[] {
  // The replica's own timers take no time.
  const cost =
    input.kind === "message"
      ? workTime(state.config, state.id, state.conditions, input.message, state.indexRebuild !== undefined)
      : ZERO;
  // A sync may end while the replica is busy. Messages that follow from it leave when the work is done.
  const doneAt = addTime(maxTime(state.busyUntil, at), cost);
  const effects = program.effectsOf(state, input, at);
  if (cost > 0) state.busyUntil = doneAt;
  if (!hasSlowSync(state)) {
    program.markAllSynced(state);
    return leaveAt(state, effects, at, doneAt);
  }
  const { effects: prompt, sync } = program.beginSync(state, effects, at, doneAt);
  if (sync !== undefined) defer(state, { at: sync.endsAt, effects: sync.effects, endsSync: true });
  return leaveAt(state, prompt, at, doneAt);
}

/** Returns the effects that happen now, at time `at`. Messages are deferred until the work ends at `doneAt`. */
function leaveAt(state: MachineState, effects: readonly Effect[], at: Micros, doneAt: Micros): readonly Effect[] {
  if (doneAt === at) return effects;
  const sends = effects.filter((effect) => effect.kind === "send");
  if (sends.length > 0) defer(state, { at: doneAt, effects: sends, endsSync: false });
  return effects.filter((effect) => effect.kind !== "send");
}

/** Inserts deferred effects in order of time; effects that are due at the same instant keep their order. */
function defer(state: MachineState, deferred: DeferredEffects): void {
  let position = state.deferred.length;
  while (position > 0 && (state.deferred[position - 1]?.at ?? ZERO) > deferred.at) position -= 1;
  state.deferred.splice(position, 0, deferred);
}

/** Returns the deferred effects that are due, and tells the replica's program if they end a sync. */
function release<State extends MachineState>(
  program: ReplicaProgram<State>,
  state: State,
  at: Micros,
): readonly Effect[] {
  const first = state.deferred.shift();
  if (first === undefined) return [];
  if (!first.endsSync) return first.effects;
  program.endSync(state);
  return [...first.effects, ...work(program, state, { kind: "timer", timer: "release" }, at)];
}
