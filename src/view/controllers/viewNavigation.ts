/** Tells which views the user has opened, and leaves the views that hide the open run. */
import type { ReplicaPair } from "../../model/protocol/search/searchComparison.ts";
import { selectLessonProgress } from "../store/lessons/lessonProgress.ts";
import { listOpenViews, withViews } from "../store/openViews.ts";
import type { ViewState } from "../store/viewStore.ts";
import { isPageView, type MainViewName } from "../store/views.ts";
import { isWatchingDrillRun } from "./drillNavigation.ts";
import type { AppServices } from "./services.ts";

/**
 * The open views, the oldest first. A scene's own view does not count, because it closes with the lesson. The drill's
 * table stays open below one of its runs. Views that wait for the first run count too, so that Back can close them.
 */
export function listUserViews(state: ViewState): readonly MainViewName[] {
  if (state.requestedViews?.length) return state.requestedViews;
  const progress = selectLessonProgress(state) ?? state.lesson?.within?.left;
  const views = listOpenViews(state).filter((picture) => picture !== progress?.chapter.scenes[progress.at]?.picture);
  return isWatchingDrillRun(state) ? ["drill", ...views] : views;
}

/** Returns from Compare or the drill to the last view of the open run. */
export function closePageViews({ store }: Pick<AppServices, "store">): void {
  const state = store.getState();
  if (!isPageView(state.picture)) return;
  store.setState(
    withViews(
      state.coveredViews.filter((picture) => !isPageView(picture)),
      state,
    ),
  );
}

/** Opens the embedding map with the current search on two replicas. */
export function showSearchPair({ store }: Pick<AppServices, "store">, mapPair: ReplicaPair): void {
  store.getState().showPicture("map");
  if (store.getState().picture === "map") store.setState({ mapPair });
}
