/** A loaded scenario that is a puzzle. */

import type { Puzzle } from "../../../../model/protocol/lessons/puzzle.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import type { LoadedScenario } from "../../../store/uiState.ts";

export type LoadedPuzzle = LoadedScenario & { readonly puzzle: Puzzle };

export function isLoadedPuzzle(lesson: LoadedScenario | undefined): lesson is LoadedPuzzle {
  return lesson?.puzzle !== undefined;
}

/** `inputs` must describe the unsolved run. */
export function createLoadedPuzzle(name: string, inputs: RunInputs, puzzle: Puzzle, speed: number): LoadedPuzzle {
  return { name, title: puzzle.task, about: puzzle.situation, inputs, at: puzzle.from, speed, puzzle };
}
