/**
 * Computes the runs of a comparison incrementally: one seed and script under several settings, or arbitrary given runs.
 * Finished runs can be shown at any time.
 */
import { assertDefined, InvariantError } from "../../base/assert.ts";
import { addTime, type Micros, maxTime, micros, timeBetween, ZERO } from "../../base/units.ts";
import { currentClusterConfig } from "../cluster/membership.ts";
import { type Run, throttleCheck } from "../cluster/run.ts";
import { buildFrame } from "../observers/buildFrame.ts";
import { MINIMAL_MONITORING, monitorOf } from "../observers/monitor.ts";
import { PointSampler } from "../observers/replication/itemMarks.ts";
import type {
  ComparedRun,
  ComparedSettings,
  ComparedSpan,
  ComparisonPlayback,
  ComparisonRequest,
  PerColumn,
} from "../protocol/comparison.ts";
import type { DatasetContent, DatasetName } from "../protocol/dataset.ts";
import type { Frame } from "../protocol/frame.ts";
import type { ItemPoints, PointsQuestion } from "../protocol/replication/itemPoints.ts";
import { selectUpToLastMessage } from "../protocol/runInputs.ts";
import type { RunInputs } from "../protocol/session.ts";
import { ReplayAdapter } from "./adaptReplay.ts";
import { Timeline } from "./checkpointTimeline.ts";
import { BaselineReplay, type ComparisonStart } from "./comparisonBaseline.ts";
import { type ComparisonCandidate, candidateRuns, runKeyOf, startsFromOpenRun } from "./comparisonCandidates.ts";
import { copyRun } from "./copyRun.ts";
import { MeasuredRun } from "./measuredRun.ts";
import { createRun } from "./replay.ts";

/** Shows a computed run at any time: replays the run from a checkpoint, or from the time that was shown last. */
class RunViewer {
  readonly #timeline: Timeline;
  readonly #sampler = new PointSampler();
  #cachedRun: Run | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  frameAt(at: Micros, span: ComparedSpan, runId: number, { isPlaying, rate }: ComparisonPlayback): Frame {
    // The checkpoint at the start of the span precedes that instant's events. One microsecond later, they have
    // happened.
    const replay = this.#timeline.replayTo(maxTime(at, addTime(span.from, micros(1))), this.#cachedRun);
    monitorOf(replay.run.state).endWaiting();
    replay.advance();
    this.#cachedRun = replay.run;
    const frame = buildFrame(replay.run.state, {
      runId,
      isPlaying,
      playbackRate: rate,
      actualRate: isPlaying ? rate : 0,
      runError: undefined,
      extent: { end: span.to, branch: 0, lastSequence: 0 },
    });
    // The small view of a compared run needs no events or receipts, so avoid sending their embeddings to another
    // thread.
    return { ...frame, events: [], receipts: [] };
  }

  readPoints(question: PointsQuestion): ItemPoints | undefined {
    return this.#cachedRun && this.#sampler.read(this.#cachedRun.state, question);
  }
}

interface FinishedRun {
  readonly run: ComparedRun;
  readonly viewer: RunViewer;
}

interface RunInProgress {
  readonly key: string;
  /** Yields when it should pause. */
  readonly work: Generator<void, FinishedRun, void>;
  measured?: MeasuredRun;
}

export class RunComparer {
  #request: ComparisonRequest;
  readonly #datasetByName: (name: DatasetName) => DatasetContent;
  readonly #baseline: BaselineReplay | undefined;
  #candidates: readonly ComparisonCandidate[] | undefined;
  readonly #finishedRuns = new Map<string, FinishedRun>();
  #current: RunInProgress | undefined;
  /** The argument of the latest call of {@link advance}. */
  #shouldPause = (): boolean => false;
  /** Virtual microseconds computed before the current columns were chosen. They do not count towards progress. */
  #progressOffset = 0;

