/**
 * Models the processor that a machine's replicas share. Messages from all shards queue in order of arrival. Timers fire
 * on time, but their messages leave only when the current work is done. With one shard, the replicas' own queues have
 * the same effect.
 */
import { assertDefined } from "../../base/assert.ts";
import { pow } from "../../base/deterministicMath.ts";
import { addTime, type Micros, maxTime, micros, minTime, seconds, timeBetween, ZERO } from "../../base/units.ts";

/** The work that a machine has done up to the time `at`. */
export interface LoadTotals {
  readonly at: Micros;
  /** Time that the machine was up, and time that it was busy. */
  readonly uptime: Micros;
  readonly worked: Micros;
  /** Recent utilisation: an exponential moving average with the half-life {@link LOAD_HALF_LIFE}. */
  readonly recentUtilization: number;
  /** Busy time in the {@link PEAK_WINDOW} that contains `at`, and in the busiest window so far. */
  readonly workedInWindow: number;
  readonly peakWorked: number;
}

const LOAD_HALF_LIFE = seconds(2);
/** Peak load is measured over consecutive windows of this length, counted from the start of the run. */
const PEAK_WINDOW = seconds(1);

export interface Processor {
  busyUntil: Micros;
  totals: LoadTotals;
  /**
   * The work scheduled for recent messages, oldest first. Finished work is kept briefly, because a whole window is
   * scheduled before its events are processed.
   */
  readonly load: { readonly arrivedAt: Micros; readonly beganAt: Micros; readonly busyUntil: Micros }[];
}

export function createProcessor(at: Micros): Processor {
  return {
    busyUntil: ZERO,
    totals: { at, uptime: ZERO, worked: ZERO, recentUtilization: 0, workedInWindow: 0, peakWorked: 0 },
    load: [],
  };
}

/** The work that a machine has done up to `at`, if no work has arrived since the last record of it. */
export function loadTotalsAt({ totals, busyUntil }: Processor, at: Micros, isUp: boolean): LoadTotals {
  if (at <= totals.at) return totals;
  const windowStart = findWindowStart(at);
  const earlierWork = totals.at >= windowStart ? totals.workedInWindow : 0;
  if (!isUp) return { ...totals, at, recentUtilization: 0, workedInWindow: earlierWork };
  const elapsed = timeBetween(totals.at, at);
  const workDuration = minTime(elapsed, maxTime(ZERO, timeBetween(totals.at, busyUntil)));
  const decayOver = (time: number) => pow(0.5, time / LOAD_HALF_LIFE);
  const utilization = 1 - (1 - totals.recentUtilization) * decayOver(workDuration);
  // The work is one stretch from `totals.at` on, so no later window holds more of it than the second window.
  const inFirstWindow = Math.min(workDuration, findWindowStart(totals.at) + PEAK_WINDOW - totals.at);
  const inSecondWindow = Math.min(workDuration - inFirstWindow, PEAK_WINDOW);
  return {
    at,
    uptime: addTime(totals.uptime, elapsed),
    worked: addTime(totals.worked, workDuration),
    recentUtilization: utilization * decayOver(elapsed - workDuration),
    workedInWindow: earlierWork + Math.max(0, totals.at + workDuration - Math.max(totals.at, windowStart)),
    peakWorked: Math.max(totals.peakWorked, totals.workedInWindow + inFirstWindow, inSecondWindow),
  };
}

/** The moving average starts at zero, so it is scaled up in a machine's first seconds. */
export function getRecentUtilization({ recentUtilization, uptime }: LoadTotals): number {
  return uptime === 0 ? 0 : Math.min(1, recentUtilization / (1 - pow(0.5, uptime / LOAD_HALF_LIFE)));
}

function findWindowStart(at: Micros): number {
  return Math.floor(at / PEAK_WINDOW) * PEAK_WINDOW;
}

/** A machine's mean and peak load, from 0 to 1. */
export function summarizeLoad({ uptime, worked, peakWorked }: LoadTotals): { busy: number; peakBusy: number } {
  const utilization = uptime === 0 ? 0 : worked / uptime;
  // A machine that was up for only part of a window would otherwise have a peak below its mean.
  return { busy: utilization, peakBusy: Math.max(utilization, peakWorked / PEAK_WINDOW) };
}

/** Adds the work on a message that has arrived; it takes the time `cost`. Returns the time at which it begins. */
export function addWork(processor: Processor, arrivedAt: Micros, cost: Micros): Micros {
  const beganAt = maxTime(processor.busyUntil, arrivedAt);
  if (cost > 0) {
    processor.totals = loadTotalsAt(processor, arrivedAt, true);
    processor.busyUntil = addTime(beganAt, cost);
    processor.load.push({ arrivedAt, beganAt, busyUntil: processor.busyUntil });
  }
  return beganAt;
}

function timeLeft(work: Processor["load"][number] | undefined, at: Micros): Micros {
  return work === undefined || work.busyUntil <= at ? ZERO : micros(work.busyUntil - at);
}

/** Time that a message which arrives at time `at` has to wait until the machine has done all earlier work. */
export function queueDelayAt({ load }: Processor, at: Micros): Micros {
  return timeLeft(
    load.findLast(({ arrivedAt }) => arrivedAt < at),
    at,
  );
}

/** Time until the machine has finished the piece of work that it is doing at time `at`. */
export function presentWorkLeft({ load }: Processor, at: Micros): Micros {
  const next = load.find(({ busyUntil }) => busyUntil > at);
  return next === undefined || next.beganAt >= at ? ZERO : timeLeft(next, at);
}

/** Number of messages that have arrived at time `at`, and wait until the machine gets to them. */
export function queueLengthAt({ load }: Processor, at: Micros): number {
  return load.filter(({ arrivedAt, beganAt }) => arrivedAt < at && beganAt > at).length;
}

/** Removes the record of work that no event from the time `at` on can ask about. */
export function forgetLoad({ load }: Processor, at: Micros): void {
  while (load[1] !== undefined && load[1].arrivedAt < at && assertDefined(load[0], "the oldest work").busyUntil <= at) {
    load.shift();
  }
}

/** Removes all work, because the machine has lost its memory at time `at`. `wasUp`: it ran until then. */
export function clearWork(processor: Processor, at: Micros, wasUp: boolean): void {
  processor.totals = loadTotalsAt(processor, at, wasUp);
  processor.busyUntil = ZERO;
  processor.load.length = 0;
}
