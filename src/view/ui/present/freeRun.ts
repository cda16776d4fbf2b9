/** A run without a lesson in front of a class: its story, and the keys of "What if". */
import { summaryOfBuiltIn } from "../../../data/scenarios/summaries.ts";
import { isWhatIf, playOf } from "../../store/course.ts";
import { isOpening } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { pastOf } from "../../words/past.ts";
import { storyInStore } from "../../words/storeStory.ts";
import { type Story, storyOf } from "../../words/story.ts";
import type { AppServices } from "../appContext.ts";
import { WHAT_IF_ACTIONS } from "../course/whatIf.ts";

/** True while no lesson is open, opens, or was left to try something. */
export function isWithoutLesson(state: ViewState): boolean {
  return playOf(state) === undefined && !isWhatIf(state) && !isOpening(state);
}

/** The story for the class. A corner case says what it is about for as long as nothing has happened or all is well. */
export function classStory(state: ViewState): Story {
  const story = storyInStore(state) ?? storyOf(state);
  const { lesson, travelled } = state;
  const summary = lesson && summaryOfBuiltIn(lesson.name);
  if (lesson === undefined || summary === undefined) return story;
  const isCalm = story.step?.action.kind === "endScript" || pastOf(state).done.length === 0;
  if (isCalm) return { sentence: lesson.title, reason: summary };
  // The script answers the story's question by itself.
  return travelled.scriptEnd === undefined ? story : { sentence: story.sentence, reason: story.reason };
}

const KEYS = "Right and Left: turns. Enter: the black button. P: pause. W: slow. B: black. M: compare. /: search.";

/** Handles a key of "What if" in a run without a lesson. Returns false for other keys, and during a lesson. */
export function pressInFreeRun(services: AppServices, key: string): boolean {
  const state = services.store.getState();
  if (!isWithoutLesson(state)) return false;
  if (key === "d" || key === "c" || key === "+" || key === "-") void WHAT_IF_ACTIONS[key](services);
  else if (key === "x") state.notify("No lesson is open: K, D, C, plus and minus work at once.");
  else if (key === "?") state.notify(KEYS);
  else return false;
  return true;
}
