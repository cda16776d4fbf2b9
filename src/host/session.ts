/**
 * A session plays one run after the other in real time, in any host. Everything that touches the run waits its turn,
 * between two windows of virtual time. So neither frame rate nor delays nor the order of replies can reach the history.
 */
import { lateScript } from "../base/lateScripts.ts";
import { Turns } from "../base/turns.ts";
import { earlier, type Micros, NEVER, seconds, ZERO } from "../base/units.ts";
import { errorWords } from "../base/wording.ts";
import { traceLines } from "../model/cluster/absorb.ts";
import { keepIndexesOf } from "../model/cluster/indexes.ts";
import type { Replay } from "../model/history/replay.ts";
import type { ChronicleSpan } from "../model/protocol/chronicle.ts";
import type { PersonalCommand } from "../model/protocol/commands.ts";
import type { ShopEmbedding } from "../model/protocol/config.ts";
import type { DatasetContent, DatasetName } from "../model/protocol/dataset.ts";
import type { Failure, Frame } from "../model/protocol/frame.ts";
import type {
  Answering,
  AskRun,
  ClusterSession,
  CommandOutcome,
  Destination,
  Finding,
  RunInputs,
  Sought,
} from "../model/protocol/session.ts";
import { buildFrame } from "../model/watch/frame.ts";
import { type Driving, HostedRun, ReplicaError } from "./hostedRun.ts";
import type { AnyHostedRun } from "./hostedStore.ts";
import { type Journey, Opener } from "./opener.ts";
import { clampedRate, Pacer } from "./pacer.ts";
import { type BuildSlice, Preparation } from "./preparation.ts";
import { PreviewShelf } from "./previewShelf.ts";
import { type QuestionedRun, Questions } from "./questions.ts";
import { type RealClock, systemClock } from "./realClock.ts";
import type { ReplicaHost } from "./replicaHost.ts";
import { type HostShard, ShardHosts } from "./shardHosts.ts";
import { commandOutcome, type RecordedOutcome, refusal, type SteerableSession } from "./steerable.ts";
import { loadCheckpointCode, planTravel, type Travel } from "./travel.ts";

/** Code for stores of shards, which are rare. It is loaded when one is opened, or ahead in idle time. */
const stores = lateScript(() => import("./hostedStore.ts"));
const previews = lateScript(() => import("./previews.ts"));

/** Milliseconds of real time for which the run is computed before other work of the thread runs. */
const BUDGET = 8;
/** Milliseconds of real time that a frame may wait until the run reaches the instant that it should show. */
const PULL_BUDGET = 4;
/** Milliseconds of real time between two looks at the clock while the run keeps up and no frame is asked for. */
const TICK = 40;
/** Milliseconds of real time spent on checkpoints after each piece of a run that keeps up. */
const FOLLOW_BUDGET = 2;
/** Milliseconds of real time between two slices of work on checkpoints while the run stands still. */
const FOLLOW_PAUSE = 16;
/** Latest instant at which a first run can be opened without checkpoints: computing it takes little time. */
const FIRST_SECONDS = seconds(10);

/** The open run, and the `Travel` that finds replays to its other instants. */
type Opened = Pick<QuestionedRun, "run" | "travel">;

interface SessionParts {
  readonly host: ReplicaHost;
  /** Makes the host of one shard on the machines of a store; undefined if no store of shards is played. */
  readonly hostShard?: HostShard | undefined;
  readonly datasetByName: (name: DatasetName, embedding?: ShopEmbedding) => DatasetContent;
  readonly clock?: RealClock;
  /** False: one event at a time, for tests. The history is the same. */
  readonly lookahead?: boolean;
  /** The highest run id of earlier sessions of the page; new ids are higher. */
  readonly runsBefore?: number;
}

export class HostedSession implements SteerableSession {
  readonly #host: ReplicaHost;
  readonly #datasetByName: SessionParts["datasetByName"];
  readonly #clock: RealClock;
  readonly #driving: Driving;
  readonly #turns = new Turns();
  readonly #pacer = new Pacer();
  readonly #opener: Opener;
  #opened: Opened | undefined;
  /** Number of times that a seek was requested: only the latest one counts. */
  #seeks = 0;
  #followWaits = false;
  #runId: number;
  #playing = true;
  /** Instant beyond which the run does not go; {@link hold} sets it. */
  #limit: Micros = NEVER;
  #failure: Failure | undefined;
  #cancelTick: () => void = () => undefined;
  /** True while a tick waits for its turn, so that there is never more than one. */
  #tickWaits = false;
  #closed = false;
  readonly #preparation: Preparation;
  readonly #shardHosts: ShardHosts;
  /** Number of the shard that frames and questions are about, in a store of shards. */
  #shown = 0;
  readonly #questions: Answering;
  readonly inputs: ClusterSession["inputs"] = () => this.#turns.take(async () => this.#open().run.inputs());
  readonly #previews = new PreviewShelf();
  readonly ask: AskRun = (question, ...about) =>
    this.#previews.answers[question]?.(...about) ?? this.#questions[question](...about);

