/** Builds the runs of a class exercise. Each is the lesson's run plus one student's button press. */

import { capitalize } from "../../../base/formatText.ts";
import { after, later, type Micros, micros, millis, toSeconds } from "../../../base/units.ts";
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

export function scheduleExercise(inputs: RunInputs, turn: SceneExercise, from: Micros): ScheduledExercise {
  const { actions, measures, span, outcomeAfter } = turn;
  const pressSteps = Math.ceil(span / STEP);
  return { inputs, from, actions, measures, pressSteps, steps: pressSteps + Math.ceil(outcomeAfter / STEP) };
}

export function toMeasurementPlan({ measures, from, steps }: ScheduledExercise): ExerciseSampling {
  return { measures, from, step: STEP, steps };
}

function timeOfStep({ from }: ScheduledExercise, step: number): Micros {
  return after(from, micros(step * STEP));
}

export function inputsWithPress(turn: ScheduledExercise, press: ExercisePress): RunInputs {
  const { inputs, actions } = turn;
  const action = press.action === null ? undefined : actions[press.action];
  return action === undefined ? inputs : withButtonPressed(inputs, action.actions, timeOfStep(turn, press.step));
}

/** Returns every action at `moments` evenly spaced times, followed by no press at all. */
export function samplePresses({ actions, pressSteps }: ScheduledExercise, moments: number): readonly ExercisePress[] {
  const steps = Array.from({ length: moments }, (_, at) => Math.floor(((at + 0.5) * pressSteps) / moments));
  const pressed = actions.flatMap((_, action) => [...new Set(steps)].map((step) => ({ action, step })));
  return [...pressed, { action: null, step: 0 }];
}

export function describePress({ actions }: ScheduledExercise, { action, step }: ExercisePress): string {
  const say = action === null ? undefined : actions[action]?.say;
  return say === undefined ? "No action" : `“${say}” after ${(step / EXERCISE_STEPS_PER_SECOND).toFixed(1)} s`;
}

/** The measures with their `values`, as sentences. */
export function describeExerciseOutcome({ measures }: ScheduledExercise, values: readonly (number | string)[]): string {
  return measures.map(({ label }, at) => `${capitalize(label)}: ${values[at]}.`).join(" ");
}

/** Builds a two-scene run that shows a press and its outcome. It opens at time `at`. */
export function buildPressReplay(
  turn: ScheduledExercise,
  press: ExercisePress,
  until: Micros,
): NarratedRun & { readonly at: Micros } {
  const [at, end] = [timeOfStep(turn, press.step), timeOfStep(turn, turn.steps)];
  const both = { speed: Math.max(1, (toSeconds(end) - toSeconds(at)) / MAX_PLAYBACK_SECONDS), notes: "" };
  const is = { low: 0, high: Number.POSITIVE_INFINITY };
  const provided = turn.measures.map(({ of }) => ({ name: of, measure: { of, from: turn.from }, is }));
  const names = provided.map(({ name }) => `{${name}}`);
  const scenes: readonly Scene[] = [
    // One microsecond after the press, so that the picture shows it.
    { ...both, at: after(at, micros(1)), say: `What if: ${describePress(turn, press)}.` },
    { ...both, at: end, say: `${describePress(turn, press)}. ${describeExerciseOutcome(turn, names)}`, provided },
  ];
  return { inputs: inputsWithPress(turn, press), scenes, until: later(until, end), at };
}
