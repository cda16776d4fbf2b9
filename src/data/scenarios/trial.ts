/** The run that tries out a wrong guess: the lesson's run with a change at its question, as a lesson of two scenes. */
import { after, later, type Micros, micros, toSeconds } from "../../base/units.ts";
import type { GuessTrial, Scene } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { withButtonPressed } from "./buttons.ts";

/** Longest time in real seconds from the change to its outcome: the person has seen this run once already. */
const LONGEST_WAY = 5;
/** Highest speed that a scene can have. */
const FASTEST = 100;

/** A run with scenes, which ends at `until`. */
export interface ToldRun {
  readonly inputs: RunInputs;
  readonly scenes: readonly Scene[];
  readonly until: Micros;
}

/**
 * The run of `trial`, for the question of `scene`, which stops at `at`. Its first scene says what is changed, and its
 * second what has come of it. Undefined if the trial has no sentence about its outcome.
 */
export function trialRun(
  { inputs, until }: Omit<ToldRun, "scenes">,
  { ask, picture, speed, figure }: Scene,
  at: Micros,
  trial: GuessTrial,
): ToldRun | undefined {
  if (ask === undefined || trial.after === undefined) return undefined;
  const end = trial.until ?? ask.until;
  const way = typeof end === "number" ? toSeconds(end) - toSeconds(at) : 0;
  const both = { speed: Math.min(FASTEST, Math.max(speed, way / LONGEST_WAY)), figure, notes: "" };
  const shown = ask.measure.of === "writeTime" ? "messages" : picture;
  const scenes: readonly Scene[] = [
    // One microsecond after the change, so that the picture shows it.
    { ...both, picture, at: after(at, micros(1)), say: `Back to the question, with a change: ${trial.say}.` },
    { ...both, picture: shown, at: end, say: trial.after, provided: trial.provided },
  ];
  return {
    inputs: withButtonPressed(inputs, trial.actions, at),
    scenes,
    until: typeof end === "number" ? later(until, end) : until,
  };
}
