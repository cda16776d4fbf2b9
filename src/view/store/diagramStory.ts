/** Decides whether the open diagram narrates the run itself. */

import { isDiagramName } from "../../model/protocol/lessons/diagrams.ts";
import { isExploringLesson, isLessonOpen } from "./lessons/lessonProgress.ts";
import { isPuzzleOpen } from "./lessons/puzzle.ts";
import type { ViewState } from "./viewStore.ts";
import { VIEWS } from "./views.ts";

export function isNarratedDiagram(view: string | undefined): boolean {
  return isDiagramName(view) && VIEWS[view].hasStory;
}

/** False in lessons and puzzles, which have their own text. */
export function hasDiagramStory(state: ViewState): boolean {
  if (!isNarratedDiagram(state.view) || state.loadingScenario !== undefined) return false;
  return !isLessonOpen(state) && !isExploringLesson(state) && !isPuzzleOpen(state);
}
