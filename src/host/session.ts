/**
 * Serves the UI's requests on any `ReplicaHost`: it opens runs, seeks, records commands and builds frames, and leaves
 * real-time playback to {@link RunPlayer}. All operations on the run are serialised between simulation windows, so
 * frame rate, delays and reply order cannot affect the history.
 */

import type { ReplicaId } from "../base/ids.ts";
import { lazyModule } from "../base/lazyModules.ts";
import { SerialQueue } from "../base/serialQueue.ts";
import { addTime, type Micros, micros, minTime, NEVER, seconds } from "../base/units.ts";
import { freeOtherIndexes } from "../model/cluster/indexBuilding.ts";
import { capturePosition } from "../model/cluster/run.ts";
import type { Replay } from "../model/history/replay.ts";
import { buildFrame } from "../model/observers/buildFrame.ts";
import type { UserCommand } from "../model/protocol/commands.ts";
import type { ShopEmbedding } from "../model/protocol/config/config.ts";
import type { DatasetContent, DatasetName } from "../model/protocol/dataset.ts";
import type { ChronicleSpan } from "../model/protocol/events/chronicle.ts";
import type { Frame } from "../model/protocol/frame.ts";
import {
  type ClusterSession,
  type CommandOutcome,
  type QueryRun,
  type RunInputs,
  type RunQueryHandlers,
  type SeekableEvent,
  type SeekDestination,
  type SeekResult,
  totalEvents,
} from "../model/protocol/session.ts";
import type { StepDirection, StepScope } from "../model/protocol/steps/steps.ts";
import { HostedRun, type SchedulingOptions } from "./hostedRun.ts";
import type { AnyHostedRun } from "./hostedShardedRun.ts";
import { type BuildSlice, IndexPrebuilder } from "./indexPrebuilder.ts";
import type { ShownMoment } from "./itemFollower.ts";
import { PreviewCache } from "./previewCache.ts";
import { QueryError } from "./queryError.ts";
import { type RealClock, systemClock } from "./realClock.ts";
import { type ReplayJob, ReplayRunner } from "./replayRunner.ts";
import type { ReplicaHost } from "./replicaHost.ts";
import { loadCheckpointCode, planReplay, type RunNavigator } from "./runNavigator.ts";
import { RunPlayer } from "./runPlayer.ts";
import type { RunStepper } from "./runStepper.ts";
import { type ControllableSession, type RecordedOutcome, rejectCommand, toCommandOutcome } from "./sessionTypes.ts";
import { type ShardHostFactory, ShardHosts } from "./shardHosts.ts";

/** Most runs are not sharded, so this code is loaded on demand or when idle. */
const shardedModule = lazyModule(() => import("./hostedShardedRun.ts"));
const previews = lazyModule(() => import("./previews.ts"));
const stepperModule = lazyModule(() => import("./runStepper.ts"));
/** The first picture needs only frames. */
const queriesModule = lazyModule(() => import("./runQueries.ts"));

/** A first run that opens at or before this time is cheap enough to replay without checkpoints. */
const MAX_TIME_WITHOUT_CHECKPOINTS = seconds(10);

async function loadQueryCode(): Promise<void> {
  await queriesModule.load().catch((cause: unknown) => {
    throw new QueryError("The script for queries could not be loaded. Check your connection and try again.", { cause });
  });
}

interface SessionOptions {
  readonly host: ReplicaHost;
  /** Required for sharded clusters. */
  readonly hostShard?: ShardHostFactory | undefined;
  readonly datasetByName: (name: DatasetName, embedding?: ShopEmbedding) => DatasetContent;
  /** Awaited before `datasetByName` is called, for a data set whose code is loaded on demand. */
  readonly loadDataset?: (name: DatasetName) => Promise<void>;
  readonly clock?: RealClock;
  /** Tests set this to false to process one event at a time. The history is the same. */
  readonly lookahead?: boolean;
  /** The highest run id of earlier sessions of the page; new ids are higher. */
  readonly lastRunId?: number;
}

export class HostedSession implements ControllableSession {
  readonly #host: ReplicaHost;
  readonly #datasets: Pick<SessionOptions, "datasetByName" | "loadDataset">;
  readonly #clock: RealClock;
  readonly #scheduling: SchedulingOptions;
  readonly #queue = new SerialQueue();
  readonly #player: RunPlayer;
  readonly #replayRunner: ReplayRunner;
  #isFrozen = false;
  #runId: number;
  readonly #prebuilder: IndexPrebuilder;
  readonly #shardHosts: ShardHosts;
  /** The shard that frames and queries describe. */
  #selectedShard = 0;
  #stepper: RunStepper | undefined;
  #queries: RunQueryHandlers | undefined;
  readonly inputs: ClusterSession["inputs"] = () =>
    this.#queue.enqueue(async () => this.#player.requireRun().run.inputs());
  readonly #previews = new PreviewCache();
  readonly query: QueryRun = (question, ...args) =>
    this.#previews.answers[question]?.(...args) ??
    // Once the code is there, a query must join the queue at once, ahead of any later command.
    this.#getQueries()?.[question](...args) ??
    loadQueryCode().then(() => this.query(question, ...args));

