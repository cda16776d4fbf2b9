/**
 * The processor of each machine, which the copies on it share. If work costs time, messages wait until the machine is
 * free, in the order of arrival over all shards. Timers are not delayed, as in a single cluster, but the messages that
 * they cause leave when the present work is done. With one shard the copies' own queues have the same effect.
 */
import { present } from "../../base/assert.ts";
import { pow } from "../../base/exactMath.ts";
import { after, between, earlier, later, type Micros, micros, seconds, ZERO } from "../../base/units.ts";

/** The work that a machine has done up to the instant `at`. */
export interface Effort {
  readonly at: Micros;
  /** Time that the machine was up, and time that it was busy. */
  readonly upFor: Micros;
  readonly worked: Micros;
  /** Share of the time that the machine was busy lately: what is {@link FADES_IN} old counts half. */
  readonly lately: number;
}

const FADES_IN = seconds(2);

export interface Processor {
  busyUntil: Micros;
  effort: Effort;
  /**
   * The work on each of the last messages, the oldest first, one after the other. Finished work is kept for a while: it
   * is planned for a whole window of time, and the events in that window ask about it later.
   */
  readonly load: { readonly arrivedAt: Micros; readonly beganAt: Micros; readonly busyUntil: Micros }[];
}

/** The processor of a machine that starts at the instant `at`. */
export function newProcessor(at: Micros): Processor {
  return { busyUntil: ZERO, effort: { at, upFor: ZERO, worked: ZERO, lately: 0 }, load: [] };
}

/** The work that a machine has done up to `at`, if no work has arrived since the last record of it. */
export function effortAt({ effort, busyUntil }: Processor, at: Micros, isUp: boolean): Effort {
  if (at <= effort.at) return effort;
  if (!isUp) return { ...effort, at, lately: 0 };
  const passed = between(effort.at, at);
  const worked = earlier(passed, later(ZERO, between(effort.at, busyUntil)));
  const left = (time: number) => pow(0.5, time / FADES_IN);
  const busy = 1 - (1 - effort.lately) * left(worked);
  return {
    at,
    upFor: after(effort.upFor, passed),
    worked: after(effort.worked, worked),
    lately: busy * left(passed - worked),
  };
}

/** Adds the work on a message that has arrived; it takes the time `cost`. Returns the instant at which it begins. */
export function addWork(processor: Processor, arrivedAt: Micros, cost: Micros): Micros {
  const beganAt = later(processor.busyUntil, arrivedAt);
  if (cost > 0) {
    processor.effort = effortAt(processor, arrivedAt, true);
    processor.busyUntil = after(beganAt, cost);
    processor.load.push({ arrivedAt, beganAt, busyUntil: processor.busyUntil });
  }
  return beganAt;
}

function timeLeft(work: Processor["load"][number] | undefined, at: Micros): Micros {
  return work === undefined || work.busyUntil <= at ? ZERO : micros(work.busyUntil - at);
}

/** Time that a message which arrives at the instant `at` has to wait until the machine has done all earlier work. */
export function lateBy({ load }: Processor, at: Micros): Micros {
  return timeLeft(
    load.findLast(({ arrivedAt }) => arrivedAt < at),
    at,
  );
}

/** Time until the machine has finished the piece of work that it is doing at the instant `at`. */
export function presentWorkLeft({ load }: Processor, at: Micros): Micros {
  const next = load.find(({ busyUntil }) => busyUntil > at);
  return next === undefined || next.beganAt >= at ? ZERO : timeLeft(next, at);
}

/** Number of messages that have arrived at the instant `at`, and wait until the machine gets to them. */
export function waitingAt({ load }: Processor, at: Micros): number {
  return load.filter(({ arrivedAt, beganAt }) => arrivedAt < at && beganAt > at).length;
}

/** Removes the record of work that no event from the instant `at` on can ask about. */
export function forgetLoad({ load }: Processor, at: Micros): void {
  while (load[1] !== undefined && load[1].arrivedAt < at && present(load[0], "the oldest work").busyUntil <= at) {
    load.shift();
  }
}

/** Removes all work, because the machine has lost its memory at the instant `at`. `wasUp`: it ran until then. */
export function clearWork(processor: Processor, at: Micros, wasUp: boolean): void {
  processor.effort = effortAt(processor, at, wasUp);
  processor.busyUntil = ZERO;
  processor.load.length = 0;
}
