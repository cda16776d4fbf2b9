/**
 * Supports seeking and branching. Tracks how far the run has advanced and which events the UI has received, and finds
 * the shortest replay to a given time. Nothing here affects the run.
 */

import { deepEqual } from "../base/equality.ts";
import { lazyModule } from "../base/lazyModules.ts";
import { later, type Micros, ZERO } from "../base/units.ts";
import type { LocalCluster, Run, RunPosition } from "../model/cluster/run.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import { Replay, type ReplayTarget } from "../model/history/replay.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import { INITIAL_VIEW_CURSOR, type ViewCursor } from "../model/observers/viewOutbox.ts";
import type { Chronicle, ChronicleSpan, Explanation, WhyQuestion } from "../model/protocol/chronicle.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { BranchPoint, RunExtent } from "../model/protocol/frame.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import type { Checkpointer } from "./checkpointer.ts";
import type { DiagramQueries } from "./diagramQueries.ts";
import type { EventHistoryReader } from "./eventHistory.ts";
import type { RealClock } from "./realClock.ts";

/** Loaded lazily to keep the initial download small. */
const eventHistoryModule = lazyModule(() => import("./eventHistory.ts"));
const diagramQueriesModule = lazyModule(() => import("./diagramQueries.ts"));
const checkpointerModule = lazyModule(() => import("./checkpointer.ts"));

/** Call this before any long replay: without checkpoints, every replay starts from time zero. */
export async function loadCheckpointCode(): Promise<void> {
  if (checkpointerModule.loaded === undefined) await checkpointerModule.load().catch(() => undefined);
}

/** The part of a run that this module needs. `state` belongs to the cluster that frames show. */
type NavigableRun = RunPosition &
  Pick<LocalCluster, "state"> & { readonly clusters: readonly Pick<LocalCluster, "state">[] };

/** Buffers events until the UI pulls them. `known` says what it already has for each cluster. */
function beginWaiting({ clusters }: Pick<NavigableRun, "clusters">, known: readonly ViewCursor[]): void {
  for (const [at, { state }] of clusters.entries()) monitorOf(state).beginWaiting(state, known[at]);
}

export class RunNavigator {
  #inputs: RunInputs;
  readonly #dataset: DatasetContent;
  #checkpointer: Checkpointer | undefined;
  #eventHistory: EventHistoryReader | undefined;
  #diagrams: DiagramQueries | undefined;
  readonly #clock: RealClock;
  #end: Micros = ZERO;
  #branch = 0;
  /** The events that the UI has received, per cluster. */
  #known: readonly ViewCursor[] = [];
  /** The number of the last event that the UI has received. */
  #lastFact = 0;
  /** Where this branch diverged from the previously open one. */
  #branchPoint: BranchPoint | undefined;
  /** True once the page has had a frame of this branch. */
  #isSeen = false;

  constructor(inputs: RunInputs, dataset: DatasetContent, clock: RealClock, checkpointer?: Checkpointer) {
    this.#inputs = inputs;
    this.#dataset = dataset;
    this.#clock = clock;
    this.#checkpointer = checkpointer;
  }

