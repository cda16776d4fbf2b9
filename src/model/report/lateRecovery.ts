/** Finds out whether a failed attempt at an overload puzzle only needed more time. */
import { addTime, type Micros, micros, seconds } from "../../base/units.ts";
import type { LocalCluster } from "../cluster/run.ts";
import { inspectQueues } from "../observers/overload/loadHistoryRecorder.ts";
import { GOODPUT_WINDOW } from "../protocol/overload/overload.ts";

const MAX_OVERTIME = seconds(300);

function countAbandoned(cluster: LocalCluster): number {
  return inspectQueues(cluster).reduce((sum, { abandoned }) => sum + abandoned, 0);
}

/**
 * Continues the run from `until` for as long as its backlog shrinks, and returns the extra time that the goal needed.
 * `runAndCheckGoal` advances `cluster` to the given time.
 */
export function findLateRecovery(
  cluster: LocalCluster,
  until: Micros,
  runAndCheckGoal: (at: Micros) => boolean,
): Micros | undefined {
  for (let overtime: number = GOODPUT_WINDOW; overtime <= MAX_OVERTIME; overtime += GOODPUT_WINDOW) {
    const backlog = countAbandoned(cluster);
    if (runAndCheckGoal(addTime(until, micros(overtime)))) return micros(overtime);
    if (countAbandoned(cluster) >= backlog) return undefined;
  }
  return undefined;
}
