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

/** Computes the run, unless `last` is that run. Throws if the link cannot be read. */
export function simulateExercise({ turn, press }: ExerciseRequest, last?: SimulatedExercise): SimulatedExercise {
  if (last?.id === turn.id && deepEqual(last.press, press)) return last;
  const read = readLink(turn.link);
  if (!read.ok) throw new Error(read.problem);
  const placed = { ...turn, inputs: read.content.inputs, from: micros(turn.from) };
  const inputs = press === undefined ? placed.inputs : inputsWithPress(placed, press);
  const sketches: ClusterSketch[] = [];
  const dataset = datasetByName(inputs.config.workload.dataset);
  const outcome = computeExerciseOutcome(inputs, dataset, toMeasurementPlan(placed), (state) =>
    sketches.push(sketchCluster(state)),
  );
  return { id: turn.id, press, sketches, ...outcome };
}
