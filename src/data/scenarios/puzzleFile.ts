/** The keys that make a scenario a puzzle. Its actions at the instant at which the run waits are one solution. */
import * as z from "zod/mini";
import type { Micros } from "../../base/units.ts";
import { withAdjustedScript } from "../../model/history/script.ts";
import type { Puzzle, PuzzleRules } from "../../model/protocol/puzzle.ts";
import type { PuzzleMove } from "../../model/protocol/puzzleMoves.ts";
import { subjectOf } from "../../model/protocol/requirement.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { manyOf, recordOf, wholeWithin, words } from "./checks.ts";
import type { Named } from "./figures.ts";
import { nearestIs } from "./nearestWord.ts";
import { firstWrong, problemAt, type ScenarioProblem } from "./problem.ts";
import { requirements, requirementsFile, requirementsOf, requirementsProblem } from "./requirements.ts";
import { asScript, scriptAlone } from "./script.ts";

/** The number of moves of a puzzle. The page has room for nine. */
export const moveCount = wholeWithin(1, 9);

export const puzzleShape = {
  /** Requirements that the run must meet at its end, in the words of `require`. They make the scenario a puzzle. */
  goal: z.optional(requirements),
  moves: z.optional(moveCount),
  puzzle: z.optional(
    recordOf({
      /** Words for the numbers of the goal, by the name of the verdict or the path of the figure. */
      labels: z.optional(z.record(z.string(), words)),
      hints: z.optional(manyOf(words)),
      /** The sentence after the goal is reached. */
      why: z.optional(words),
    }),
  ),
};

type PuzzleKeys = z.infer<z.ZodMiniObject<typeof puzzleShape>> & {
  readonly title?: string | undefined;
  readonly about?: string | undefined;
};

/** The first problem in the keys of a puzzle, for a run with these names. */
export function puzzleProblem(
  { goal, moves, puzzle, scenes }: PuzzleKeys & { readonly scenes?: unknown },
  named: Named,
): ScenarioProblem | undefined {
  if (goal === undefined) {
    return (moves ?? puzzle) === undefined ? undefined : problemAt(["goal"], "is missing: a puzzle needs one");
  }
  if (moves === undefined) return problemAt(["moves"], "is missing: a goal needs a number of moves");
  if (scenes !== undefined) return problemAt(["goal"], "cannot stand beside scenes: a file is a puzzle or a lesson");
  const problem = requirementsProblem(goal, { ...named, expect: [] }, "goal");
  if (problem !== undefined) return problem;
  const subjects = requirementsOf(goal).map(subjectOf);
  if (subjects.length === 0) return problemAt(["goal"], "must have a verdict or a limit");
  return firstWrong(Object.keys(puzzle?.labels ?? {}), (name) =>
    subjects.includes(name)
      ? undefined
      : problemAt(["puzzle", "labels", name], `is not in the goal${nearestIs(name, subjects)}`),
  );
}

/** The puzzle in a checked file, whose run waits at `from`; undefined if the file has no goal. */
export function puzzleOf(file: PuzzleKeys, from: Micros, until: Micros): Puzzle | undefined {
  const { title: task = "Reach the goal", about: situation = "", goal, moves, puzzle = {} } = file;
  if (goal === undefined || moves === undefined) return undefined;
  const { labels = {}, hints = [], why = "" } = puzzle;
  return { task, situation, goal: requirementsOf(goal), moves, from, until, labels, hints, why };
}

/** The keys from which {@link puzzleOf} makes this puzzle. */
export function puzzleKeys({ task, situation, goal, moves, labels, hints, why }: Puzzle): PuzzleKeys {
  const puzzle = { labels, hints: [...hints], why: why === "" ? undefined : why };
  return { title: task, about: situation === "" ? undefined : situation, goal: requirementsFile(goal), moves, puzzle };
}

/** The run of a puzzle's file as if a person had played its solution: all other commands are the script. */
export function withSolution(inputs: RunInputs, { from }: PuzzleRules): RunInputs {
  const commands = asScript(inputs).commands.map(({ script: _, ...timed }) =>
    timed.at === from ? timed : { ...timed, script: true as const },
  );
  return { ...inputs, commands: withAdjustedScript({ ...inputs, commands }) };
}

/** The run of a puzzle's file as a player gets it. */
export function withoutSolution(inputs: RunInputs, rules: PuzzleRules): RunInputs {
  return scriptAlone(withSolution(inputs, rules));
}

/** The run without some of its moves. The script sets again what those had chosen in its place. */
export function withoutMoves(inputs: RunInputs, moves: readonly PuzzleMove[]): RunInputs {
  const gone = new Set(moves.flat());
  const commands = inputs.commands.filter((timed) => !gone.has(timed));
  return { ...inputs, commands: withAdjustedScript({ ...inputs, commands }) };
}
