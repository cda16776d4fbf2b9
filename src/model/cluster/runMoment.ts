/**
 * Finds an exact point within one instant. An instant begins with its scheduled faults and commands, and ends with its
 * events. A run can stand after any of them. Some do not count as events, so only the run hash tells the points apart.
 */
import { addTime, micros } from "../../base/units.ts";
import type { RunMoment } from "../protocol/session.ts";
import type { Run } from "./run.ts";

export function isAtMoment(run: Run, { at, eventCount, hash }: RunMoment): boolean {
  return run.at === at && run.totalEvents === eventCount && run.hash() === hash;
}

/** True if `moment` may still lie ahead in its instant, whose commands the run has taken. */
export function isBeforeMoment(run: Run, { at, eventCount = 0, hash }: RunMoment): boolean {
  if (run.dueAt > at || run.totalEvents > eventCount) return false;
  return run.totalEvents < eventCount || (hash !== undefined && run.hash() !== hash);
}

/** Processes the events of the moment's instant that come before it. The run must have reached that instant. */
export function stepToMoment(run: Run, moment: RunMoment): void {
  while (isBeforeMoment(run, moment)) {
    if (run.totalEvents !== moment.eventCount) run.step();
    // A message to a dead replica changes only the hash, and a sharded run's step would go past it.
    else run.runUntil(addTime(moment.at, micros(1)), () => true);
  }
}
