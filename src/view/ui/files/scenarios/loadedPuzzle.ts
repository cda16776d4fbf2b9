/** A loaded scenario that is a puzzle. */

import type { Puzzle } from "../../../../model/protocol/lessons/puzzle.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";

export type LoadedPuzzle = LoadedScenario & { readonly puzzle: Puzzle };

export function isLoadedPuzzle(scenario: LoadedScenario | undefined): scenario is LoadedPuzzle {
  return scenario?.puzzle !== undefined;
}

/** `inputs` must describe the unsolved run. */
export function createLoadedPuzzle(name: string, inputs: RunInputs, puzzle: Puzzle, speed: number): LoadedPuzzle {
  return { name, title: puzzle.task, about: puzzle.situation, inputs, at: puzzle.from, speed, puzzle };
}