  constructor(parts: SessionParts) {
    const { host, hostShard, datasetByName, clock = systemClock, lookahead = true, runsBefore = 0 } = parts;
    this.#runId = runsBefore;
    this.#shardHosts = new ShardHosts(hostShard);
    this.#host = host;
    this.#datasetByName = datasetByName;
    this.#clock = clock;
    this.#opener = new Opener(this.#turns, clock, () => this.#beginPacing());
    const asked = () => ({ ...this.#open(), runId: this.#runId, hasFailed: this.#failure !== undefined });
    this.#questions = new Questions(this.#turns, clock, asked);
    const build: BuildSlice = async (index, budget) => {
      if (this.#opener.progress !== undefined) return undefined;
      const { run } = this.#open();
      return await this.#guard(run, () => run.prepareIndex(index, budget));
    };
    this.#preparation = new Preparation(this.#turns, clock, build, () => this.#beginPacing());
    this.#driving = { lookahead };
  }

  /** Computes the new run before it replaces the open one: if that throws, the open run goes on. */
  open(inputs: RunInputs, to: Destination): Promise<boolean> {
    return this.#go(async () => {
      const { workload, shards } = inputs.config;
      if (shards !== undefined) await stores.load();
      const dataset = this.#datasetByName(workload.dataset, workload.embedding);
      const from = this.#failure === undefined ? this.#opened?.travel : undefined;
      if (this.#opened !== undefined || typeof to !== "number" || to > FIRST_SECONDS) await loadCheckpointCode();
      const { way, travel } = planTravel(inputs, dataset, to, this.#clock, from);
      return { way, travel, arrive: () => this.#takeOver(inputs, way, travel) };
    });
  }

  async seek(to: Destination): Promise<boolean> {
    return (await this.#seek((travel, run) => travel.way(this.#within(to), run.held))) !== "given up";
  }

  seekNext(next: Sought, until: Micros): Promise<Finding> {
    return this.#seek((travel, { event, fact }) =>
      travel.way({ next, after: { event, fact }, until: earlier(until, this.#limit) }),
    );
  }

  /** Pauses the run, and shows it at the goal of the replay that `find` returns, unless that has found nothing. */
  async #seek(find: (travel: Travel, run: AnyHostedRun) => Replay): Promise<Finding> {
    let found: Finding = "given up";
    this.#seeks += 1;
    const seek = this.#seeks;
    await this.#go(async () => {
      const { run, travel } = this.#open();
      if (seek !== this.#seeks) return undefined;
      this.#pause();
      await loadCheckpointCode();
      const way = find(travel, run);
      const { inputs } = run.inputs();
      const arrive = async () => {
        found = way.hasFound ? "found" : "nothing";
        if (way.hasFound) this.#show(inputs, way, travel);
      };
      return { way, travel, arrive };
    });
    return found;
  }

  async stepBack(): Promise<void> {
    const { event } = this.#open().run;
    if (event > 0) await this.seek({ event: event - 1 });
  }

  #go(plan: () => Promise<Journey | undefined>): Promise<boolean> {
    this.#preparation.cancel();
    this.#endPreview();
    return this.#opener.go(plan);
  }

  async preparePreview(key: string, inputs: RunInputs, at: Micros, span?: ChronicleSpan): Promise<void> {
    const { workload } = inputs.config;
    const order = { key, inputs, at, span, runId: this.#runId };
    const dataset = this.#datasetByName(workload.dataset, workload.embedding);
    const preview = await (await previews.load()).computePreview({ ...order, dataset }, this.#host, this.#clock);
    if (order.runId === this.#runId) this.#previews.keep(key, preview);
  }

  async showPreview(key: string | undefined): Promise<boolean> {
    this.#endPreview();
    this.#previews.show(key);
    return key === undefined || this.#previews.isShown;
  }

  /** Shows the open run again. If it played, it goes on from where it stood. */
  #endPreview(): void {
    if (!this.#previews.isShown) return;
    this.#previews.show(undefined);
    this.#beginPacing();
  }

  async cancelOpening(): Promise<void> {
    this.#preparation.cancel();
    this.#opener.cancel();
  }

  async #takeOver(inputs: RunInputs, way: Replay, travel: Travel): Promise<void> {
    if (!travel.isBranch) this.#runId += 1;
    this.#limit = NEVER;
    this.#previews.clear();
    const run = this.#show(inputs, way, travel);
    keepIndexesOf(way.run);
    if (inputs.config.shards === undefined) this.#shardHosts.close();
    else await Promise.all(this.#host.running().map((id) => this.#host.stop(id)));
    await this.#guard(run, () => run.handOver());
    this.#beginPacing();
  }

  /** Replaces the open run by the one at the end of `way`. Its replicas stay in this thread until the run goes on. */
  #show(inputs: RunInputs, way: Replay, travel: Travel): AnyHostedRun {
    const run: AnyHostedRun =
      stores.loaded?.hostedStore(this.#shardHosts, this.#driving, inputs, way.run) ??
      new HostedRun(this.#host, this.#driving, inputs, way.run);
    run.showShard?.(this.#shown);
    this.#opened = { run, travel };
    this.#failure = undefined;
    travel.reached(run.at);
    this.#followSoon();
    return run;
  }

  /** Begins a little later, while the run stands still, to build its search indexes and to store checkpoints. */
  #followSoon(): void {
    if (this.#followWaits || this.#closed) return;
    this.#followWaits = true;
    this.#clock.after(FOLLOW_PAUSE, () => {
      void this.#turns.take(async () => {
        this.#followWaits = false;
        if (this.#closed || this.#opened === undefined || this.#isMoving() || this.#failure !== undefined) return;
        const { run, travel } = this.#opened;
        const end = this.#clock.now() + BUDGET;
        const isBuilt = await this.#guard(run, () => run.buildIndexes(() => this.#clock.now() >= end));
        if (isBuilt !== true || !travel.catchUp(travel.travelled(run).end, BUDGET)) this.#followSoon();
      });
    });
  }

  pull(): Promise<Frame> {
    return this.#turns.take(async () => {
      const { run, travel } = this.#open();
      const preview = this.#previews.pull(travel.travelled(run).branch, this.#pacer.rate);
      if (preview !== undefined) return preview;
      await this.#chase(run, PULL_BUDGET, false);
      const playing = this.#isMoving();
      travel.pulled(run);
      if (run.indexing !== undefined) this.#followSoon();
      const frame = buildFrame(run.state, {
        travelled: { ...travel.travelled(run), scriptEnd: run.scriptEnd },
        opening: this.#opener.progress,
        indexing: this.#preparation.indexing(this.#opener.indexing, run.indexing),
        runId: this.#runId,
        playing,
        playbackRate: this.#pacer.rate,
        reachedRate: playing ? this.#pacer.reachedRate(this.#clock.now(), run.at) : 0,
        failure: this.#failure,
      });
      return { ...frame, ...run.storeParts?.(frame.playbackRate) };
    });
  }

  showShard(shard: number): Promise<void> {
    this.#endPreview();
    return this.#turns.take(async () => {
      this.#shown = shard;
      this.#opened?.run.showShard?.(shard);
    });
  }

  async command(command: PersonalCommand, shard?: number): Promise<CommandOutcome> {
    return commandOutcome(await this.record(command, shard));
  }

  /** Carries out a command like {@link command}, and also returns the command as it stands in the inputs of the run. */
  record(command: PersonalCommand, shard?: number): Promise<RecordedOutcome> {
    const carryOut = async () => {
      const { run, travel } = this.#open();
      if (this.#opener.progress !== undefined) return refusal("Another run is being computed. Wait, or cancel it.");
      const take = async () => {
        const outcome = await run.command(command, () => travel.commanded(run), shard);
        if (outcome.taken) travel.follow(run.inputs().inputs, outcome.recorded.at);
        return outcome;
      };
      const outcome = this.#failure === undefined ? await this.#guard(run, take) : undefined;
      return outcome ?? refusal("The run has stopped. Restart it to go on.");
    };
    this.#endPreview();
    return this.#preparation.before(command, () => this.#turns.take(carryOut));
  }

  hold(at: Micros | undefined): Promise<void> {
    return this.#turns.take(async () => {
      this.#limit = at ?? NEVER;
    });
  }

  /** The destination `to`, or the instant of {@link hold} if that comes first. */
  #within(to: Destination): Destination {
    if (typeof to === "number") return earlier(to, this.#limit);
    return "at" in to && to.at >= this.#limit ? this.#limit : to;
  }

  play(): Promise<void> {
    this.#endPreview();
    return this.#turns.take(async () => {
      if (this.#opened !== undefined && this.#opened.run.at >= this.#limit) return;
      this.#playing = true;
      this.#beginPacing();
    });
  }

