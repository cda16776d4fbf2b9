/**
 * Computes the runs of a comparison a part at a time: runs with the same seed and commands under several settings, or
 * given runs as they are. Afterwards they can be shown at any instant.
 */
import { InvariantError, present } from "../../base/assert.ts";
import { after, between, later, type Micros, micros, ZERO } from "../../base/units.ts";
import { clusterNow } from "../cluster/group.ts";
import type { Run } from "../cluster/run.ts";
import type {
  ComparedMotion,
  ComparedRun,
  ComparedSettings,
  ComparedSpan,
  ComparisonOrder,
  PerColumn,
} from "../protocol/comparison.ts";
import type { DatasetContent, DatasetName } from "../protocol/dataset.ts";
import type { Frame } from "../protocol/frame.ts";
import type { RunInputs } from "../protocol/session.ts";
import { buildFrame } from "../watch/frame.ts";
import { MEASURED, monitorOf } from "../watch/monitor.ts";
import { type Candidate, candidateRuns, runKeyOf, startsHere } from "./candidates.ts";
import { MeasuredRun } from "./measuredRun.ts";
import { newRun } from "./replay.ts";
import { type Departure, Scout } from "./scout.ts";
import { copyRun } from "./sharing.ts";
import { Timeline } from "./timeline.ts";

/** Shows a computed run at any instant: replays the run from a checkpoint, or from the instant that was shown last. */
class Shown {
  readonly #timeline: Timeline;
  #held: Run | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  picture(at: Micros, order: ComparedSpan, runId: number, { playing, rate }: ComparedMotion): Frame {
    // A checkpoint at the beginning of the span stands before the events of that instant. A microsecond later, they
    // have happened.
    const way = this.#timeline.replayTo(later(at, after(order.from, micros(1))), this.#held);
    monitorOf(way.run.state).endWaiting();
    way.advance();
    this.#held = way.run;
    const frame = buildFrame(way.run.state, {
      runId,
      playing,
      playbackRate: rate,
      reachedRate: playing ? rate : 0,
      failure: undefined,
      travelled: { end: order.to, branch: 0, fact: 0 },
    });
    // A compared run is drawn small, without facts and receipts. Both stay in this thread, with their embeddings.
    return { ...frame, events: [], receipts: [] };
  }
}

interface Computed {
  readonly run: ComparedRun;
  readonly shown: Shown;
}

interface Computing {
  readonly key: string;
  readonly measured: MeasuredRun;
  readonly timeline: Timeline;
}

export class Comparer {
  #order: ComparisonOrder;
  readonly #datasetByName: (name: DatasetName) => DatasetContent;
  readonly #scout: Scout | undefined;
  #candidates: readonly Candidate[] | undefined;
  readonly #computed = new Map<string, Computed>();
  #current: Computing | undefined;
  /** Virtual time in microseconds that was computed before the present columns were chosen; no part of the progress. */
  #behind = 0;

