/**
 * Simulates an exercise on the phone. The page shows the metrics step by step, so the student's action applies at
 * exactly the step they saw.
 */
import { deepEqual } from "../../base/equality.ts";
import { micros } from "../../base/units.ts";
import type { ExercisePress, OfferedExercise } from "../../data/classroom/classMessages.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import { readLink } from "../../data/link/link.ts";
import { inputsWithPress, toMeasurementPlan } from "../../data/scenarios/lessons/exerciseRuns.ts";
import { computeExerciseOutcome } from "../../model/history/exerciseOutcome.ts";
import type { ExerciseOutcome } from "../../model/protocol/lessons/classExercise.ts";
import { type ClusterSketch, sketchCluster } from "./clusterSketch.ts";

export interface ExerciseRequest {
  readonly turn: OfferedExercise;
  /** Undefined until the student has chosen an action. */
  readonly press: ExercisePress | undefined;
}

export interface SimulatedExercise extends ExerciseOutcome, Pick<ExerciseRequest, "press"> {
  readonly id: string;
  /** The cluster at the time of each reading. */
  readonly sketches: readonly ClusterSketch[];
}

/** Computes the run, unless `previous` is that run. Throws if the link cannot be read. */
export function simulateExercise({ turn, press }: ExerciseRequest, previous?: SimulatedExercise): SimulatedExercise {
  if (previous?.id === turn.id && deepEqual(previous.press, press)) return previous;
  const linkResult = readLink(turn.link);
  if (!linkResult.ok) throw new Error(linkResult.problem);
  const scheduled = { ...turn, inputs: linkResult.content.inputs, from: micros(turn.from) };
  const inputs = press === undefined ? scheduled.inputs : inputsWithPress(scheduled, press);
  const sketches: ClusterSketch[] = [];
  const dataset = datasetByName(inputs.config.workload.dataset);
  const outcome = computeExerciseOutcome(inputs, dataset, toMeasurementPlan(scheduled), (state) =>
    sketches.push(sketchCluster(state)),
  );
  return { id: turn.id, press, sketches, ...outcome };
}