  constructor(parts: SessionOptions) {
    const { host, hostShard, clock = systemClock, lookahead = true, lastRunId = 0 } = parts;
    this.#runId = lastRunId;
    this.#shardHosts = new ShardHosts(hostShard);
    this.#host = host;
    this.#datasets = parts;
    this.#clock = clock;
    this.#player = new RunPlayer(this.#queue, clock, {
      isSuspended: () =>
        this.#isFrozen || this.#replayRunner.progress !== undefined || this.#prebuilder.isOn || this.#previews.isShown,
      onFailure: (run, replicaId) => this.#discardReplicas(run, replicaId),
    });
    this.#replayRunner = new ReplayRunner(this.#queue, clock, () => this.#player.beginPacing());
    const build: BuildSlice = async (index, budget) => {
      const { run } = this.#player.requireRun();
      return await this.#player.guard(run, () => run.prepareIndex(index, budget));
    };
    this.#prebuilder = new IndexPrebuilder(this.#queue, clock, build, () => this.#player.beginPacing());
    this.#scheduling = { lookahead, dropsObserver: true };
  }

  /** Undefined until the code for queries has been loaded. */
  #getQueries(): RunQueryHandlers | undefined {
    if (queriesModule.loaded === undefined) return undefined;
    if (this.#queries !== undefined) return this.#queries;
    const handler = new queriesModule.loaded.RunQueryHandler(this.#queue, this.#clock, () => ({
      ...this.#player.requireRun(),
      runId: this.#runId,
      hasFailed: this.#player.runError !== undefined,
      prepare: this.#prepare,
    }));
    this.#queries = Object.assign(handler, { itemSteps: this.#listItemSteps });
    return this.#queries;
  }

  readonly #listItemSteps: RunQueryHandlers["itemSteps"] = async (question) =>
    (await this.#loadStepper()).listSteps(question, () =>
      this.#queue.enqueue(async () => ({ ...this.#captureMoment(), isPlaying: this.#player.status().isPlaying })),
    );

  /** Loads the code and the dataset that a run needs. */
  readonly #prepare = async ({ config: { workload, shards } }: RunInputs): Promise<DatasetContent> => {
    if (shards !== undefined) await shardedModule.load();
    await this.#datasets.loadDataset?.(workload.dataset);
    return this.#datasets.datasetByName(workload.dataset, workload.embedding);
  };

  /** Replays the new run before replacing the open one, so that an error leaves the open run intact. */
  open(inputs: RunInputs, to: SeekDestination): Promise<boolean> {
    return this.#startReplay(async () => {
      const dataset = await this.#prepare(inputs);
      const from = this.#player.runError === undefined ? this.#player.openRun?.navigator : undefined;
      if (this.#player.openRun !== undefined || typeof to !== "number" || to > MAX_TIME_WITHOUT_CHECKPOINTS)
        await loadCheckpointCode();
      const { replay, navigator } = planReplay(inputs, dataset, to, this.#clock, from);
      return { replay, navigator, applyResult: () => this.#takeOver(inputs, replay, navigator) };
    });
  }

  async seek(to: SeekDestination): Promise<boolean> {
    const result = await this.#seek((navigator, run) => navigator.createReplay(this.#clampToLimit(to), run.localRun));
    return result !== "given up";
  }

  seekNext(target: SeekableEvent, endTime: Micros): Promise<SeekResult> {
    return this.#seek((navigator, run) =>
      navigator.createReplay({
        next: target,
        after: capturePosition(run).clusters,
        until: minTime(endTime, this.#player.limit),
      }),
    );
  }

  /** Pauses, runs the replay that `find` returns, and shows the result if the target was found. */
  async #seek(find: (navigator: RunNavigator, run: AnyHostedRun) => Replay, onShown?: () => void): Promise<SeekResult> {
    let result: SeekResult = "given up";
    await this.#startReplay(async () => {
      const { run, navigator } = this.#player.requireRun();
      this.#player.pause();
      await loadCheckpointCode();
      const replay = find(navigator, run);
      const { inputs } = run.inputs();
      const applyResult = async () => {
        result = replay.hasFound ? "found" : "nothing";
        if (!replay.hasFound) return;
        this.#openReplayedRun(inputs, replay, navigator);
        onShown?.();
      };
      return { replay, navigator, applyResult };
    });
    return result;
  }

  async stepBack(): Promise<void> {
    const { run } = this.#player.requireRun();
    if (run.totalEvents > 0) await this.seek({ totalEvents: totalEvents(run.totalEvents - 1) });
  }

  async seekStep(direction: StepDirection, scope: StepScope): Promise<SeekResult> {
    this.#endPreview();
    const [stepper] = await Promise.all([this.#loadStepper(), this.pause()]);
    const start = await this.#queue.enqueue(async () => ({
      shown: this.#captureMoment(),
      position: capturePosition(this.#player.requireRun().run),
    }));
    const { timeline } = await this.#player.requireRun().navigator.loadCheckpointer();
    const plan = await stepper.plan({ ...start, direction, scope, timeline, limit: this.#player.limit });
    if (plan === undefined) return "nothing";
    return await this.#seek(
      (navigator, run) => navigator.createReplay(plan.to, run.localRun),
      () => stepper.arrive(plan, this.#captureMoment()),
    );
  }

  #captureMoment(): ShownMoment {
    const { run } = this.#player.requireRun();
    const moment = { at: run.at, eventCount: run.totalEvents, hash: run.hash() };
    return this.#previews.shownMoment ?? { inputs: run.inputs().inputs, moment, shard: run.shard };
  }

  async #loadStepper(): Promise<RunStepper> {
    const { RunStepper } = await stepperModule.load();
    this.#stepper ??= new RunStepper(
      this.#clock,
      ({ config: { workload } }) => this.#datasets.datasetByName(workload.dataset, workload.embedding),
      () => this.#player.openRun?.navigator.checkpoints,
    );
    return this.#stepper;
  }

  #annotate(frame: Frame, followedId: string | undefined): Frame {
    return this.#stepper?.annotate(frame, () => this.#captureMoment(), followedId) ?? frame;
  }

  #startReplay(plan: () => Promise<ReplayJob>): Promise<boolean> {
    this.#endPreview();
    return this.#replayRunner.run(plan);
  }

  async preparePreview(key: string, inputs: RunInputs, at: Micros, span?: ChronicleSpan): Promise<void> {
    const request = { key, inputs, at, span, runId: this.#runId, shard: this.#player.openRun?.run.shard ?? 0 };
    const dataset = await this.#prepare(inputs);
    const preview = await (await previews.load()).computePreview({ ...request, dataset }, this.#host, this.#clock);
    if (request.runId === this.#runId && request.shard === (this.#player.openRun?.run.shard ?? 0))
      this.#previews.keep(key, preview);
  }

  async showPreview(key: string | undefined): Promise<boolean> {
    this.#endPreview();
    this.#previews.show(key);
    return key === undefined || this.#previews.isShown;
  }

  /** Returns to the open run, which resumes if it was playing. */
  #endPreview(): void {
    if (!this.#previews.isShown) return;
    this.#previews.show(undefined);
    this.#player.beginPacing();
  }

  async cancelOpening(): Promise<void> {
    this.#prebuilder.cancel();
    this.#replayRunner.cancel();
  }

  async #takeOver(inputs: RunInputs, replay: Replay, navigator: RunNavigator): Promise<void> {
    if (!navigator.isBranch) this.#runId += 1;
    this.#player.limit = NEVER;
    this.#previews.clear();
    const run = this.#openReplayedRun(inputs, replay, navigator);
    freeOtherIndexes(replay.run);
    if (inputs.config.shards === undefined) this.#shardHosts.close();
    else await Promise.all(this.#host.running().map((id) => this.#host.stop(id)));
    await this.#player.guard(run, () => run.handOver());
    this.#player.beginPacing();
  }

  /** Makes the replayed run the open one. Its replicas stay in this thread until it advances. */
  #openReplayedRun(inputs: RunInputs, replay: Replay, navigator: RunNavigator): AnyHostedRun {
    const run: AnyHostedRun =
      shardedModule.loaded?.hostShardedRun(this.#shardHosts, this.#scheduling, inputs, replay.run) ??
      new HostedRun(this.#host, this.#scheduling, inputs, replay.run);
    run.showShard?.(this.#selectedShard);
    navigator.recordArrival(run);
    this.#player.load({ run, navigator });
    return run;
  }

  async pull(followedId?: string): Promise<Frame> {
    if (followedId !== undefined && this.#stepper === undefined) await this.#loadStepper();
    return await this.#queue.enqueue(async () => {
      const { run, navigator } = this.#player.requireRun();
      const preview = this.#previews.pull(navigator.extentOf(run, run.shard).branch, this.#player.rate);
      if (preview !== undefined) return this.#annotate(preview, followedId);
      await this.#player.advanceForFrame();
      navigator.recordPull(run);
      const ignoredCount = run.ignoredCommands.length;
      const frame = buildFrame(run.state, {
        extent: { ...navigator.extentOf(run, run.shard), scriptEnd: run.scriptEnd, ignoredCount },
        loadProgress: this.#replayRunner.progress,
        indexProgress: this.#prebuilder.indexProgress(this.#replayRunner.indexProgress, run.indexProgress),
        runId: this.#runId,
        ...this.#player.status(),
      });
      return this.#annotate({ ...frame, ...run.clusterFields?.(frame.playbackRate) }, followedId);
    });
  }

  showShard(shard: number): Promise<void> {
    this.#endPreview();
    return this.#queue.enqueue(async () => {
      if (shard !== this.#selectedShard) this.#previews.clear();
      this.#selectedShard = shard;
      this.#player.openRun?.run.showShard?.(shard);
    });
  }

  async command(command: UserCommand, shard?: number): Promise<CommandOutcome> {
    return toCommandOutcome(await this.record(command, shard));
  }

  /** Like {@link command}, but also returns the command as recorded in the run's inputs. */
  record(command: UserCommand, shard?: number): Promise<RecordedOutcome> {
    this.#replayRunner.assertIdle();
    const applyQueued = async () => {
      const { run, navigator } = this.#player.requireRun();
      const execute = async () => {
        const outcome = await run.command(command, () => navigator.recordCommand(run), shard);
        if (!outcome.isAccepted) return outcome;
        const { at } = outcome.recorded;
        navigator.follow(run.inputs().inputs, at);
        // Replicas learn of an index in events of this instant. Until then, the recall table and previews would ignore it.
        if (command.kind === "setSearchIndex" && this.#player.isPausedFreely) await run.advance(addTime(at, micros(1)));
        return outcome;
      };
      const outcome = this.#player.runError === undefined ? await this.#player.guard(run, execute) : undefined;
      return outcome ?? rejectCommand("The run has stopped. Restart it to continue.");
    };
    this.#endPreview();
    return this.#prebuilder.buildBefore(command, () => this.#queue.enqueue(applyQueued));
  }

  async setFrozen(isFrozen: boolean): Promise<void> {
    this.#isFrozen = isFrozen;
    if (isFrozen) this.#endPreview();
    else await this.#queue.enqueue(async () => this.#player.beginPacing());
  }

  holdAt(at: Micros | undefined): Promise<void> {
    return this.#queue.enqueue(async () => {
      this.#player.limit = at ?? NEVER;
    });
  }

  /** Clamps `to` to the time set by {@link holdAt}. */
  #clampToLimit(to: SeekDestination): SeekDestination {
    if (typeof to === "number") return minTime(to, this.#player.limit);
    return "at" in to && to.at >= this.#player.limit ? this.#player.limit : to;
  }

  play(): Promise<void> {
    this.#endPreview();
    return this.#queue.enqueue(async () => this.#player.play());
  }

  pause(): Promise<void> {
    return this.#queue.enqueue(async () => this.#player.pause());
  }

  setPlaybackRate(rate: number): Promise<void> {
    return this.#queue.enqueue(async () => this.#player.setRate(rate));
  }

  async step(): Promise<void> {
    const { localRun, dueAt = NEVER } = this.#player.openRun?.run ?? {};
    if (localRun !== undefined && dueAt >= this.#player.limit) await this.seek(this.#player.limit);
    else if (localRun !== undefined) await this.seek({ totalEvents: totalEvents(localRun.totalEvents + 1) });
    else await this.#whilePaused((run) => run.step(this.#player.limit));
  }

  #whilePaused(work: (run: AnyHostedRun) => Promise<unknown>): Promise<void> {
    this.#endPreview();
    return this.#queue.enqueue(async () => {
      const { run } = this.#player.requireRun();
      this.#player.pause();
      if (this.#player.runError === undefined) await this.#player.guard(run, () => work(run));
    });
  }

  runTo(at: Micros): Promise<void> {
    return this.#whilePaused((run) => run.advance(at));
  }

  close(): void {
    this.#player.close();
    this.#replayRunner.close();
    this.#host.close();
    this.#shardHosts.close();
  }

  /** A replica that threw may be damaged, so the next run gets a new one. */
  async #discardReplicas(run: AnyHostedRun, replicaId: ReplicaId | undefined): Promise<void> {
    if (run.clusterFields !== undefined) this.#shardHosts.close();
    else if (replicaId !== undefined) await this.#host.stop(replicaId).catch(() => undefined);
  }
}
