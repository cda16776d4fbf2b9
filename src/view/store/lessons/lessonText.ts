import type { ViewState } from "../viewStore.ts";
import { hasOpenQuestion, isExploringLesson, isLessonOpen } from "./lessonProgress.ts";
import { isPuzzleOpen } from "./puzzle.ts";

/** True when the text beside the stage belongs to a puzzle, or to a lesson, which may still be opening. */
export function hasLessonText(state: ViewState): boolean {
  return isLessonOpen(state) || isPuzzleOpen(state) || state.opensLesson?.chapter !== undefined;
}

/** The verdict and the counters could give away an answer, except while the user experiments with a lesson's run. */
export function hidesVerdict(state: ViewState): boolean {
  return hasOpenQuestion(state) || (hasLessonText(state) && !isExploringLesson(state));
}
