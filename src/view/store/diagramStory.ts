/** Decides whether the open diagram narrates the run itself. */
import { isExploringLesson, isLessonOpen } from "./lessonProgress.ts";
import { isPuzzleOpen } from "./puzzle.ts";
import type { ViewState } from "./viewStore.ts";
import type { MainViewName } from "./views.ts";

const NARRATED_DIAGRAMS: readonly MainViewName[] = ["load", "backups"];

/** These diagrams have their own story, and show no messages that would need slow motion. */
export function isNarratedDiagram(picture: string | undefined): boolean {
  return NARRATED_DIAGRAMS.some((name) => name === picture);
}

/** False in lessons and puzzles, which have their own text. */
export function hasDiagramStory(state: ViewState): boolean {
  if (!isNarratedDiagram(state.picture) || state.opensLesson !== undefined) return false;
  // The story would replace the presenter panel, which hosts the class session.
  if (state.presenting?.classSession !== undefined) return false;
  return !isLessonOpen(state) && !isExploringLesson(state) && !isPuzzleOpen(state);
}
