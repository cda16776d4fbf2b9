import type { ViewState } from "../viewStore.ts";
import { hasOpenQuestion, isExploringLesson, isLessonOpen } from "./lessonProgress.ts";
import { isPuzzleOpen } from "./puzzle.ts";

/** True when the text beside the stage belongs to a puzzle, or to a lesson, which may still be opening. */
export function hasLessonText(state: ViewState): boolean {
  return isLessonOpen(state) || isPuzzleOpen(state) || state.loadingScenario?.lesson !== undefined;
}

/** A presented lesson replaces the page's controls and shortcuts with its slides. A puzzle keeps them. */
export function showsSlides(state: ViewState): boolean {
  return state.isPresenting && hasLessonText(state) && !isPuzzleOpen(state);
}

/** Without a lesson or puzzle, a presentation is the ordinary screen, enlarged. */
export function isScreenEnlarged(state: ViewState): boolean {
  return state.isPresenting && !hasLessonText(state);
}

/** The verdict and the counters could give away an answer, except while the user experiments with a lesson's run. */
export function hidesVerdict(state: ViewState): boolean {
  return hasOpenQuestion(state) || (hasLessonText(state) && !isExploringLesson(state));
}
