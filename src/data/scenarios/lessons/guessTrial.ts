/** Lets the user test a wrong guess, by replaying the lesson's run with a change at the time of the question. */
import { addTime, type Micros, maxTime, micros, toSeconds } from "../../../base/units.ts";
import type { GuessTrial, Scene } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { withButtonPressed } from "./lessonButtons.ts";

/** Wall-clock limit from the change to its outcome. Short, because the user has already seen this run. */
const MAX_PLAYBACK_SECONDS = 5;
const MAX_SCENE_SPEED = 100;

/** A run with scenes, which ends at `until`. */
export interface NarratedRun {
  readonly inputs: RunInputs;
  readonly scenes: readonly Scene[];
  readonly until: Micros;
}

/**
 * Builds a two-scene run that shows the change at time `at` and then its outcome. Returns undefined if the trial has no
 * outcome text.
 */
export function buildGuessTrialRun(
  { inputs, until }: Omit<NarratedRun, "scenes">,
  { ask, picture, compare, item, dots, speed, figure }: Scene,
  at: Micros,
  trial: GuessTrial,
): NarratedRun | undefined {
  if (ask === undefined || trial.after === undefined) return undefined;
  const end = trial.until ?? ask.until;
  const spanSeconds = typeof end === "number" ? toSeconds(end) - toSeconds(at) : 0;
  const playback = {
    // The load diagram teaches how long a recovery takes, so it keeps its speed.
    speed: picture === "load" ? speed : Math.min(MAX_SCENE_SPEED, Math.max(speed, spanSeconds / MAX_PLAYBACK_SECONDS)),
    figure,
    compare,
    item,
    dots,
    notes: "",
  };
  const shownDiagram = ask.measure.of === "writeTime" ? "messages" : picture;
  const scenes: readonly Scene[] = [
    // One microsecond after the change, so that the picture shows it.
    { ...playback, picture, at: addTime(at, micros(1)), say: `Back to the question, with a change: ${trial.say}.` },
    { ...playback, picture: shownDiagram, at: end, say: trial.after, provided: trial.provided },
  ];
  return {
    inputs: withButtonPressed(inputs, trial.actions, at),
    scenes,
    until: typeof end === "number" ? maxTime(until, end) : until,
  };
}
