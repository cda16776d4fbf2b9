/** Loads puzzles by name, from a file or from a link, and builds links to them. */

import { linkFragment } from "../../../../data/link/link.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { findPuzzleFile } from "../../../../data/puzzles/puzzles.ts";
import { keepOnlyScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import { withoutSolution } from "../../../../data/scenarios/lessons/puzzleFile.ts";
import { checkScenario, compileScenario } from "../../../../data/scenarios/scenario.ts";
import { createLoadedPuzzle, type LoadedPuzzle } from "../../files/scenarios/loadedPuzzle.ts";
import { toInitialRunContent } from "../lessons/lessonSerialization.ts";

/** The query parameter that holds the number of moves the sender needed. */
export const SOLVED_PARAM = "solved";

/** Returns undefined for an unknown name. `seed` overrides the puzzle's seed. */
export function loadBuiltInPuzzle(name: string, seed?: number): LoadedPuzzle | undefined {
  const file = findPuzzleFile(name);
  if (file === undefined) return undefined;
  const checkResult = checkScenario(file);
  const compiled = checkResult.ok ? compileScenario(checkResult.value, { seed }) : checkResult;
  if (!compiled.ok) throw new Error(`The puzzle “${name}” cannot be opened: ${compiled.problem}`);
  const { config, commands, puzzle, view } = compiled.value;
  const inputs = { config, commands };
  return puzzle && createLoadedPuzzle(name, withoutSolution(inputs, puzzle), puzzle, view.speed);
}

/** Adds the sender's move count from the URL, unless that count is impossible. */
export function withFriendScore(scenario: LoadedPuzzle, scoreParam: string | null): LoadedPuzzle {
  const friend = Number(scoreParam);
  const isPossible = Number.isInteger(friend) && friend >= 1 && friend <= scenario.puzzle.moves;
  return isPossible ? { ...scenario, puzzle: { ...scenario.puzzle, friend } } : scenario;
}

/** The puzzle of a link or a saved run; undefined if it has none. */
export function deserializePuzzle({ puzzle, inputs, lesson = "link", speed }: RunContent): LoadedPuzzle | undefined {
  return puzzle && createLoadedPuzzle(lesson, keepOnlyScripted(inputs), puzzle, speed);
}

/** True if both the name and the run match a built-in puzzle. */
export function isBuiltInPuzzle({ name, inputs }: LoadedPuzzle): boolean {
  const puzzle = loadBuiltInPuzzle(name);
  return puzzle !== undefined && inputsDigest(puzzle.inputs) === inputsDigest(inputs);
}

/** Returns the query or fragment that opens the puzzle unsolved, with the sender's move count if given. */
export function buildPuzzleLink(scenario: LoadedPuzzle, moves?: number): string {
  // The link format does not allow a move count of zero.
  const friend = moves === 0 ? undefined : moves;
  if (isBuiltInPuzzle(scenario))
    return `?scenario=${scenario.name}${friend === undefined ? "" : `&${SOLVED_PARAM}=${friend}`}`;
  return `#${linkFragment({ ...toInitialRunContent(scenario), puzzle: { ...scenario.puzzle, friend } })}`;
}
