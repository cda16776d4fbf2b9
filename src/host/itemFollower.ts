/**
 * Follows one item on a copy of the open run, which has its own checkpoints. The copy is traced from time 0, so the
 * result is the same whenever the user began to follow, and the open run cannot be affected.
 */
import { assertDefined } from "../base/assert.ts";
import { deepEqual } from "../base/equality.ts";
import { NEVER } from "../base/units.ts";
import { getShard, type Run, throttleCheck } from "../model/cluster/run.ts";
import { Timeline } from "../model/history/checkpointTimeline.ts";
import { Replay } from "../model/history/replay.ts";
import { buildFollowedItem } from "../model/observers/following/followedFrame.ts";
import type { ItemTrace } from "../model/observers/following/itemTrace.ts";
import { ItemTracer, type SavedTrace } from "../model/observers/following/itemTracer.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { FollowedItem } from "../model/protocol/following/followedItem.ts";
import type { ItemSteps, ItemStepsQuestion } from "../model/protocol/following/itemSteps.ts";
import type { RunInputs, RunMoment } from "../model/protocol/session.ts";
import type { RealClock } from "./realClock.ts";
import type { ShardStep, StepSource } from "./stepSearch.ts";

/** What a frame shows. */
export interface ShownMoment {
  readonly inputs: RunInputs;
  readonly moment: RunMoment;
  readonly shard: number;
}

/** Labels that vanish after a seek disturb more than a late frame does, so the budget is then this many times larger. */
const SHOWN_BUDGET_FACTOR = 8;

export class ItemFollower {
  readonly #id: string;
  readonly #dataset: DatasetContent;
  readonly #clock: RealClock;
  readonly #timeline: Timeline;
  readonly #tracers = new WeakMap<Run, readonly ItemTracer[]>();
  /** Counts across frames, because during playback a frame has only a few events. */
  readonly #isCheckDue = throttleCheck(() => true);
  #replay: Replay | undefined;
  /** The moment that was asked for last. */
  #lastMoment: ShownMoment | undefined;
  /** True if the last frame had the item. */
  #isShown = false;

  constructor(id: string, inputs: RunInputs, dataset: DatasetContent, clock: RealClock) {
    this.#id = id;
    this.#dataset = dataset;
    this.#clock = clock;
    this.#timeline = new Timeline(inputs, dataset).record({
      attach: (run, savedTraces: readonly SavedTrace[] | undefined) => {
        for (const { state } of run.clusters) monitorOf(state).endWaiting();
        const tracers = run.clusters.map((cluster, shard) => new ItemTracer(cluster, id, savedTraces?.[shard]));
        this.#tracers.set(run, tracers);
      },
      save: (run) => this.#getTracers(run).map((tracer) => tracer.save()),
    });
  }

  /** True if this follower can serve the item in the run of `inputs`, whatever its commands. */
  serves(id: string, { config }: RunInputs): boolean {
    return id === this.#id && deepEqual(config, this.#timeline.inputs.config);
  }

  /** Returns undefined if the copy needs more than `budgetMs` of real time to get there. The next call continues. */
  describe(shown: ShownMoment, budgetMs: number): FollowedItem | undefined {
    const run = this.#advance(shown, budgetMs * (this.#isShown ? SHOWN_BUDGET_FACTOR : 1));
    this.#isShown = run !== undefined;
    if (run === undefined) return undefined;
    const { shard, tracer } = this.#findHome(run, shown.shard);
    return buildFollowedItem(getShard(run, shard).state, tracer.read(), shard, run.at);
  }

  get lastMoment(): ShownMoment | undefined {
    return this.#lastMoment;
  }

  /** Like {@link describe}, but for a range of steps. */
  listSteps(question: ItemStepsQuestion, shown: ShownMoment, budgetMs: number): ItemSteps | undefined {
    const run = this.#advance(shown, budgetMs);
    if (run === undefined) return undefined;
    const { shard, tracer } = this.#findHome(run, shown.shard);
    return { ...tracer.readLog().list(question, run.at), shard };
  }

  #advance(shown: ShownMoment, budgetMs: number): Run | undefined {
    const { inputs, moment } = shown;
    this.#lastMoment = shown;
    const replay = this.#planReplay(inputs, moment);
    this.#replay = replay;
    const end = this.#clock.now() + budgetMs;
    const shouldStop = (): boolean => {
      if (!this.#isCheckDue()) return false;
      this.#timeline.checkpointIfDue(replay.run, moment);
      return this.#clock.now() >= end;
    };
    return replay.hasFound || replay.advance(shouldStop) ? replay.run : undefined;
  }

  traceSteps(inputs: RunInputs): StepSource<ShardStep> {
    this.#adopt(inputs);
    const listSteps = (run: Run): readonly ShardStep[] =>
      this.#readTraces(run).flatMap(({ steps }, shard) => [...steps.values()].map((step) => ({ ...step, shard })));
    return { timeline: this.#timeline, watch: (run) => () => listSteps(run) };
  }

  #planReplay(inputs: RunInputs, moment: RunMoment): Replay {
    this.#adopt(inputs);
    const lastReplay = this.#replay;
    if (lastReplay?.hasFound && deepEqual(lastReplay.to, moment)) return lastReplay;
    // A request leaves in the instant of its command, within which a timeline would not continue a run.
    return lastReplay?.run.at === moment.at && lastReplay.run.totalEvents < (moment.eventCount ?? 0)
      ? new Replay(inputs, this.#dataset, moment, lastReplay.run)
      : this.#timeline.replayTo(moment, lastReplay?.run);
  }

  /** Keeps the copy if the commands have changed only in its future. */
  #adopt(inputs: RunInputs): void {
    const previous = this.#timeline.inputs;
    if (inputs === previous) return;
    this.#timeline.switchInputs(inputs);
    const run = this.#replay?.run;
    if (run === undefined) return;
    const executedCount = run.commands.length;
    const hasSamePast = deepEqual(inputs.commands.slice(0, executedCount), previous.commands.slice(0, executedCount));
    if (!hasSamePast || (inputs.commands[executedCount]?.at ?? NEVER) < run.nextCommandAt) this.#replay = undefined;
  }

  #getTracers(run: Run): readonly ItemTracer[] {
    return assertDefined(this.#tracers.get(run), "a run's tracers");
  }

  #readTraces(run: Run): readonly ItemTrace[] {
    return this.#getTracers(run).map((tracer) => tracer.read());
  }

  #findHome(run: Run, shownShard: number): { readonly shard: number; readonly tracer: ItemTracer } {
    const homeShard = this.#readTraces(run).findIndex(({ records }) => records.length > 0);
    const shard = homeShard < 0 ? shownShard : homeShard;
    return { shard, tracer: assertDefined(this.#getTracers(run)[shard], "a tracer") };
  }
}
