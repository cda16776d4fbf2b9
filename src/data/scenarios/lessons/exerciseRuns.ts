/** Builds the runs of a class exercise. Each is the lesson's run plus one student's button press. */

import { capitalize } from "../../../base/formatText.ts";
import { addTime, type Micros, maxTime, micros, millis, toSeconds } from "../../../base/units.ts";
import type { ExerciseSampling } from "../../../model/protocol/lessons/classExercise.ts";
import type { Scene, SceneExercise } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { ExercisePress } from "../../classroom/classMessages.ts";
import { EXERCISE_STEPS_PER_SECOND } from "../../classroom/limits.ts";
import type { NarratedRun } from "./guessTrial.ts";
import { withButtonPressed } from "./lessonButtons.ts";

const STEP = millis(1_000 / EXERCISE_STEPS_PER_SECOND);

/** Wall-clock limit for replaying a press up to its outcome. */
const MAX_PLAYBACK_SECONDS = 6;

/** An exercise that starts at time `from` in the run of `inputs`. */
export interface ScheduledExercise extends Pick<SceneExercise, "actions" | "measures"> {
  readonly inputs: RunInputs;
  readonly from: Micros;
  /** Number of steps in which one may press, and number of steps until the outcome. */
  readonly pressSteps: number;
  readonly steps: number;
}

export function scheduleExercise(inputs: RunInputs, exercise: SceneExercise, from: Micros): ScheduledExercise {
  const { actions, measures, span, outcomeAfter } = exercise;
  const pressSteps = Math.ceil(span / STEP);
  return { inputs, from, actions, measures, pressSteps, steps: pressSteps + Math.ceil(outcomeAfter / STEP) };
}

export function toMeasurementPlan({ measures, from, steps }: ScheduledExercise): ExerciseSampling {
  return { measures, from, step: STEP, steps };
}

function timeOfStep({ from }: ScheduledExercise, step: number): Micros {
  return addTime(from, micros(step * STEP));
}

export function inputsWithPress(exercise: ScheduledExercise, press: ExercisePress): RunInputs {
  const { inputs, actions } = exercise;
  const action = press.action === null ? undefined : actions[press.action];
  return action === undefined ? inputs : withButtonPressed(inputs, action.actions, timeOfStep(exercise, press.step));
}

/** Returns every action at `moments` evenly spaced times, followed by no press at all. */
export function samplePresses({ actions, pressSteps }: ScheduledExercise, moments: number): readonly ExercisePress[] {
  const steps = Array.from({ length: moments }, (_, index) => Math.floor(((index + 0.5) * pressSteps) / moments));
  const presses = actions.flatMap((_, action) => [...new Set(steps)].map((step) => ({ action, step })));
  return [...presses, { action: null, step: 0 }];
}

export function describePress({ actions }: ScheduledExercise, { action, step }: ExercisePress): string {
  const buttonLabel = action === null ? undefined : actions[action]?.say;
  return buttonLabel === undefined
    ? "No action"
    : `“${buttonLabel}” after ${(step / EXERCISE_STEPS_PER_SECOND).toFixed(1)} s`;
}

/** The measures with their `values`, as sentences. */
export function describeExerciseOutcome({ measures }: ScheduledExercise, values: readonly (number | string)[]): string {
  return measures.map(({ label }, index) => `${capitalize(label)}: ${values[index]}.`).join(" ");
}

/** Builds a two-scene run that shows a press and its outcome. It opens at time `at`. */
export function buildPressReplay(
  exercise: ScheduledExercise,
  press: ExercisePress,
  endTime: Micros,
): NarratedRun & { readonly at: Micros } {
  const [at, end] = [timeOfStep(exercise, press.step), timeOfStep(exercise, exercise.steps)];
  const playback = { speed: Math.max(1, (toSeconds(end) - toSeconds(at)) / MAX_PLAYBACK_SECONDS), notes: "" };
  const is = { low: 0, high: Number.POSITIVE_INFINITY };
  const provided = exercise.measures.map(({ of }) => ({ name: of, measure: { of, from: exercise.from }, is }));
  const names = provided.map(({ name }) => `{${name}}`);
  const scenes: readonly Scene[] = [
    // One microsecond after the press, so that the picture shows it.
    { ...playback, at: addTime(at, micros(1)), say: `What if: ${describePress(exercise, press)}.` },
    {
      ...playback,
      at: end,
      say: `${describePress(exercise, press)}. ${describeExerciseOutcome(exercise, names)}`,
      provided,
    },
  ];
  return { inputs: inputsWithPress(exercise, press), scenes, until: maxTime(endTime, end), at };
}
