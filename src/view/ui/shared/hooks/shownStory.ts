/** Tracks the story that is on screen, for screen reader announcements and the captions of exported images. */

import { useEffect } from "react";
import { selectStory } from "../../../narration/selectStory.ts";
import { isExploringLesson, isLessonOpen } from "../../../store/lessons/lessonProgress.ts";
import type { ShownStory } from "../../../store/notices/noticeState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useServices } from "./appContext.ts";

/** Records this story in the view store while the component is mounted. */
export function usePublishStory({ headline, reason, question, warnsOfLoss }: ShownStory): void {
  const { store } = useServices();
  useEffect(() => {
    store.getState().storyShown({ headline, reason, question, warnsOfLoss });
    return () => store.getState().storyShown(undefined);
  }, [store, headline, reason, question, warnsOfLoss]);
}

/**
 * Falls back to the cluster's story if the current view has no space for text. Undefined in a lesson, which has its
 * own.
 */
export function getCurrentStory(state: ViewState): ShownStory | undefined {
  if (state.shownStory !== undefined && !isExploringLesson(state)) return state.shownStory;
  if (isLessonOpen(state) || state.loadingScenario !== undefined || state.sharded !== undefined) return undefined;
  const { headline, reason } = selectStory(state);
  return { headline, reason };
}
