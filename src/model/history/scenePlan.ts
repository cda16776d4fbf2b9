/**
 * Computes when a lesson's scenes occur and the answers to their questions. The run is simulated twice: first to find
 * the events that scenes wait for, then to measure every metric.
 */
import { addTime, type Micros, maxTime, micros, millis, minTime, NEVER, timeBetween, ZERO } from "../../base/units.ts";
import type { Run } from "../cluster/run.ts";
import { combineObservers } from "../observers/combineObservers.ts";
import { isWantedEvent } from "../observers/eventSearch.ts";
import type { Gauge, GaugeSpan } from "../observers/lessons/gauge.ts";
import { startGauges } from "../observers/lessons/lessonGauges.ts";
import { MINIMAL_MONITORING } from "../observers/monitor.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import {
  AWAITABLE_EVENTS,
  type Measure,
  type PlannedScene,
  type Scene,
  type SceneAnswer,
  type SceneTime,
} from "../protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../protocol/session.ts";
import { getShardedFactory, hasShards } from "../shards/lazyFactory.ts";
import { createRun, Replay } from "./replay.ts";

/** Number of intervals between the points of a curve. */
const CURVE_STEPS = 60;
/** The interval between samples of a fluctuating metric. */
const GAUGE_SAMPLE_INTERVAL = millis(100);
const MAX_SAMPLES_PER_STEP = 100;

/** Measures that are read when the answer is shown: before it, some writes and searches have no outcome yet. */
const READ_AT_REVEAL: ReadonlySet<Measure["of"]> = new Set([
  "lost",
  "kept",
  "whole",
  "partial",
  "slowestSearch",
  "recall",
]);

type AwaitedEvent = (typeof AWAITABLE_EVENTS)[number];

/** Times, up to `end`, of all facts for which a scene can wait, by the kind of fact. */
function collectEventTimes(
  inputs: RunInputs,
  dataset: DatasetContent,
  end: Micros,
): ReadonlyMap<AwaitedEvent, readonly Micros[]> {
  const run = createRun(inputs, dataset, { ...MINIMAL_MONITORING, verdicts: true });
  const timesByKind = new Map<AwaitedEvent, Micros[]>(AWAITABLE_EVENTS.map((kind) => [kind, []]));
  const observer = combineObservers([
    {
      fact: (event: ClusterEvent) => {
        for (const [kind, times] of timesByKind) if (isWantedEvent(kind, event)) times.push(event.at);
      },
    },
  ]);
  for (const { state } of run.clusters) state.observer = observer;
  new Replay(inputs, dataset, end, run).advance();
  return timesByKind;
}

/**
 * Returns a function that resolves a scene's time, searching after `notBefore`. It returns undefined if the event never
 * occurs.
 */
function createTimeResolver(inputs: RunInputs, dataset: DatasetContent, end: Micros) {
  let eventTimes: ReturnType<typeof collectEventTimes> | undefined;
  const first = (kind: AwaitedEvent, notBefore: Micros) => {
    eventTimes ??= collectEventTimes(inputs, dataset, end);
    const at = eventTimes.get(kind)?.find((time) => time > notBefore);
    // One microsecond after the fact, so that the frame shows what the fact has changed.
    return at === undefined ? undefined : addTime(at, micros(1));
  };
  return (time: SceneTime, notBefore: Micros) => (typeof time === "number" ? time : first(time.next, notBefore));
}

/** A measure with its span of virtual time, and the number that the run will give. */
interface Measurement {
  readonly measure: Measure;
  readonly span: GaugeSpan;
  readonly readAt: Micros;
  readonly wantsCurve: boolean;
  value: number;
  readonly curve: number[];
}

interface QuestionMeasurements {
  readonly reveal: Micros;
  readonly answer: Measurement;
  readonly provided: readonly Measurement[];
}

/** A point in time at which a gauge is read. */
interface GaugeReading {
  readonly at: Micros;
  readonly sample: () => void;
}

