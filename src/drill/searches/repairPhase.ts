/** Places a fault within the interval between background repairs, so that a lucky timer cannot flatter a result. */
import { type Micros, seconds, ZERO } from "../../base/units.ts";
import { leaderlessConfigOf } from "../../model/protocol/config/effectiveConfig.ts";
import { chooseGrace, MAX_AWAITED_RECOVERY, roundUp, spreadEvenly } from "../drillTiming.ts";
import type { ScriptedRun } from "../scriptedRun.ts";
import { pickLargest } from "./wrongAnswers.ts";

/**
 * How long to postpone a fault that would end at `endsAt`. The timers start at random, so a fixed delay would be as
 * lucky as none. With the first seed, the fault therefore ends as the longest pause between two repairs begins, and
 * the other seeds spread out from there.
 */
export function chooseRepairDelay({ run, config }: ScriptedRun, endsAt: Micros): Micros {
  const { antiEntropy, antiEntropyInterval: interval } = leaderlessConfigOf(config.cluster);
  if (!antiEntropy || interval <= chooseGrace(config) || interval > MAX_AWAITED_RECOVERY) return ZERO;
  const wrap = (time: number): number => ((time % interval) + interval) % interval;
  const timers = [...run.replicas.values()].flatMap((replica) => (replica.role === "peer" ? [replica.compareAt] : []));
  const pauseAt = pickLargest(timers, (at) => Math.min(...timers.map((timer) => wrap(timer - at) || interval)));
  if (pauseAt === undefined || timers.length === 1) return ZERO;
  // At whole rates the clients' turns repeat after this time, so the fault still meets the same requests.
  const cycle = seconds(config.workload.clients);
  return roundUp(wrap(pauseAt - endsAt + interval * spreadEvenly(config.seed - 1)), cycle);
}
