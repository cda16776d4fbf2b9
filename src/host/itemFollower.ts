/**
 * Follows one item on a copy of the open run, which has its own checkpoints. While the trace is dormant, the copy
 * skips ahead to a checkpoint of the open run. The result is the same as if it had been traced from time 0.
 */
import { assertDefined } from "../base/assert.ts";
import { deepEqual } from "../base/equality.ts";
import { type Micros, minTime, NEVER, ZERO } from "../base/units.ts";
import { getShard, type Run, throttleCheck } from "../model/cluster/run.ts";
import { isAtMoment } from "../model/cluster/runMoment.ts";
import { Timeline } from "../model/history/checkpointTimeline.ts";
import { copyRun } from "../model/history/copyRun.ts";
import { Replay } from "../model/history/replay.ts";
import { buildFollowedItem } from "../model/observers/following/followedFrame.ts";
import type { ItemTrace } from "../model/observers/following/itemTrace.ts";
import { ItemTracer, type SavedTrace } from "../model/observers/following/itemTracer.ts";
import { findPeriodStart, listWakeTimes } from "../model/observers/following/tracingSchedule.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { FollowedItem } from "../model/protocol/following/followedItem.ts";
import type { ItemSteps, ItemStepsQuestion } from "../model/protocol/following/itemSteps.ts";
import type { RunInputs, RunMoment } from "../model/protocol/session.ts";
import type { Checkpointer } from "./checkpointer.ts";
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

/** A skip has to save at least this many events, because restoring a checkpoint costs about as much. */
const MIN_SKIPPED_EVENTS = 2_000;
/** After this many events, the copy shares its log entries with the checkpointer's copy again. */
const MAX_UNSHARED_EVENTS = 30_000;
const MAX_CHECKPOINT_BYTES = 1.75 * 1_024 * 1_024;

export class ItemFollower {
  readonly #id: string;
  readonly #dataset: DatasetContent;
  readonly #clock: RealClock;
  readonly #timeline: Timeline;
  readonly #getCheckpointer: () => Checkpointer | undefined;
  readonly #tracers = new WeakMap<Run, readonly ItemTracer[]>();
  /** Counts across frames, because during playback a frame has only a few events. */
  readonly #isCheckDue = throttleCheck(() => true);
  #replay: Replay | undefined;
  /** After a skip, the traces of the replay are valid only from the period that begins at this time. */
  #validFrom: Micros = ZERO;
  #sharedEvents = 0;
  #wakeTimes: readonly Micros[];
  /** The moment that was asked for last. */
  #lastMoment: ShownMoment | undefined;
  /** True if the last frame had the item. */
  #isShown = false;

