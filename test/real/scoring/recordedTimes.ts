// Gives a simulated trial the times that a real run had. A simulated server serves as soon as it is restarted, whereas
// a real one is down until it has started.
import {
  addTime,
  type Micros,
  maxTime,
  millis,
  minTime,
  NEVER,
  seconds,
  toSeconds,
  ZERO,
} from "../../../src/base/units.ts";
import { findAppliedPreset } from "../../../src/data/scenarios/databases/presetOptions.ts";
import { configOfSetup, withRestartTime } from "../../../src/drill/clusterSetup.ts";
import { chooseBothDownTime, MIN_BOTH_DOWN_TIME } from "../../../src/drill/drillTiming.ts";
import type { ClusterSetup, FailureTask } from "../../../src/drill/drillTypes.ts";
import { FAILURES } from "../../../src/drill/failureTable.ts";
import type { Restart } from "../rig/layout.ts";
import type { RecordedRun } from "./recording.ts";

/** What a simulated trial may know about a real run. */
export type RunTimes = Pick<RecordedRun, "recovery" | "faultSeconds" | "restarts" | "searches">;

/** In the recordings without `restarts`, the rig waited this long before it launched a server again. */
const UNMEASURED_PAUSE = seconds(1);

function findLongest({ restarts }: RunTimes, time: "downSeconds" | "startSeconds"): Micros | undefined {
  return restarts && millis(Math.round(1_000 * Math.max(...restarts.map((restart) => restart[time]))));
}

/** Cassandra's logs show that a node takes writes from its peers for this long before it answers a client. */
const CASSANDRA_PEER_LEAD_SECONDS = 8;

/** The part of a real start after which a simulated server is back. */
export function findStartSeconds(setup: ClusterSetup, { startSeconds }: Restart): number {
  const lead = findAppliedPreset(setup)?.name === "cassandra" ? CASSANDRA_PEER_LEAD_SECONDS : 0;
  return Math.max(0, startSeconds - lead);
}

/** A start that needs the metadata's leader includes the wait for an election, which the trial must find by itself. */
function shortenRestart(setup: ClusterSetup, restart: Restart): Restart {
  const usual = configOfSetup(setup).cluster.metadata?.neededToStart && findAppliedPreset(setup)?.measuredRestartTime;
  const startSeconds = Math.min(findStartSeconds(setup, restart), toSeconds(usual || NEVER));
  return { ...restart, startSeconds, downSeconds: restart.downSeconds - restart.startSeconds + startSeconds };
}

export function withRecordedTimes(task: FailureTask, recorded: RunTimes): FailureTask {
  const run = { ...recorded, restarts: recorded.restarts?.map((restart) => shortenRestart(task.setup, restart)) };
  const { setup, failure, downtime } = task;
  const { victim, ending } = FAILURES[failure];
  const start = findLongest(run, "startSeconds") ?? findAppliedPreset(setup)?.measuredRestartTime ?? ZERO;
  const down =
    findLongest(run, "downSeconds") ?? addTime(minTime(downtime ?? UNMEASURED_PAUSE, UNMEASURED_PAUSE), start);
  if (downtime !== undefined) return { ...task, downtime: down };
  if (victim === "each") return { ...task, setup: withRestartTime(setup, down) };
  // Both servers are down only until the first has started, however long the second takes.
  const firstStart = findLongest({ ...run, restarts: run.restarts?.slice(0, 1) }, "startSeconds") ?? start;
  const bothDown = maxTime(chooseBothDownTime(configOfSetup(setup)), addTime(MIN_BOTH_DOWN_TIME, firstStart));
  const timed = victim === "both" ? { ...task, setup: withRestartTime(setup, bothDown) } : task;
  // If writes recovered alone, the fault's length decides only what happens to searches.
  const hasSearches = run.searches !== undefined;
  if ((run.recovery === "alone" && !hasSearches) || run.faultSeconds === undefined) return timed;
  const endsWithStart = ending === "restart" || (hasSearches && victim === "both");
  return { ...timed, faultLength: addTime(seconds(run.faultSeconds), endsWithStart ? start : ZERO) };
}