  /** Begins a comparison with nothing computed. The span must not be empty. */
  constructor(order: ComparisonOrder, datasetByName: (name: DatasetName) => DatasetContent) {
    this.#order = order;
    this.#datasetByName = datasetByName;
    if (order.kind === "runs") {
      this.#candidates = order.runs.map((run, position) => ({
        ...run,
        key: String(position),
        was: [],
        startsHere: false,
      }));
    } else this.#scout = new Scout(order.inputs, this.#dataset(order.inputs), order);
  }

  /** Progress since the present columns were chosen: the computed share of the remaining virtual time, from 0 to 1. */
  get share(): number {
    const { done, all } = this.#progress();
    return all === this.#behind ? 1 : (done - this.#behind) / (all - this.#behind);
  }

  /** All compared runs with their measured numbers; undefined until the last run is computed. */
  get result(): readonly ComparedRun[] | undefined {
    const runs = (this.#candidates ?? []).flatMap(({ key }) => this.#computed.get(key)?.run ?? []);
    return runs.length > 0 && runs.length === this.#candidates?.length ? runs : undefined;
  }

  /** Changes the columns, and keeps the runs of columns that stay. Returns each column's run, or undefined. */
  choose(columns: readonly ComparedSettings[]): PerColumn<ComparedRun> {
    const order = this.#order;
    if (order.kind !== "settings") throw new InvariantError("these runs have no settings to choose");
    this.#order = { ...order, columns };
    if (this.#candidates !== undefined) this.#candidates = this.#columns();
    const wanted = new Set(columns.map(runKeyOf));
    for (const key of this.#computed.keys()) if (!wanted.has(key)) this.#computed.delete(key);
    if (this.#current !== undefined && !wanted.has(this.#current.key)) this.#current = undefined;
    this.#behind = this.#progress().done;
    return columns.map((column) => this.#computed.get(runKeyOf(column))?.run);
  }

  /** Computes the runs until `enough`, called every few events, returns true. Returns true once all runs are done. */
  advance(enough: () => boolean = () => false): boolean {
    if (this.#scout !== undefined && this.#candidates === undefined) {
      if (!this.#scout.advance(enough)) return false;
      this.#candidates = this.#columns();
    }
    for (;;) {
      const candidate = this.#candidates?.find(({ key }) => !this.#computed.has(key));
      if (candidate === undefined) return true;
      this.#current ??= this.#begin(candidate);
      const { key, measured, timeline } = this.#current;
      if (!measured.advance(enough)) return false;
      this.#computed.set(key, { run: measured.result(), shown: new Shown(timeline) });
      this.#current = undefined;
    }
  }

  /** Frames of all compared runs at the instant `at`; undefined for a run that is not computed yet. */
  pictures(at: Micros, motion: ComparedMotion): PerColumn<Frame> {
    return (this.#candidates ?? []).map(({ key }, position) =>
      this.#computed.get(key)?.shown.picture(at, this.#order, position + 1, motion),
    );
  }

  /** Virtual time that the runs of the present columns need in all, and the part of it that is computed. */
  #progress(): { readonly done: number; readonly all: number } {
    const { to } = this.#order;
    const { reached, end } = this.#scout?.progress ?? { reached: ZERO, end: ZERO };
    let [done, all]: [number, number] = [reached, end];
    for (const [key, start] of this.#starts()) {
      const whole = between(start, to);
      all += whole;
      if (this.#computed.has(key)) done += whole;
      else if (this.#current?.key === key) done += between(start, this.#current.measured.now);
    }
    return { done, all };
  }

  #starts(): ReadonlyMap<string, Micros> {
    const order = this.#order;
    return order.kind === "runs"
      ? new Map(order.runs.map((_, position) => [String(position), ZERO]))
      : new Map(order.columns.map((column) => [runKeyOf(column), startsHere(order, column) ? order.from : ZERO]));
  }

  #dataset({ config }: RunInputs): DatasetContent {
    return this.#datasetByName(config.workload.dataset);
  }

  #columns(): readonly Candidate[] {
    const order = this.#order;
    if (order.kind !== "settings") return [];
    const { aimed, departure } = present(this.#scout, "the run that goes ahead");
    const { state } = present(departure, "the run at the beginning of the span").run;
    return candidateRuns(order, aimed, state.commands.length, clusterNow(state));
  }

  #begin({ key, name, inputs, was, startsHere: isCopy }: Candidate): Computing {
    const dataset = this.#dataset(inputs);
    const timeline = new Timeline(inputs, dataset);
    const { run, meter } = isCopy
      ? this.#departed(dataset)
      : { run: newRun(inputs, dataset, MEASURED), meter: undefined };
    const { from, to } = this.#order;
    const span = { from, to: later(from, to) };
    return { key, timeline, measured: new MeasuredRun({ name, inputs, was, span, run, meter, timeline }) };
  }

  /** A copy of the open run at the beginning of the span. */
  #departed(dataset: DatasetContent): Departure {
    const { run, meter } = present(this.#scout?.departure, "the run at the beginning of the span");
    return { run: copyRun(run, dataset), meter };
  }
}
