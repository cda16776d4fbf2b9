/** Says for `sim` whether the script of a puzzle reaches its goal. */
import { datasetByName } from "../data/dataset.ts";
import { withoutSolution, withSolution } from "../data/scenarios/puzzleFile.ts";
import type { Scenario } from "../data/scenarios/scenario.ts";
import { MODEL_VERSION } from "../model/protocol/config.ts";
import type { PuzzleOutcome, PuzzleRules } from "../model/protocol/puzzle.ts";
import { meets, type Requirement, subjectOf } from "../model/protocol/requirement.ts";
import type { RunInputs } from "../model/protocol/session.ts";
import { puzzleOutcome } from "../model/report/puzzleOutcome.ts";
import type { Judgement } from "./report.ts";

function readingWords(requirement: Requirement, reading: number | undefined): string {
  const subject = subjectOf(requirement);
  if (reading === undefined) return `the run has no ${subject}`;
  if ("verdict" in requirement) return `${subject} ${reading === 0 ? "holds" : "broke"}`;
  const { least, most } = requirement;
  if (meets(requirement, reading)) return `${subject} is ${reading}`;
  return `${subject} is ${reading}, and must be ${reading < (least ?? reading) ? `at least ${least}` : `at most ${most}`}`;
}

function outcomeWords({ goal, moves: allowed }: PuzzleRules, { readings, moves, foul, isSolved }: PuzzleOutcome) {
  const numbers = goal.map((requirement, place) => readingWords(requirement, readings.at(-1)?.values[place]));
  const used = `${moves} of ${allowed} ${allowed === 1 ? "move" : "moves"}`;
  const sentence = `The goal is ${isSolved ? "" : "not "}reached with ${used}: ${numbers.join("; ")}.`;
  return foul === undefined ? sentence : `${sentence} ${foul}`;
}

/** The judgement on the puzzle of a scenario, if it has one. A puzzle that needs no move fails too. */
export function tryPuzzle({ config, commands, puzzle }: Scenario): readonly Judgement[] {
  if (puzzle === undefined) return [];
  const inputs = { modelVersion: MODEL_VERSION, config, commands };
  const dataset = datasetByName(config.workload.dataset);
  const outcomeOf = (played: RunInputs) => puzzleOutcome(played, dataset, puzzle, 1);
  const outcome = outcomeOf(withSolution(inputs, puzzle));
  const said: Judgement = { exitCode: outcome.isSolved ? 0 : 3, reasons: [outcomeWords(puzzle, outcome)] };
  if (!outcomeOf(withoutSolution(inputs, puzzle)).isSolved) return [said];
  return [said, { exitCode: 3, reasons: ["The goal is reached without any move, so this is no puzzle."] }];
}
