/**
 * Replays the open run in the background and stores checkpoints, so that seeking to a past time needs only a short
 * replay. How the work is sliced does not affect the result.
 */
import type { Micros } from "../base/units.ts";
import { everyFewEvents } from "../model/cluster/run.ts";
import { Timeline } from "../model/history/checkpointTimeline.ts";
import { recordDiagrams } from "../model/history/diagramRecorder.ts";
import type { Replay } from "../model/history/replay.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import { hasShards } from "../model/shards/lazyFactory.ts";
import type { RealClock } from "./realClock.ts";

function createTimeline(inputs: RunInputs, dataset: DatasetContent): Timeline {
  const timeline = new Timeline(inputs, dataset);
  return hasShards(inputs.config) ? timeline : timeline.record(recordDiagrams());
}

export class Checkpointer {
  readonly timeline: Timeline;
  readonly #dataset: DatasetContent;
  readonly #clock: RealClock;
  #replay: Replay | undefined;

  constructor(
    inputs: RunInputs,
    dataset: DatasetContent,
    clock: RealClock,
    timeline = createTimeline(inputs, dataset),
  ) {
    this.timeline = timeline;
    this.#dataset = dataset;
    this.#clock = clock;
  }

  /** Creates a checkpointer for another branch of this run, reusing the existing checkpoints. */
  toward(inputs: RunInputs): Checkpointer {
    return new Checkpointer(inputs, this.#dataset, this.#clock, this.timeline.toward(inputs));
  }

  /** Call this when the commands change from `at` onwards. Discards a replay that has already passed that time. */
  follow(inputs: RunInputs, at: Micros): void {
    this.timeline.follow(inputs);
    if (this.#replay !== undefined && this.#replay.run.at > at) this.#replay = undefined;
  }

  /** Replays towards `until` for at most `budget` milliseconds of real time. Returns true once it is there. */
  advance(until: Micros, budget: number): boolean {
    const run = this.#replay?.run;
    if (run !== undefined && run.at >= until) return true;
    // This skips the part of the run that a seek has already covered with checkpoints.
    const replay = this.timeline.replayTo(until, run);
    for (const { state } of replay.run.clusters) monitorOf(state).endWaiting();
    this.#replay = replay;
    const end = this.#clock.now() + budget;
    const look = () => {
      this.timeline.look(replay.run);
      return this.#clock.now() >= end;
    };
    return replay.advance(everyFewEvents(look));
  }
}
