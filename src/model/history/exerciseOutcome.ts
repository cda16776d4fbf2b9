/**
 * Runs one attempt at a class exercise and reads its metrics after each step. The phones, the page and the command line
 * share this code.
 */
import { addTime, micros } from "../../base/units.ts";
import type { ClusterState } from "../cluster/state.ts";
import { combineObservers } from "../observers/combineObservers.ts";
import { createExerciseGauge } from "../observers/lessons/lessonGauges.ts";
import { MINIMAL_MONITORING } from "../observers/monitor.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { ExerciseOutcome, ExerciseSampling } from "../protocol/lessons/classExercise.ts";
import type { RunInputs } from "../protocol/session.ts";
import { createRun, replay } from "./replay.ts";

export function computeExerciseOutcome(
  inputs: RunInputs,
  dataset: DatasetContent,
  sampling: ExerciseSampling,
  onStep?: (state: ClusterState) => void,
): ExerciseOutcome {
  const { measures, from, step, steps } = sampling;
  const instant = (stepCount: number) => addTime(from, micros(stepCount * step));
  const run = createRun(inputs, dataset, MINIMAL_MONITORING);
  const span = { from, to: instant(steps) };
  const gauges = measures.map(({ of }) => createExerciseGauge(run.state, of, span));
  run.state.observer = combineObservers(gauges.map(({ observer }) => observer));
  const readings = Array.from({ length: steps + 1 }, (_, stepCount) => {
    replay(inputs, dataset, instant(stepCount), run);
    onStep?.(run.state);
    return gauges.map((gauge) => gauge.read() ?? 0);
  });
  return { readings, hash: run.hash() };
}
