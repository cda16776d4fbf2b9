/** The narration and sandbox shortcuts for presenting a run that has no lesson. */
import { summaryOfBuiltIn } from "../../../../data/scenarios/builtInSummaries.ts";
import { withDrillResult } from "../../../narration/drillStory.ts";
import { type Story, selectStory } from "../../../narration/selectStory.ts";
import { selectShardedStory } from "../../../narration/shards/shardedStories.ts";
import { selectStoryHistory } from "../../../narration/storyHistory.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import { isExploringLesson, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { SANDBOX_ACTIONS } from "../lessons/sandbox.ts";

/** True if no lesson is open or loading, and the user is not in a lesson's sandbox. */
export function isWithoutLesson(state: ViewState): boolean {
  return selectLessonProgress(state) === undefined && !isExploringLesson(state) && !isLessonLoading(state);
}

/** A built-in scenario shows its own summary until something happens, and again once the cluster is healthy. */
export function getPresentedStory(state: ViewState): Story {
  const story = selectShardedStory(state) ?? selectStory(state);
  const { lesson, travelled } = state;
  const summary = lesson && summaryOfBuiltIn(lesson.name);
  if (lesson === undefined || summary === undefined) return withDrillResult(story, state);
  const isCalm = story.step?.action.kind === "endScript" || selectStoryHistory(state).done.length === 0;
  if (isCalm && story.explains !== "allFailures") return { sentence: lesson.title, reason: summary };
  // Omit the story's question while a script is running, because the script answers it.
  return travelled.scriptEnd === undefined ? story : { sentence: story.sentence, reason: story.reason };
}

const SHORTCUT_HELP =
  "Arrows: events. Enter: suggested action. P: pause. W: slow motion. B: black screen. M: compare. /: search.";

/** Returns true if it handled the key. Does nothing during a lesson. */
export function handleKeyWithoutLesson(services: AppServices, key: string): boolean {
  const state = services.store.getState();
  if (!isWithoutLesson(state)) return false;
  if (key === "d" || key === "c" || key === "+" || key === "-") void SANDBOX_ACTIONS[key](services);
  else if (key === "x") state.notify("No lesson is open, so you can use K, D, C, plus and minus right away.");
  else if (key === "?") state.notify(SHORTCUT_HELP);
  else return false;
  return true;
}
