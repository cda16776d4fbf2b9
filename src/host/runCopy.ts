/** A copy of the open run that follows its clock in time slices, so that the run itself keeps playing. */
import { deepEqual } from "../base/equality.ts";
import type { Micros } from "../base/units.ts";
import { everyFewEvents, type Run } from "../model/cluster/run.ts";
import type { Timeline } from "../model/history/checkpointTimeline.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import type { TimedCommand } from "../model/protocol/commands.ts";
import type { RealClock } from "./realClock.ts";
import { advanceInSlices } from "./timeSlices.ts";

export class RunCopy {
  readonly timeline: Timeline;
  readonly #clock: RealClock;
  #last: { readonly run: Run; readonly commands: readonly TimedCommand[] } | undefined;

  constructor(timeline: Timeline, clock: RealClock) {
    this.timeline = timeline;
    this.#clock = clock;
  }

  /** Continues the copy, or restores a checkpoint if that is closer. Calls must not overlap. */
  async moveTo(at: Micros): Promise<Run> {
    const { timeline } = this;
    const { inputs } = timeline;
    const near = this.#findRunOnBranch(inputs.commands);
    if (near?.at === at && inputs.commands[near.commands.length]?.at !== at) return near;
    this.#last = undefined;
    const replay = timeline.replayTo(at, near);
    const { run } = replay;
    monitorOf(run.state).endWaiting();
    const keepCheckpoints = everyFewEvents(() => {
      // The run may branch between two slices, and it may not have processed the copy's last instant yet.
      if (timeline.inputs === inputs && run.at + 1 < at) timeline.look(run);
      return false;
    });
    await advanceInSlices(this.#clock, (shouldStop) => replay.advance(() => keepCheckpoints() || shouldStop()));
    this.#last = { run, commands: inputs.commands };
    return run;
  }

  #findRunOnBranch(commands: readonly TimedCommand[]): Run | undefined {
    if (this.#last === undefined) return undefined;
    const { run, commands: before } = this.#last;
    const taken = run.commands.length;
    if (run.at > (commands[taken]?.at ?? run.at)) return undefined;
    return commands === before || deepEqual(commands.slice(0, taken), before.slice(0, taken)) ? run : undefined;
  }
}
