/** Evaluates a puzzle attempt by simulating the run and checking its report against the goal. */
import { addTime, type Micros, micros, timeBetween } from "../../base/units.ts";
import { createRun, replay } from "../history/replay.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import { meetsRequirement } from "../protocol/guarantees/requirement.ts";
import {
  type GoalReading,
  isOverloadPuzzle,
  type PuzzleOutcome,
  type PuzzleRules,
} from "../protocol/lessons/puzzle.ts";
import { findRuleViolation, movesIn } from "../protocol/lessons/puzzleMoves.ts";
import type { RunInputs } from "../protocol/session.ts";
import { findLateRecovery } from "./lateRecovery.ts";
import { measureRun, REPORT_MONITORING } from "./measureRun.ts";
import { describeUncheckedRequirement, readRequirementValue } from "./requirementValue.ts";

/** The number of intervals at which the goal's metrics are sampled for display. */
const DEFAULT_SAMPLE_COUNT = 60;

/** Evaluates the run of `inputs`. Pass 1 for `steps` if only the final result is needed. */
export function evaluatePuzzle(
  inputs: RunInputs,
  dataset: DatasetContent,
  rules: PuzzleRules,
  steps: number = DEFAULT_SAMPLE_COUNT,
): PuzzleOutcome {
  const { goal, from, until } = rules;
  const run = createRun(inputs, dataset, REPORT_MONITORING);
  const reportNow = measureRun(run, "");
  const readAt = (at: Micros): GoalReading => {
    replay(inputs, dataset, at, run);
    const { report } = reportNow(0);
    const uncheckedReason = goal.map((requirement) => describeUncheckedRequirement(report, requirement)).find(Boolean);
    return {
      at,
      uncheckedReason,
      values: goal.map((requirement) => readRequirementValue(report, requirement)),
    };
  };
  const meetsGoal = (reading: GoalReading | undefined): boolean =>
    goal.every((requirement, index) => meetsRequirement(requirement, reading?.values[index]));
  const readings = Array.from({ length: steps + 1 }, (_, step) =>
    readAt(addTime(from, micros(Math.round((timeBetween(from, until) * step) / steps)))),
  );
  const ruleViolation = findRuleViolation(inputs, rules);
  const isReached = meetsGoal(readings.at(-1));
  const moveCount = movesIn(inputs).length;
  const mayBeLate = !isReached && moveCount > 0 && isOverloadPuzzle(rules);
  const extraTimeNeeded = mayBeLate ? findLateRecovery(run, until, (at) => meetsGoal(readAt(at))) : undefined;
  return {
    readings,
    moveCount,
    ruleViolation,
    isSolved: isReached && ruleViolation === undefined,
    extraTimeNeeded,
  };
}
