/**
 * Finds the instants of a lesson's scenes in one run, and the run's answers to their questions. The run is computed
 * twice: first for the facts that scenes wait for, then with a gauge for every number that is asked for.
 */
import { after, between, earlier, later, type Micros, micros, millis, NEVER, ZERO } from "../../base/units.ts";
import type { Run } from "../cluster/run.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { ClusterEvent } from "../protocol/events.ts";
import {
  AWAITED,
  type Measure,
  type PlannedScene,
  type Scene,
  type SceneAnswer,
  type SceneTime,
} from "../protocol/scene.ts";
import type { RunInputs } from "../protocol/session.ts";
import { hasShards, storeMaker } from "../shards/maker.ts";
import { isSought } from "../watch/factSearch.ts";
import type { Gauge, GaugeSpan } from "../watch/gauge.ts";
import { gaugesOf } from "../watch/gauges.ts";
import { MEASURED } from "../watch/monitor.ts";
import { together } from "../watch/observers.ts";
import { newRun, Replay } from "./replay.ts";

/** Number of intervals between the points of a curve. */
const CURVE_STEPS = 60;
/** Virtual time between two readings of a number that rises and falls; and the most readings in one step of a curve. */
const LOOK_INTERVAL = millis(100);
const MOST_LOOKS = 100;

/** Measures that are read when the answer is shown: before it, some writes and searches have no outcome yet. */
const READ_AT_REVEAL: ReadonlySet<Measure["of"]> = new Set([
  "lost",
  "kept",
  "whole",
  "partial",
  "slowestSearch",
  "recall",
]);

type Awaited = (typeof AWAITED)[number];

/** Instants, up to `end`, of all facts for which a scene can wait, by the kind of fact. */
function factsOf(inputs: RunInputs, dataset: DatasetContent, end: Micros): ReadonlyMap<Awaited, readonly Micros[]> {
  const run = newRun(inputs, dataset, { ...MEASURED, verdicts: true });
  const found = new Map<Awaited, Micros[]>(AWAITED.map((kind) => [kind, []]));
  const observer = together([
    {
      fact: (event: ClusterEvent) => {
        for (const [kind, times] of found) if (isSought(kind, event)) times.push(event.at);
      },
    },
  ]);
  for (const { state } of run.clusters) state.observer = observer;
  new Replay(inputs, dataset, end, run).advance();
  return found;
}

/** Returns a function that gives the instant of a scene's time after the instant `behind`, or undefined. */
function clockOf(inputs: RunInputs, dataset: DatasetContent, end: Micros) {
  let facts: ReturnType<typeof factsOf> | undefined;
  const first = (kind: Awaited, behind: Micros) => {
    facts ??= factsOf(inputs, dataset, end);
    const at = facts.get(kind)?.find((time) => time > behind);
    // One microsecond after the fact, so that the frame shows what the fact has changed.
    return at === undefined ? undefined : after(at, micros(1));
  };
  return (time: SceneTime, behind: Micros) => (typeof time === "number" ? time : first(time.next, behind));
}

/** A measure with its span of virtual time, and the number that the run will give. */
interface Task {
  readonly measure: Measure;
  readonly span: GaugeSpan;
  readonly readAt: Micros;
  readonly wantsCurve: boolean;
  value: number;
  readonly curve: number[];
}

interface Asked {
  readonly reveal: Micros;
  readonly answer: Task;
  readonly provided: readonly Task[];
}

/** An instant at which a gauge is read. */
interface Look {
  readonly at: Micros;
  readonly look: () => void;
}

function looksOf(task: Task, gauge: Gauge): readonly Look[] {
  const end = { at: task.readAt, look: () => (task.value = gauge.read() ?? Number.NaN) };
  const { now } = gauge;
  if (now === undefined) return [end];
  const { from, to } = task.span;
  const length = between(from, to);
  const perStep = Math.min(MOST_LOOKS, Math.max(1, Math.ceil(length / CURVE_STEPS / LOOK_INTERVAL)));
  const steps = CURVE_STEPS * perStep;
  const looks = Array.from({ length: steps + 1 }, (_, step) => ({
    at: after(from, micros((length * step) / steps)),
    look: () => {
      const value = now();
      if (task.wantsCurve && step % perStep === 0) task.curve.push(value);
    },
  }));
  return [...looks, end];
}

/** Computes `run` along its commands, and reads the measures of `tasks` at their instants. */
function measure(inputs: RunInputs, dataset: DatasetContent, run: Run, tasks: readonly Task[]): void {
  const gauges = hasShards(inputs.config) ? storeMaker().gauges(run, tasks) : gaugesOf(run.state, tasks);
  const looks = gauges.flatMap((gauge, at) => (tasks[at] === undefined ? [] : looksOf(tasks[at], gauge)));
  let stands: Micros | undefined;
  for (const { at, look } of looks.toSorted((a, b) => a.at - b.at)) {
    if (at !== stands) new Replay(inputs, dataset, at, run).advance();
    stands = at;
    look();
  }
}

/**
 * Plans the scenes of a lesson in the run of `inputs`, up to `end`. A question has no answer if its outcome never
 * comes, or comes before the scene's own instant. A measure is NaN if the run never reaches its span.
 */
export function planScenes(
  inputs: RunInputs,
  dataset: DatasetContent,
  scenes: readonly Scene[],
  end: Micros,
): readonly PlannedScene[] {
  const clock = clockOf(inputs, dataset, end);
  const tasks: Task[] = [];
  /** Returns a function that orders a measurement, by default from `start` to `stop`. */
  const measuring =
    (start: Micros, stop: Micros) =>
    (measured: Measure, wantsCurve = false): Task => {
      const from = clock(measured.from ?? start, start) ?? NEVER;
      const to = clock(measured.to ?? stop, start) ?? ZERO;
      const readAt = READ_AT_REVEAL.has(measured.of) ? stop : to;
      const made = { measure: measured, span: { from, to }, readAt, wantsCurve, value: Number.NaN, curve: [] };
      if (from <= to) tasks.push(made);
      return made;
    };
  let behind: Micros = ZERO;
  const planned = scenes.map((scene) => {
    const at = clock(scene.at, behind);
    if (at === undefined) return { at };
    const before = measuring(earlier(behind, at), at);
    const said = scene.provided?.map((one) => before(one.measure));
    const { ask } = scene;
    const reveal = ask === undefined ? undefined : clock(ask.until, at);
    behind = later(behind, reveal ?? at);
    if (ask === undefined || reveal === undefined || reveal < at) return { at, said };
    const task = measuring(at, reveal);
    const answer = task(ask.measure, ask.kind === "draw");
    return { at, said, asked: { reveal, answer, provided: ask.provided.map((one) => task(one.measure)) } };
  });
  measure(inputs, dataset, newRun(inputs, dataset, MEASURED), tasks);
  return planned.map(({ at, said, asked }) => ({
    at,
    answer: asked && answerOf(asked),
    ...(said === undefined ? {} : { provided: said.map(({ value }) => value) }),
  }));
}

function answerOf({ reveal, answer, provided }: Asked): SceneAnswer {
  return { reveal, value: answer.value, curve: answer.curve, provided: provided.map(({ value }) => value) };
}
