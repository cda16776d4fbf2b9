/** The judge of puzzles, for the page and the command. It knows no solution: it computes the run, and reads its report. */
import { after, between, micros } from "../../base/units.ts";
import { newRun, replay } from "../history/replay.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { GoalReading, PuzzleOutcome, PuzzleRules } from "../protocol/puzzle.ts";
import { foulIn, movesIn } from "../protocol/puzzleMoves.ts";
import { meets } from "../protocol/requirement.ts";
import type { RunInputs } from "../protocol/session.ts";
import { measureRun, REPORTED } from "./measuring.ts";
import { readingFor } from "./reading.ts";

/** Number of intervals between readings with which the numbers on the page follow the run. */
const STEPS = 60;

/** Judges the run of `inputs`. A caller that needs only the end asks for one step. */
export function puzzleOutcome(
  inputs: RunInputs,
  dataset: DatasetContent,
  rules: PuzzleRules,
  steps: number = STEPS,
): PuzzleOutcome {
  const { goal, from, until } = rules;
  const run = newRun(inputs, dataset, REPORTED);
  const reportNow = measureRun(run, "");
  const readings = Array.from({ length: steps + 1 }, (_, step): GoalReading => {
    const at = after(from, micros(Math.round((between(from, until) * step) / steps)));
    replay(inputs, dataset, at, run);
    const { report } = reportNow(0);
    return { at, values: goal.map((requirement) => readingFor(report, requirement)) };
  });
  const foul = foulIn(inputs, rules);
  const isReached = goal.every((requirement, place) => meets(requirement, readings.at(-1)?.values[place]));
  return { readings, moves: movesIn(inputs).length, foul, isSolved: isReached && foul === undefined };
}
