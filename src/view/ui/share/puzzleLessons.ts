/** Puzzles in the form in which the page plays them: from a name, a file or a link, and back to an address. */
import type { RunContent } from "../../../data/link/content.ts";
import { linkFragment } from "../../../data/link/link.ts";
import { puzzleNamed } from "../../../data/puzzles/puzzles.ts";
import { withoutSolution } from "../../../data/scenarios/puzzleFile.ts";
import { checkScenario, compileScenario } from "../../../data/scenarios/scenario.ts";
import { inputsDigest } from "../../../data/scenarios/scenarioOf.ts";
import { scriptAlone } from "../../../data/scenarios/script.ts";
import { MODEL_VERSION } from "../../../model/protocol/config.ts";
import type { Puzzle } from "../../../model/protocol/puzzle.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import { contentAtStart } from "../course/lessonContent.ts";

export type PuzzleLesson = Lesson & { readonly puzzle: Puzzle };

/** The parameter of an address that says in how many moves its sender has solved the puzzle. */
export const SOLVED_IN = "solved";

export function isPuzzleLesson(lesson: Lesson | undefined): lesson is PuzzleLesson {
  return lesson?.puzzle !== undefined;
}

/** The lesson for a puzzle whose unsolved run has these `inputs`. */
export function puzzleLesson(name: string, inputs: RunInputs, puzzle: Puzzle, speed: number): PuzzleLesson {
  return { name, title: puzzle.task, about: puzzle.situation, inputs, at: puzzle.from, speed, puzzle };
}

/** The puzzle of the page with this name; undefined if there is none. `seed` replaces that of its run. */
export function builtInPuzzle(name: string, seed?: number): PuzzleLesson | undefined {
  const file = puzzleNamed(name);
  if (file === undefined) return undefined;
  const checked = checkScenario(file);
  const made = checked.ok ? compileScenario(checked.value, { seed }) : checked;
  if (!made.ok) throw new Error(`The puzzle “${name}” cannot be opened: ${made.problem}`);
  const { config, commands, puzzle, view } = made.value;
  const inputs = { modelVersion: MODEL_VERSION, config, commands };
  return puzzle && puzzleLesson(name, withoutSolution(inputs, puzzle), puzzle, view.speed);
}

/** The puzzle with the number of moves from an address. A number that cannot be true is left out. */
export function fromFriend(lesson: PuzzleLesson, said: string | null): PuzzleLesson {
  const friend = Number(said);
  const isPossible = Number.isInteger(friend) && friend >= 1 && friend <= lesson.puzzle.moves;
  return isPossible ? { ...lesson, puzzle: { ...lesson.puzzle, friend } } : lesson;
}

/** The puzzle of a link or a saved run; undefined if it has none. */
export function puzzleInContent({ puzzle, inputs, lesson = "link", speed }: RunContent): PuzzleLesson | undefined {
  return puzzle && puzzleLesson(lesson, scriptAlone(inputs), puzzle, speed);
}

/** True if the puzzle is one of the page's own, with its own run. */
export function isBuiltInPuzzle({ name, inputs }: PuzzleLesson): boolean {
  const known = builtInPuzzle(name);
  return known !== undefined && inputsDigest(known.inputs) === inputsDigest(inputs);
}

/** The part of an address behind the page that opens the puzzle unsolved, and says that the sender needed `moves`. */
export function puzzleAddress(lesson: PuzzleLesson, moves?: number): string {
  // A link holds no puzzle that was solved without a move.
  const friend = moves === 0 ? undefined : moves;
  if (isBuiltInPuzzle(lesson))
    return `?scenario=${lesson.name}${friend === undefined ? "" : `&${SOLVED_IN}=${friend}`}`;
  return `#${linkFragment({ ...contentAtStart(lesson), puzzle: { ...lesson.puzzle, friend } })}`;
}