function scheduleReadings(task: Measurement, gauge: Gauge): readonly GaugeReading[] {
  const end = { at: task.readAt, sample: () => (task.value = gauge.read() ?? Number.NaN) };
  const { now } = gauge;
  if (now === undefined) return [end];
  const { from, to } = task.span;
  const length = timeBetween(from, to);
  const perStep = Math.min(MAX_SAMPLES_PER_STEP, Math.max(1, Math.ceil(length / CURVE_STEPS / GAUGE_SAMPLE_INTERVAL)));
  const steps = CURVE_STEPS * perStep;
  const readings = Array.from({ length: steps + 1 }, (_, step) => ({
    at: addTime(from, micros((length * step) / steps)),
    sample: () => {
      const value = now();
      if (task.wantsCurve && step % perStep === 0) task.curve.push(value);
    },
  }));
  return [...readings, end];
}

/** Computes `run` along its commands, and reads the measures of `tasks` at their times. */
function measure(inputs: RunInputs, dataset: DatasetContent, run: Run, tasks: readonly Measurement[]): void {
  const gauges = hasShards(inputs.config) ? getShardedFactory().gauges(run, tasks) : startGauges(run.state, tasks);
  const readings = gauges.flatMap((gauge, index) =>
    tasks[index] === undefined ? [] : scheduleReadings(tasks[index], gauge),
  );
  let currentTime: Micros | undefined;
  for (const { at, sample } of readings.toSorted((a, b) => a.at - b.at)) {
    if (at !== currentTime) new Replay(inputs, dataset, at, run).advance();
    currentTime = at;
    sample();
  }
}

/**
 * Plans the scenes of a lesson in the run of `inputs`, up to `end`. A question has no answer if its outcome never
 * comes, or comes before the scene's own time. A measure is NaN if the run never reaches its span.
 */
export function planScenes(
  inputs: RunInputs,
  dataset: DatasetContent,
  scenes: readonly Scene[],
  end: Micros,
): readonly PlannedScene[] {
  const clock = createTimeResolver(inputs, dataset, end);
  const tasks: Measurement[] = [];
  /** Returns a function that requests a measurement, by default from `start` to `stop`. */
  const measurerFor =
    (start: Micros, stop: Micros) =>
    (measured: Measure, wantsCurve = false): Measurement => {
      const from = clock(measured.from ?? start, start) ?? NEVER;
      const to = clock(measured.to ?? stop, start) ?? ZERO;
      const readAt = READ_AT_REVEAL.has(measured.of) ? stop : to;
      const task = { measure: measured, span: { from, to }, readAt, wantsCurve, value: Number.NaN, curve: [] };
      if (from <= to) tasks.push(task);
      return task;
    };
  let previousSceneAt: Micros = ZERO;
  const plannedScenes = scenes.map((scene) => {
    const at = clock(scene.at, previousSceneAt);
    if (at === undefined) return { at };
    const measureBefore = measurerFor(minTime(previousSceneAt, at), at);
    const conditionMeasurements = scene.provided?.map((condition) => measureBefore(condition.measure));
    const { ask } = scene;
    const reveal = ask === undefined ? undefined : clock(ask.until, at);
    previousSceneAt = maxTime(previousSceneAt, reveal ?? at);
    if (ask === undefined || reveal === undefined || reveal < at) return { at, said: conditionMeasurements };
    const task = measurerFor(at, reveal);
    const answer = task(ask.measure, ask.kind === "draw");
    return {
      at,
      said: conditionMeasurements,
      asked: { reveal, answer, provided: ask.provided.map((condition) => task(condition.measure)) },
    };
  });
  measure(inputs, dataset, createRun(inputs, dataset, MINIMAL_MONITORING), tasks);
  return plannedScenes.map(({ at, said, asked }) => ({
    at,
    answer: asked && answerOf(asked),
    ...(said === undefined ? {} : { provided: said.map(({ value }) => value) }),
  }));
}

function answerOf({ reveal, answer, provided }: QuestionMeasurements): SceneAnswer {
  return { reveal, value: answer.value, curve: answer.curve, provided: provided.map(({ value }) => value) };
}