  pause(): Promise<void> {
    return this.#turns.take(async () => this.#pause());
  }

  setPlaybackRate(rate: number): Promise<void> {
    return this.#turns.take(async () => {
      const wanted = Number.isFinite(rate) ? clampedRate(rate) : this.#pacer.rate;
      this.#pacer.begin(this.#clock.now(), this.#opened?.run.at ?? ZERO, wanted);
    });
  }

  async step(): Promise<void> {
    const { held, dueAt = NEVER } = this.#opened?.run ?? {};
    if (held !== undefined && dueAt >= this.#limit) await this.seek(this.#limit);
    else if (held !== undefined) await this.seek({ event: held.event + 1 });
    else await this.#halted((run) => run.step(this.#limit));
  }

  /** Pauses the run and calls `work` with it. */
  #halted(work: (run: AnyHostedRun) => Promise<unknown>): Promise<void> {
    this.#endPreview();
    return this.#turns.take(async () => {
      const { run } = this.#open();
      this.#pause();
      if (this.#failure === undefined) await this.#guard(run, () => work(run));
    });
  }

  runTo(at: Micros): Promise<void> {
    return this.#halted((run) => run.advance(at));
  }

  close(): void {
    this.#closed = true;
    this.#opener.close();
    this.#cancelTick();
    this.#host.close();
    this.#shardHosts.close();
  }

  #open(): Opened {
    if (this.#closed) throw new Error("the session is closed");
    if (this.#opened === undefined) throw new Error("no run is open");
    return this.#opened;
  }

  #isMoving(): boolean {
    if (this.#failure !== undefined || this.#opener.progress !== undefined) return false;
    return this.#playing && !this.#preparation.isOn && !this.#previews.isShown;
  }

  #pause(): void {
    this.#playing = false;
    this.#followSoon();
    this.#cancelTick();
  }

  #beginPacing(): void {
    if (this.#opened === undefined) return;
    this.#pacer.begin(this.#clock.now(), this.#opened.run.at);
    this.#tickIn(0);
  }

  /**
   * Runs towards the instant that should be reached by now, for at most `budget` milliseconds of real time; with
   * `polite` only until other work waits for its turn. A run that is late continues after other work has had its turn.
   */
  async #chase(run: AnyHostedRun, budget: number, polite: boolean): Promise<void> {
    if (!this.#isMoving()) return;
    const began = this.#clock.now();
    const target = earlier(this.#pacer.targetAt(began, run.at), this.#limit);
    const enough = () => (polite && this.#turns.contended) || this.#clock.now() - began >= budget;
    const arrived = await this.#guard(run, async () => {
      const there = await run.advance(target, enough);
      if (!there) await run.settle();
      return there;
    });
    this.#pacer.note(this.#clock.now(), run.at);
    if (run.at >= this.#limit) this.#pause();
    if (arrived === true && !this.#turns.contended) this.#opened?.travel.catchUp(run.at, FOLLOW_BUDGET);
    this.#tickIn(arrived === true ? TICK : 0);
  }

  #tickIn(delay: number): void {
    if (this.#closed || this.#tickWaits || !this.#isMoving()) return;
    this.#cancelTick();
    this.#cancelTick = this.#clock.after(delay, () => void this.#tick());
  }

  async #tick(): Promise<void> {
    this.#tickWaits = true;
    await this.#turns.take(async () => {
      this.#tickWaits = false;
      if (!this.#closed && this.#opened !== undefined) await this.#chase(this.#opened.run, BUDGET, true);
    });
  }

  /** Calls `work`. If that throws, the run stops there and the frame gives the reason; nothing else is lost. */
  async #guard<Result>(run: AnyHostedRun, work: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return await work();
    } catch (error) {
      const replicaId = error instanceof ReplicaError ? error.replicaId : undefined;
      // A replica that threw may be damaged, so the next run gets a new one.
      if (run.storeParts !== undefined) this.#shardHosts.close();
      else if (replicaId !== undefined) await this.#host.stop(replicaId).catch(() => undefined);
      this.#failure = {
        replicaId,
        at: run.at,
        seed: run.state.config.seed,
        message: errorWords(error),
        trace: traceLines(run.state),
      };
      return undefined;
    }
  }
}
