/**
 * Follows one item on a copy of the open run, which has its own checkpoints. The copy is traced from time 0, so the
 * result is the same whenever the user began to follow, and the open run cannot be affected.
 */
import { present } from "../base/assert.ts";
import { deepEqual } from "../base/equality.ts";
import { after, earlier, type Micros, micros, NEVER } from "../base/units.ts";
import { everyFewEvents, getShard, type Run } from "../model/cluster/run.ts";
import { Timeline } from "../model/history/checkpointTimeline.ts";
import { Replay } from "../model/history/replay.ts";
import { buildFollowedItem } from "../model/observers/following/followedFrame.ts";
import type { ItemTrace, StepPosition } from "../model/observers/following/itemTrace.ts";
import { ItemTracer } from "../model/observers/following/itemTracer.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import { type FollowedItem, NEXT_STEP_HORIZON, type StepDirection } from "../model/protocol/following/followedItem.ts";
import type { RunInputs, RunMoment, SeekDestination } from "../model/protocol/session.ts";
import type { RealClock } from "./realClock.ts";
import { advanceInSlices } from "./timeSlices.ts";

/** What a frame shows. */
export interface ShownMoment {
  readonly inputs: RunInputs;
  readonly moment: RunMoment;
  readonly shard: number;
}

/** Labels that vanish after a seek disturb more than a late frame does, so the budget is then this many times larger. */
const SHOWN_BUDGET_FACTOR = 8;

function toDestination(shard: number, { at, event, isFault }: StepPosition): SeekDestination {
  return isFault ? at : { shard, event };
}

export class ItemFollower {
  readonly #id: string;
  readonly #dataset: DatasetContent;
  readonly #clock: RealClock;
  readonly #timeline: Timeline;
  readonly #tracers = new WeakMap<Run, readonly ItemTracer[]>();
  /** Counts across frames, because during playback a frame has only a few events. */
  readonly #isLookDue = everyFewEvents(() => true);
  #replay: Replay | undefined;
  /** True if the last frame had the item. */
  #isShown = false;
  /** Where the last search found no next step. */
  #end: ShownMoment | undefined;

  constructor(id: string, inputs: RunInputs, dataset: DatasetContent, clock: RealClock) {
    this.#id = id;
    this.#dataset = dataset;
    this.#clock = clock;
    this.#timeline = new Timeline(inputs, dataset).record({
      attach: (run, saved: readonly ItemTrace[] | undefined) => {
        for (const { state } of run.clusters) monitorOf(state).endWaiting();
        const tracers = run.clusters.map(
          ({ state }, shard) => new ItemTracer(state, id, structuredClone(saved?.[shard])),
        );
        this.#tracers.set(run, tracers);
      },
      save: (run) => structuredClone(this.#readTraces(run)),
    });
  }

  /** True if this follower can serve the item in the run of `inputs`, whatever its commands. */
  serves(id: string, { config }: RunInputs): boolean {
    return id === this.#id && deepEqual(config, this.#timeline.inputs.config);
  }

  /** Returns undefined if the copy needs more than `budgetMs` of real time to get there. The next call continues. */
  describe({ inputs, moment, shard }: ShownMoment, budgetMs: number): FollowedItem | undefined {
    const replay = this.#planReplay(inputs, moment);
    this.#replay = replay;
    const end = this.#clock.now() + budgetMs * (this.#isShown ? SHOWN_BUDGET_FACTOR : 1);
    const shouldStop = (): boolean => {
      if (!this.#isLookDue()) return false;
      this.#timeline.look(replay.run, moment);
      return this.#clock.now() >= end;
    };
    this.#isShown = replay.hasFound || replay.advance(shouldStop);
    if (!this.#isShown) return undefined;
    const item = this.#build(replay.run, shard);
    return this.#isEnd(inputs, moment) ? { ...item, isAtEnd: true } : item;
  }

  /** The step after or before the shown moment, unless it is at `limit` or later. */
  async findStep(shown: ShownMoment, direction: StepDirection, limit: Micros): Promise<SeekDestination | undefined> {
    const { inputs, moment } = shown;
    if (direction === "next" && this.#isEnd(inputs, moment)) return undefined;
    this.#adopt(inputs);
    const replay = this.#timeline.replayTo(moment);
    await advanceInSlices(this.#clock, (shouldStop) => replay.advance(shouldStop));
    const { run } = replay;
    if (direction === "back") {
      this.#end = undefined;
      const { shard, stepCount, isAtStep } = this.#build(run, shown.shard);
      const { steps } = present(this.#readTraces(run)[shard], "a trace");
      const previous = steps.get(isAtStep ? stepCount - 1 : stepCount);
      return previous && toDestination(shard, previous);
    }
    const counts = this.#readTraces(run).map(({ stepCount }) => stepCount);
    const findNext = (): SeekDestination | undefined =>
      this.#readTraces(run).flatMap(({ steps }, shard) => {
        const next = steps.get((counts[shard] ?? 0) + 1);
        return next === undefined ? [] : toDestination(shard, next);
      })[0];
    // Back crosses any gap between the user's commands, so Next step has to cross it too.
    const from = Math.max(moment.at, inputs.commands.findLast(({ script }) => script !== true)?.at ?? 0);
    const ahead = new Replay(inputs, this.#dataset, earlier(after(micros(from), NEXT_STEP_HORIZON), limit), run);
    const hasFound = (): boolean => findNext() !== undefined;
    const isDone = everyFewEvents(hasFound);
    await advanceInSlices(this.#clock, (shouldStop) => ahead.advance(() => isDone() || shouldStop()) || hasFound());
    if (!hasFound() && ahead.end < limit) this.#end = shown;
    return findNext();
  }

  #isEnd(inputs: RunInputs, moment: RunMoment): boolean {
    return this.#end?.inputs === inputs && deepEqual(this.#end.moment, moment);
  }

  #planReplay(inputs: RunInputs, moment: RunMoment): Replay {
    this.#adopt(inputs);
    const last = this.#replay;
    if (last?.hasFound && deepEqual(last.to, moment)) return last;
    // A request leaves in the instant of its command, within which a timeline would not continue a run.
    return last?.run.at === moment.at && last.run.totalEvents < (moment.events ?? 0)
      ? new Replay(inputs, this.#dataset, moment, last.run)
      : this.#timeline.replayTo(moment, last?.run);
  }

  /** Keeps the copy if the commands have changed only in its future. */
  #adopt(inputs: RunInputs): void {
    const before = this.#timeline.inputs;
    if (inputs === before) return;
    this.#timeline.follow(inputs);
    const run = this.#replay?.run;
    if (run === undefined) return;
    const taken = run.commands.length;
    const hasSamePast = deepEqual(inputs.commands.slice(0, taken), before.commands.slice(0, taken));
    if (!hasSamePast || (inputs.commands[taken]?.at ?? NEVER) < run.nextCommandAt) this.#replay = undefined;
  }

  #readTraces(run: Run): readonly ItemTrace[] {
    return present(this.#tracers.get(run), "a run's tracers").map((tracer) => tracer.read());
  }

  #build(run: Run, shownShard: number): FollowedItem {
    const traces = this.#readTraces(run);
    const home = traces.findIndex(({ records }) => records.length > 0);
    const shard = home < 0 ? shownShard : home;
    return buildFollowedItem(getShard(run, shard).state, present(traces[shard], "a trace"), shard, run.at);
  }
}
