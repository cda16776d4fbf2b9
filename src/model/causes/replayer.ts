/** Advances copies of a run. The work is a generator that yields when asked to, so that a host can slice or drop it. */
import type { Micros } from "../../base/units.ts";
import type { Run } from "../cluster/run.ts";
import type { Timeline } from "../history/checkpointTimeline.ts";
import { Replay } from "../history/replay.ts";
import { monitorOf } from "../observers/monitor.ts";
import type { DatasetContent } from "../protocol/dataset.ts";

export type Work<Result> = Generator<void, Result, void>;

export class Replayer {
  readonly timeline: Timeline;
  readonly dataset: DatasetContent;
  /** The number of changed runs that have been judged. */
  replayCount = 0;
  shouldPause: () => boolean = () => false;

  constructor(timeline: Timeline, dataset: DatasetContent) {
    this.timeline = timeline;
    this.dataset = dataset;
  }

  /** A copy of the run without observers, after all events before `at` and all commands at `at`. */
  *restore(at: Micros): Work<Run> {
    const { run } = this.timeline.replayTo(at);
    run.state.observer = undefined;
    monitorOf(run.state).endWaiting();
    yield* this.advance(run, at);
    return run;
  }

  *advance(run: Run, to: Micros, inputs = this.timeline.inputs): Work<void> {
    const replay = new Replay(inputs, this.dataset, to, run);
    while (!replay.advance(() => this.shouldPause())) yield;
  }
}
