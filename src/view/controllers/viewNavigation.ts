/** Tells which views the user has opened, leaves the views that hide the open run, and opens a search on the map. */
import type { ReplicaId } from "../../base/ids.ts";
import type { ReplicaPair } from "../../model/protocol/search/searchComparison.ts";
import { selectLessonProgress } from "../store/lessons/lessonProgress.ts";
import { listOpenViews, withViews } from "../store/openViews.ts";
import { predictRead } from "../store/search/readPrediction.ts";
import { selectSearchingClient, selectSentSearch } from "../store/search/searchPanel.ts";
import { isShardOverview } from "../store/shards/shardSelection.ts";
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
  const progress = selectLessonProgress(state) ?? state.scenario?.suspendedLesson?.progress;
  const views = listOpenViews(state).filter((view) => view !== progress?.lesson.scenes[progress.sceneIndex]?.picture);
  return isWatchingDrillRun(state) ? ["drill", ...views] : views;
}

/** Returns from Compare or the drill to the last view of the open run. */
export function closePageViews({ store }: Pick<AppServices, "store">): void {
  const state = store.getState();
  if (!isPageView(state.view)) return;
  store.setState(
    withViews(
      state.coveredViews.filter((view) => !isPageView(view)),
      state,
    ),
  );
}

/** Opens the embedding map with the current search on two replicas. */
export function showSearchPair({ store }: Pick<AppServices, "store">, mapPair: ReplicaPair): void {
  store.getState().openView("map");
  if (store.getState().view === "map") store.setState({ mapPair });
}

/** The replica whose results the search panel shows. Undefined if they are merged from several shards. */
function findShownReplica({ store, frames }: Pick<AppServices, "store" | "frames">): ReplicaId | undefined {
  const state = store.getState();
  if (isShardOverview(state)) return undefined;
  const client = state.sharded ? undefined : selectSearchingClient(state);
  const usual =
    client && frames.latest ? predictRead(frames.latest, client) : state.replicas.find(({ alive }) => alive);
  return state.search.replicaId ?? selectSentSearch(state)?.answeredBy ?? usual?.replicaId;
}

/** Opens the map of the replica that the search panel shows, and marks one result of the query on it. */
export function showOnMap(services: Pick<AppServices, "store" | "frames">, itemId: string): void {
  const { store } = services;
  store.getState().openView("map");
  const { view, query } = store.getState();
  if (view !== "map") return;
  store.setState({
    mapPair: undefined,
    mapReplica: findShownReplica(services),
    mapMark: { itemId, query: query.vector },
  });
}
