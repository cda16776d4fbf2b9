/** In a class session, the lecturer decides when stale results are marked, so that students can find them first. */

import type { ViewState } from "../viewStore.ts";
import { questionKey } from "./lectureState.ts";
import { getCurrentScene, selectLessonProgress } from "./lessonProgress.ts";

/** If the projector shows search results that the phones will show next, returns the key of the phones' shop. */
export function getUpcomingShopKey(state: ViewState): string | undefined {
  const [classSession, progress] = [state.lecture?.classSession, selectLessonProgress(state)];
  if (
    !state.isPresenting ||
    classSession === undefined ||
    classSession.phoneCount === 0 ||
    classSession.whyVotesOnly !== undefined
  )
    return undefined;
  if (state.search.lesson === undefined || progress?.step !== "answered") return undefined;
  return getCurrentScene(progress)?.customers === undefined ? undefined : questionKey(state);
}

/** Whether the lecturer has marked the projector's stale results. Undefined if they are marked automatically. */
export function hasLecturerMarkedResults(state: ViewState): boolean | undefined {
  const key = getUpcomingShopKey(state);
  return key === undefined ? undefined : key === state.lecture?.classSession?.markedShopId;
}