  constructor(
    id: string,
    inputs: RunInputs,
    dataset: DatasetContent,
    clock: RealClock,
    getCheckpointer: () => Checkpointer | undefined = () => undefined,
  ) {
    this.#id = id;
    this.#dataset = dataset;
    this.#clock = clock;
    this.#getCheckpointer = getCheckpointer;
    this.#wakeTimes = listWakeTimes(id, inputs.commands);
    this.#timeline = new Timeline(inputs, dataset, undefined, undefined, MAX_CHECKPOINT_BYTES).record({
      attach: (run, savedTraces: readonly SavedTrace[] | undefined) => this.#attach(run, savedTraces),
      save: (run) => (this.#isValid(run) ? this.#save(run) : undefined),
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
    return this.#findHome(run, shown.shard).tracer.listSteps(question, run.at);
  }

  #advance(shown: ShownMoment, budgetMs: number): Run | undefined {
    const { inputs, moment } = shown;
    this.#lastMoment = shown;
    let replay = this.#planReplay(inputs, moment);
    const end = this.#clock.now() + budgetMs;
    const shouldStop = (): boolean => {
      if (!this.#isCheckDue()) return false;
      this.#timeline.checkpointIfDue(replay.run, moment);
      return this.#clock.now() >= end || this.#findSkip(replay) !== undefined;
    };
    do {
      replay = this.#findSkip(replay)?.() ?? replay;
      this.#replay = replay;
      if (!replay.hasFound && !replay.advance(shouldStop)) continue;
      for (const tracer of this.#getTracers(replay.run)) tracer.enterPeriod(replay.run.at);
      // A search for steps does not skip, so it needs a checkpoint after the last skip.
      if (this.#validFrom > ZERO) this.#timeline.checkpointIfDue(replay.run);
      this.#validFrom = ZERO;
      this.#replay = this.#shareMemory(replay, moment);
      return this.#replay.run;
    } while (this.#clock.now() < end);
    return undefined;
  }

  /** Returns a function that moves the traces to a later checkpoint of the open run, if they are dormant until then. */
  #findSkip({ run, to, end }: Replay): (() => Replay) | undefined {
    const start = findPeriodStart(this.#getTracers(run).reduce((at, tracer) => minTime(at, tracer.dormantUntil), end));
    if (start <= run.at) return undefined;
    const [{ inputs }, openTimeline] = [this.#timeline, this.#getCheckpointer()?.timeline];
    const skippedEvents = (openTimeline?.findCheckpoint(start)?.totalEvents ?? 0) - run.totalEvents;
    if (skippedEvents < MIN_SKIPPED_EVENTS || !openTimeline || !deepEqual(openTimeline.inputs, inputs))
      return undefined;
    return () => {
      const laterRun = openTimeline.replayTo(start).run;
      for (const { state } of laterRun.clusters) state.observer = undefined;
      this.#attach(laterRun, this.#save(run));
      this.#validFrom = start;
      return new Replay(inputs, this.#dataset, to, laterRun);
    };
  }

  /** Moves the traces to a fork of the checkpointer's run, which usually stands at the same moment during playback. */
  #shareMemory(replay: Replay, moment: RunMoment): Replay {
    const original = this.#getCheckpointer()?.run;
    const isDue = Math.abs(replay.run.totalEvents - this.#sharedEvents) > MAX_UNSHARED_EVENTS;
    if (!isDue || !original || !isAtMoment(original, moment) || original.nextCommandAt !== replay.run.nextCommandAt)
      return replay;
    this.#sharedEvents = original.totalEvents;
    const fork = new Replay(this.#timeline.inputs, this.#dataset, moment, copyRun(original, this.#dataset));
    this.#attach(fork.run, this.#save(replay.run));
    fork.advance();
    return fork;
  }

  #attach(run: Run, savedTraces: readonly SavedTrace[] | undefined): void {
    for (const { state } of run.clusters) {
      const monitor = monitorOf(state);
      monitor.endWaiting();
      // A trace needs no checkers, which take half of a long run's memory.
      monitor.verdicts = undefined;
    }
    const tracers = run.clusters.map(
      (cluster, shard) => new ItemTracer(cluster, this.#id, () => this.#wakeTimes, savedTraces?.[shard]),
    );
    this.#tracers.set(run, tracers);
  }

  #save(run: Run): readonly SavedTrace[] {
    return this.#getTracers(run).map((tracer) => tracer.save());
  }

  #isValid(run: Run): boolean {
    return this.#getTracers(run).every(({ periodStart }) => periodStart >= this.#validFrom);
  }

  traceSteps(inputs: RunInputs): StepSource<ShardStep> {
    this.#adopt(inputs);
    const listSteps = (run: Run): readonly ShardStep[] =>
      this.#readTraces(run).flatMap(({ steps }, shard) => [...steps.values()].map((step) => ({ ...step, shard })));
    return { timeline: this.#timeline, remembersSteps: true, watch: (run) => () => listSteps(run) };
  }

  #planReplay(inputs: RunInputs, moment: RunMoment): Replay {
    this.#adopt(inputs);
    if (moment.at < this.#validFrom) this.#discardReplay();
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
    this.#wakeTimes = listWakeTimes(this.#id, inputs.commands);
    const run = this.#replay?.run;
    if (run === undefined) return;
    const executedCount = run.commands.length;
    const hasSamePast = deepEqual(inputs.commands.slice(0, executedCount), previous.commands.slice(0, executedCount));
    const isCommandMissed = (inputs.commands[executedCount]?.at ?? NEVER) < run.nextCommandAt;
    if (!hasSamePast || isCommandMissed || !this.#isValid(run)) this.#discardReplay();
  }

  #discardReplay(): void {
    this.#replay = undefined;
    this.#validFrom = ZERO;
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
