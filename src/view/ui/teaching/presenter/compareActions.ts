/**
 * Compares an exercise's actions with doing nothing. Every action is tried at the same times, because students act at
 * different times and their results would confuse the effect of an action with the effect of its timing.
 */
import type { ExerciseMeasure } from "../../../../model/protocol/lessons/classExercise.ts";
import { type ClassExercise, getSampleSubmissions, getSubmissionKey } from "./classExercise.ts";

const HIGHER_IS_BETTER: ReadonlySet<ExerciseMeasure["of"]> = new Set(["saved", "kept"]);

function meanOutcome(exercise: ClassExercise, action: number | null, measure: number): number {
  const values = getSampleSubmissions(exercise)
    .filter((press) => press.action === action)
    .map((press) => exercise.outcomes[getSubmissionKey(press)]?.[measure] ?? 0);
  return Math.round(values.reduce((sum, value) => sum + value, 0) / values.length);
}

/** Returns one line per action with its mean outcome, followed by a line for doing nothing. */
export function listActionOutcomes(exercise: ClassExercise): string[] {
  const { actions, measures } = exercise.scheduled;
  const describe = (name: string, action: number | null): string =>
    `${name}: ${measures.map(({ label }, index) => `${meanOutcome(exercise, action, index)} ${label}`).join(", ")}`;
  return [...actions.map(({ say }, action) => describe(say, action)), describe("No action", null)];
}

function describeGainAndCost(exercise: ClassExercise, action: number): string | undefined {
  const effects = exercise.scheduled.measures.map(({ of, label }, index) => {
    const change = meanOutcome(exercise, action, index) - meanOutcome(exercise, null, index);
    return { benefit: HIGHER_IS_BETTER.has(of) ? change : -change, text: `${change < 0 ? "fewer" : "more"} ${label}` };
  });
  const [gain, cost] = [effects.find(({ benefit }) => benefit > 0), effects.find(({ benefit }) => benefit < 0)];
  return gain && cost && `${gain.text}, but ${cost.text}`;
}

/** Returns undefined unless an action improves one measure at the expense of the other. */
export function describeTradeOff(exercise: ClassExercise): string | undefined {
  const actions = exercise.scheduled.actions.map(({ say }, action) => ({
    say,
    effect: describeGainAndCost(exercise, action),
  }));
  const first = actions.find(({ effect }) => effect !== undefined);
  if (first === undefined) return undefined;
  const isShared = actions.length > 1 && actions.every(({ effect }) => effect === first.effect);
  return `${isShared ? "Every action" : `“${first.say}”`} means ${first.effect}.`;
}
