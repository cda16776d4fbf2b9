// Gives a simulated trial the times that a real run had. A simulated server serves as soon as it is restarted, whereas
// a real one is down until it has started.
import { after, earlier, later, type Micros, millis, seconds, toSeconds, ZERO } from "../../../src/base/units.ts";
import { configOfSetup, withRestartTime } from "../../../src/data/drill/clusterSetup.ts";
import { chooseBothDownTime, MIN_BOTH_DOWN_TIME } from "../../../src/data/drill/drillTiming.ts";
import type { FailureTask } from "../../../src/data/drill/drillTypes.ts";
import { FAILURES } from "../../../src/data/drill/failureTable.ts";
import { findAppliedPreset } from "../../../src/data/scenarios/databases/presetOptions.ts";
import type { RecordedRun } from "./recording.ts";

/** What a simulated trial may know about a real run. */
export type RunTimes = Pick<RecordedRun, "recovery" | "faultSeconds" | "restarts" | "searches">;

/** In the recordings without `restarts`, the rig waited this long before it launched a server again. */
const UNMEASURED_PAUSE = seconds(1);

function findLongest({ restarts }: RunTimes, time: "downSeconds" | "startSeconds"): Micros | undefined {
  return restarts && millis(Math.round(1_000 * Math.max(...restarts.map((restart) => restart[time]))));
}

/** A start that needs the metadata's leader includes the wait for an election, which the trial must find by itself. */
function withoutElectionWaits({ setup }: FailureTask, run: RunTimes): RunTimes {
  const usual = findAppliedPreset(setup)?.measuredRestartTime;
  if (usual === undefined || !configOfSetup(setup).cluster.metadata?.neededToStart) return run;
  const restarts = run.restarts?.map(({ host, downSeconds, startSeconds }) => {
    const wait = Math.max(0, startSeconds - toSeconds(usual));
    return { host, downSeconds: downSeconds - wait, startSeconds: startSeconds - wait };
  });
  return { ...run, restarts };
}

export function withRecordedTimes(task: FailureTask, recorded: RunTimes): FailureTask {
  const run = withoutElectionWaits(task, recorded);
  const { setup, failure, downtime } = task;
  const { victim, ending } = FAILURES[failure];
  const start = findLongest(run, "startSeconds") ?? findAppliedPreset(setup)?.measuredRestartTime ?? ZERO;
  const down = findLongest(run, "downSeconds") ?? after(earlier(downtime ?? UNMEASURED_PAUSE, UNMEASURED_PAUSE), start);
  if (downtime !== undefined) return { ...task, downtime: down };
  if (victim === "each") return { ...task, setup: withRestartTime(setup, down) };
  // Both servers are down only until the first has started, however long the second takes.
  const firstStart = findLongest({ ...run, restarts: run.restarts?.slice(0, 1) }, "startSeconds") ?? start;
  const bothDown = later(chooseBothDownTime(configOfSetup(setup)), after(MIN_BOTH_DOWN_TIME, firstStart));
  const timed = victim === "both" ? { ...task, setup: withRestartTime(setup, bothDown) } : task;
  // If writes recovered alone, the fault's length decides only what happens to searches.
  const hasSearches = run.searches !== undefined;
  if ((run.recovery === "alone" && !hasSearches) || run.faultSeconds === undefined) return timed;
  const endsWithStart = ending === "restart" || (hasSearches && victim === "both");
  return { ...timed, faultLength: after(seconds(run.faultSeconds), endsWithStart ? start : ZERO) };
}