  /** Begins a comparison with nothing computed. The span must not be empty. */
  constructor(request: ComparisonRequest, datasetByName: (name: DatasetName) => DatasetContent) {
    this.#request = request;
    this.#datasetByName = datasetByName;
    if (request.kind === "runs") {
      this.#candidates = request.runs.map((run, position) => ({
        ...run,
        key: String(position),
        originalTargets: [],
        startsHere: false,
      }));
    } else this.#baseline = new BaselineReplay(request.inputs, this.#dataset(request.inputs), request);
  }

  /** Progress since the current columns were chosen: the computed share of the remaining virtual time, from 0 to 1. */
  get fractionDone(): number {
    const { completed, total } = this.#progress();
    return total === this.#progressOffset ? 1 : (completed - this.#progressOffset) / (total - this.#progressOffset);
  }

  /** All compared runs with their measured numbers; undefined until the last run is computed. */
  get result(): readonly ComparedRun[] | undefined {
    const runs = (this.#candidates ?? []).flatMap(({ key }) => this.#finishedRuns.get(key)?.run ?? []);
    return runs.length > 0 && runs.length === this.#candidates?.length ? runs : undefined;
  }

  /** Changes the columns, and keeps the runs of columns that stay. Returns each column's run, or undefined. */
  choose(columns: readonly ComparedSettings[]): PerColumn<ComparedRun> {
    const request = this.#request;
    if (request.kind !== "settings") throw new InvariantError("these runs have no settings to choose");
    this.#request = { ...request, columns };
    if (this.#candidates !== undefined) this.#candidates = this.#columns();
    const wantedKeys = new Set(columns.map(runKeyOf));
    for (const key of this.#finishedRuns.keys()) if (!wantedKeys.has(key)) this.#finishedRuns.delete(key);
    if (this.#current !== undefined && !wantedKeys.has(this.#current.key)) this.#current = undefined;
    this.#progressOffset = this.#progress().completed;
    return columns.map((column) => this.#finishedRuns.get(runKeyOf(column))?.run);
  }

  /**
   * Computes the runs until `shouldPause`, called every few events, returns true. Returns true once all runs are done.
   */
  advance(shouldPause: () => boolean = () => false): boolean {
    this.#shouldPause = shouldPause;
    if (this.#baseline !== undefined && this.#candidates === undefined) {
      if (!this.#baseline.advance(shouldPause)) return false;
      this.#candidates = this.#columns();
    }
    for (;;) {
      const candidate = this.#candidates?.find(({ key }) => !this.#finishedRuns.has(key));
      if (candidate === undefined) return true;
      this.#current ??= { key: candidate.key, work: this.#compute(candidate) };
      const step = this.#current.work.next();
      if (!step.done) return false;
      this.#finishedRuns.set(this.#current.key, step.value);
      this.#current = undefined;
    }
  }

  /** Frames of all compared runs at time `at`; undefined for a run that is not computed yet. */
  pictures(at: Micros, playback: ComparisonPlayback): PerColumn<Frame> {
    return (this.#candidates ?? []).map(({ key }, position) =>
      this.#finishedRuns.get(key)?.viewer.frameAt(at, this.#request, position + 1, playback),
    );
  }

  /** The items of the run in `column`, at the time of its last picture. */
  points(column: number, question: PointsQuestion): ItemPoints | undefined {
    return this.#finishedRuns.get(this.#candidates?.[column]?.key ?? "")?.viewer.readPoints(question);
  }

  /** Virtual time that the runs of the current columns need in all, and the part of it that is computed. */
  #progress(): { readonly completed: number; readonly total: number } {
    const { to } = this.#request;
    const { reachedAt, end } = this.#baseline?.progress ?? { reachedAt: ZERO, end: ZERO };
    let [completed, total]: [number, number] = [reachedAt, end];
    for (const [key, start] of this.#starts()) {
      const duration = timeBetween(start, to);
      total += duration;
      if (this.#finishedRuns.has(key)) completed += duration;
      else if (this.#current?.key === key) completed += timeBetween(start, this.#current.measured?.now ?? start);
    }
    return { completed, total };
  }

  #starts(): ReadonlyMap<string, Micros> {
    const request = this.#request;
    return request.kind === "runs"
      ? new Map(request.runs.map((_, position) => [String(position), ZERO]))
      : new Map(
          request.columns.map((column) => [runKeyOf(column), startsFromOpenRun(request, column) ? request.from : ZERO]),
        );
  }

  #dataset({ config }: RunInputs): DatasetContent {
    return this.#datasetByName(config.workload.dataset);
  }

  #columns(): readonly ComparisonCandidate[] {
    const request = this.#request;
    if (request.kind !== "settings") return [];
    const { rewrittenCommands, departure } = assertDefined(this.#baseline, "the run that goes ahead");
    const { state } = assertDefined(departure, "the run at the beginning of the span").run;
    return candidateRuns(request, rewrittenCommands, state.commands.length, currentClusterConfig(state));
  }

  /** A column's inputs, with each command for a message aimed at the corresponding message of that column. */
  *#adapt({ inputs, startsHere }: ComparisonCandidate): Generator<void, RunInputs, void> {
    const lastMessage = selectUpToLastMessage(inputs).at(-1);
    if (this.#request.kind !== "settings" || lastMessage === undefined) return inputs;
    const { inputs: original, from } = this.#request;
    if (startsHere && lastMessage.at <= from) return inputs;
    const begin = (each: RunInputs): Run => this.#start(each, startsHere).run;
    const shouldPause = throttleCheck(() => this.#shouldPause());
    const adapter = new ReplayAdapter(begin(original), original.commands, shouldPause);
    return (yield* adapter.adapt(begin(inputs), inputs, lastMessage.at)).inputs;
  }

  *#compute(candidate: ComparisonCandidate): Generator<void, FinishedRun, void> {
    const { name, originalTargets, startsHere } = candidate;
    const inputs = yield* this.#adapt(candidate);
    const timeline = new Timeline(inputs, this.#dataset(inputs));
    const { from, to } = this.#request;
    const span = { from, to: maxTime(from, to) };
    const measured = new MeasuredRun({
      name,
      inputs,
      originalTargets,
      span,
      timeline,
      ...this.#start(inputs, startsHere),
    });
    assertDefined(this.#current, "the run in progress").measured = measured;
    while (!measured.advance(this.#shouldPause)) yield;
    return { run: measured.result(), viewer: new RunViewer(timeline) };
  }

  /** A copy of the open run at the beginning of the span, or else a new run. */
  #start(inputs: RunInputs, isCopy: boolean): { readonly run: Run; readonly meter?: ComparisonStart["meter"] } {
    const dataset = this.#dataset(inputs);
    if (!isCopy) return { run: createRun(inputs, dataset, MINIMAL_MONITORING) };
    const { run, meter } = assertDefined(this.#baseline?.departure, "the run at the beginning of the span");
    return { run: copyRun(run, dataset), meter };
  }
}