  get #checkpoints(): Checkpointer | undefined {
    const { Checkpointer } = checkpointerModule.loaded ?? {};
    if (Checkpointer !== undefined) this.#checkpointer ??= new Checkpointer(this.#inputs, this.#dataset, this.#clock);
    return this.#checkpointer;
  }

  /**
   * Plans a replay into another branch of the open run, with a new navigator for it. Returns undefined unless the two
   * branches share a checkpoint.
   */
  toward(inputs: RunInputs, dataset: DatasetContent, to: ReplayTarget): ReplayPlan | undefined {
    const open = this.#inputs;
    if (open.modelVersion !== inputs.modelVersion || !deepEqual(open.config, inputs.config)) return undefined;
    const checkpointer = this.#checkpoints?.toward(inputs);
    if (checkpointer === undefined) return undefined;
    const way = checkpointer.timeline.replayTo(to, undefined, this.#lastFact);
    if (way.run.event === 0) return undefined;
    const travel = new RunNavigator(inputs, dataset, this.#clock, checkpointer);
    travel.#branch = this.#branch + 1;
    travel.#markDelivered(way.run);
    travel.#branchPoint = { fact: way.run.fact, at: way.run.at };
    return { way, travel };
  }

  /** Marks everything in `run` so far as delivered to the UI, and starts buffering later events. */
  #markDelivered(run: NavigableRun): void {
    this.#lastFact = run.fact;
    this.#known = run.clusters.map(({ state }) => monitorOf(state).knownNow(state));
    beginWaiting(run, this.#known);
  }

  /** True if this is another branch of the run that was open before. */
  get isBranch(): boolean {
    return this.#branchPoint !== undefined;
  }

  /** The part of a frame that says how far the run has been, and on which branch it is. */
  travelled({ at, fact }: RunPosition): RunExtent {
    const travelled = { end: later(this.#end, at), fact, branch: this.#branch };
    return this.#branchPoint === undefined ? travelled : { ...travelled, since: this.#branchPoint };
  }

  /**
   * Creates a replay to `to` from `held` or a checkpoint, whichever is closer. It buffers events that are new to the
   * UI.
   */
  way(to: ReplayTarget, held?: Run): Replay {
    const way = this.#checkpoints?.timeline.replayTo(to, held) ?? new Replay(this.#inputs, this.#dataset, to);
    if (way.run !== held) beginWaiting(way.run, this.#known);
    return way;
  }

  /** Stores a checkpoint if one is due at the replay's position. */
  look({ run, to }: Pick<Replay, "run" | "to">): void {
    this.#checkpoints?.timeline.look(run, to);
  }

  /** Records that the run has reached `at`. */
  reached(at: Micros): void {
    this.#end = later(this.#end, at);
  }

  /** Call this after the UI has pulled the buffered events. */
  pulled(run: NavigableRun): void {
    this.reached(run.at);
    this.#isSeen = true;
    if (run.fact <= this.#lastFact || !monitorOf(run.state).outbox.awaited) return;
    this.#lastFact = run.fact;
    // A frame carries the events of only one shard.
    this.#known = run.clusters.map(({ state }, at) =>
      state === run.state ? monitorOf(state).knownNow(state) : (this.#known[at] ?? INITIAL_VIEW_CURSOR),
    );
  }

  /** Call this just before applying a command. A command in the past starts a new branch. */
  commanded(run: NavigableRun): void {
    if (run.at >= this.#end) return;
    this.#branch += 1;
    this.#end = run.at;
    // If the UI has not seen this branch yet, it still needs the earlier branch point.
    if (this.#isSeen) this.#branchPoint = undefined;
    this.#markDelivered(run);
  }

  /** Called when the commands of the run have changed from `at` on. */
  follow(inputs: RunInputs, at: Micros): void {
    this.#inputs = inputs;
    this.#checkpointer?.follow(inputs, at);
    this.#eventHistory?.branched();
  }

  /** The events in the part of `span` that the run has reached. `place` is the run's present position. */
  async chronicle(span: ChronicleSpan, place: RunPosition, runId: number): Promise<Chronicle> {
    const { branch, end } = this.travelled(place);
    const chronicles = await this.#loadEventHistory();
    return { runId, branch, ...(await chronicles.record(span, end)) };
  }

  async why(question: WhyQuestion): Promise<Explanation | undefined> {
    return (await this.#loadEventHistory()).why(question);
  }

  /** Returns a copy of the state at `at`, after that time's commands. */
  async standing(at: Micros): Promise<ClusterState> {
    return (await this.#loadEventHistory()).standing(at);
  }

  async diagrams(): Promise<DiagramQueries> {
    const { DiagramQueries } = await diagramQueriesModule.load();
    const checkpointer = await this.#loadCheckpointer();
    this.#diagrams ??= new DiagramQueries(checkpointer, this.#dataset, this.#clock);
    return this.#diagrams;
  }

  async #loadEventHistory(): Promise<EventHistoryReader> {
    const { EventHistoryReader } = await eventHistoryModule.load();
    const { timeline } = await this.#loadCheckpointer();
    this.#eventHistory ??= new EventHistoryReader(timeline, this.#clock);
    return this.#eventHistory;
  }

  async #loadCheckpointer(): Promise<Checkpointer> {
    const { Checkpointer } = await checkpointerModule.load();
    this.#checkpointer ??= new Checkpointer(this.#inputs, this.#dataset, this.#clock);
    return this.#checkpointer;
  }

  /** Stores checkpoints up to `until`, for at most `budget` milliseconds of real time. True once it is there. */
  catchUp(until: Micros, budget: number): boolean {
    return this.#checkpoints?.advance(until, budget) ?? true;
  }
}

/** A replay, and the navigator to use once it finishes. */
interface ReplayPlan {
  readonly way: Replay;
  readonly travel: RunNavigator;
}

/** Finds the replay that leads to `to` in the run of `inputs`, if possible from a checkpoint of the open run. */
export function planReplay(
  inputs: RunInputs,
  dataset: DatasetContent,
  to: ReplayTarget,
  clock: RealClock,
  open: RunNavigator | undefined,
): ReplayPlan {
  const branch = open?.toward(inputs, dataset, to);
  if (branch !== undefined) return branch;
  const travel = new RunNavigator(inputs, dataset, clock);
  return { way: travel.way(to), travel };
}
