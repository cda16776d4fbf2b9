/**
 * The options that make a scenario a puzzle. The actions at the time when the run waits for the player are one
 * solution.
 */
import * as z from "zod/mini";
import type { Micros } from "../../../base/units.ts";
import { withAdjustedScript } from "../../../model/history/script.ts";
import { subjectOf } from "../../../model/protocol/guarantees/requirement.ts";
import type { Puzzle, PuzzleRules } from "../../../model/protocol/lessons/puzzle.ts";
import type { PuzzleMove } from "../../../model/protocol/lessons/puzzleMoves.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { keepOnlyScripted, markAllScripted } from "../actions/scriptedCommands.ts";
import { integerWithin, listSchema, nonEmptyString, strictRecord } from "../parsing/validators.ts";
import type { TopologySize } from "../reportMetrics.ts";
import { decodeRequirements, encodeRequirements, requirements, validateRequirements } from "../requirements.ts";
import { suggestWord } from "../validation/didYouMean.ts";
import { findFirstProblem, problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";

/** The number of moves of a puzzle. The page has room for nine. */
export const moveCount = integerWithin(1, 9);

export const puzzleShape = {
  /** Requirements that the run must meet at its end, in the syntax of `require`. */
  goal: z.optional(requirements),
  moves: z.optional(moveCount),
  puzzle: z.optional(
    strictRecord({
      /** Display labels for the goal's parts, by guarantee name or metric path. */
      labels: z.optional(z.record(z.string(), nonEmptyString)),
      hints: z.optional(listSchema(nonEmptyString)),
      /** The sentence after the goal is reached. */
      why: z.optional(nonEmptyString),
    }),
  ),
};

type PuzzleOptions = z.infer<z.ZodMiniObject<typeof puzzleShape>> & {
  readonly title?: string | undefined;
  readonly about?: string | undefined;
};

export function validatePuzzle(
  { goal, moves, puzzle, scenes }: PuzzleOptions & { readonly scenes?: unknown },
  topologySize: TopologySize,
): ScenarioProblem | undefined {
  if (goal === undefined) {
    return (moves ?? puzzle) === undefined ? undefined : problemAt(["goal"], "is missing. Every puzzle needs a goal.");
  }
  if (moves === undefined) return problemAt(["moves"], "is missing. Say how many moves the player may make.");
  if (scenes !== undefined)
    return problemAt(["goal"], "cannot be combined with scenes. A file is either a puzzle or a lesson.");
  const problem = validateRequirements(goal, { ...topologySize, expect: [] }, "goal");
  if (problem !== undefined) return problem;
  const subjects = decodeRequirements(goal).map(subjectOf);
  if (subjects.length === 0) return problemAt(["goal"], "must contain at least one guarantee or limit");
  return findFirstProblem(Object.keys(puzzle?.labels ?? {}), (name) =>
    subjects.includes(name)
      ? undefined
      : problemAt(["puzzle", "labels", name], `is not in the goal${suggestWord(name, subjects)}`),
  );
}

/** The puzzle in a checked file, whose run waits at `from`; undefined if the file has no goal. */
export function puzzleFromFile(file: PuzzleOptions, from: Micros, until: Micros): Puzzle | undefined {
  const { title: task = "Reach the goal", about: situation = "", goal, moves, puzzle = {} } = file;
  if (goal === undefined || moves === undefined) return undefined;
  const { labels = {}, hints = [], why = "" } = puzzle;
  return { task, situation, goal: decodeRequirements(goal), moves, from, until, labels, hints, why };
}

/** The inverse of {@link puzzleFromFile}. */
export function puzzleToFile({ task, situation, goal, moves, labels, hints, why }: Puzzle): PuzzleOptions {
  const puzzle = { labels, hints: [...hints], why: why === "" ? undefined : why };
  return {
    title: task,
    about: situation === "" ? undefined : situation,
    goal: encodeRequirements(goal),
    moves,
    puzzle,
  };
}

/** Marks the solution as the player's moves, and all other commands as scripted. */
export function withSolution(inputs: RunInputs, { from }: PuzzleRules): RunInputs {
  const commands = markAllScripted(inputs).commands.map(({ script: _, ...timedCommand }) =>
    timedCommand.at === from ? timedCommand : { ...timedCommand, script: true as const },
  );
  return { ...inputs, commands: withAdjustedScript({ ...inputs, commands }) };
}

/** The run of a puzzle's file as a player gets it. */
export function withoutSolution(inputs: RunInputs, rules: PuzzleRules): RunInputs {
  return keepOnlyScripted(withSolution(inputs, rules));
}

/** Removes some moves, restoring any scripted settings that they overrode. */
export function withoutMoves(inputs: RunInputs, moves: readonly PuzzleMove[]): RunInputs {
  const moveCommands = new Set(moves.flat());
  const commands = inputs.commands.filter((timedCommand) => !moveCommands.has(timedCommand));
  return { ...inputs, commands: withAdjustedScript({ ...inputs, commands }) };
}
