/** A class exercise: each student chooses one action and its timing, in a separate run on their phone. */
import type { Micros } from "../../../base/units.ts";
import type { RunInputs } from "../session.ts";

/** The measures of an exercise. Each is a count, so it can be shown while the run is in progress. */
export const EXERCISE_MEASURES = ["lost", "refused", "saved", "kept", "elections"] as const;

export interface ExerciseMeasure {
  readonly of: (typeof EXERCISE_MEASURES)[number];
  /** Its name within a sentence, such as "orders lost". */
  readonly label: string;
}

/** How an exercise's runs are sampled: `steps` intervals of length `step`, starting at `from`. */
export interface ExerciseSampling {
  readonly measures: readonly ExerciseMeasure[];
  readonly from: Micros;
  readonly step: Micros;
  readonly steps: number;
}

export interface ExerciseOutcome {
  /** The values of the measures at the beginning, and after each step. */
  readonly readings: readonly (readonly number[])[];
  /** The run hash after the last step. */
  readonly hash: string;
}

/** Computes the outcome of each of `runs`, which have one dataset. */
export type MeasureExercises = (
  runs: readonly RunInputs[],
  sampling: ExerciseSampling,
) => Promise<readonly ExerciseOutcome[]>;
