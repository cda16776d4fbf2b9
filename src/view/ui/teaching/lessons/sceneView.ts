/**
 * Selects the view that each lesson scene needs, and hides the panels that a lesson does not use. The map shows the
 * run's latest search, but not while that would give away an answer.
 */

import { useEffect, useLayoutEffect, useRef } from "react";
import { type DiagramName, isDiagramName } from "../../../../model/protocol/lessons/diagrams.ts";
import { listUserViews } from "../../../controllers/viewNavigation.ts";
import { hasDiagramStory } from "../../../store/diagramStory.ts";
import {
  isExploringLesson,
  isLessonOpen,
  isSceneOnMap,
  selectLessonProgress,
  selectMessageDiagramSpan,
  selectSceneDiagram,
  selectScenePair,
} from "../../../store/lessons/lessonProgress.ts";
import {
  countVisibleSearches,
  listScriptedSearches,
  searchCommandToQuery,
} from "../../../store/lessons/lessonSearches.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { withViews } from "../../../store/openViews.ts";
import { isSearchOpen } from "../../../store/search/searchPanel.ts";
import { EMPTY_QUERY, type SearchQuery } from "../../../store/uiState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView, type MainViewName, VIEWS } from "../../../store/views.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { useWaitForView } from "../../shared/hooks/useViewReady.ts";

/** Returns the lesson's nth search, counting from 1. */
function getNthQuery(state: ViewState, count: number): SearchQuery {
  const last = listScriptedSearches(state)[count - 1];
  return last === undefined ? EMPTY_QUERY : searchCommandToQuery(last);
}

/**
 * Identifies the map or message diagram that replaces the stage in this step, if any. Undefined for a sharded cluster.
 */
function getStepViewKey(state: ViewState): string | undefined {
  if (state.sharded !== undefined) return undefined;
  if (isSceneOnMap(state)) return "map";
  // The embedded app has no message diagram.
  return isEmbedded() ? undefined : JSON.stringify(selectMessageDiagramSpan({ ...state, preview: undefined }));
}

/** The diagram that stays open in a sandbox that was opened from its scene. */
function selectKeptDiagram(state: ViewState): DiagramName | undefined {
  const left = isExploringLesson(state) ? state.lesson?.within?.left : undefined;
  const picture = left?.chapter.scenes[left.at]?.picture;
  return isDiagramName(picture) && VIEWS[picture].staysInSandbox ? picture : undefined;
}

/** False in a presentation of the user's own run, which keeps the views that are open. */
function hasOwnViews(state: ViewState): boolean {
  return isLessonOpen(state) || isExploringLesson(state) || isPuzzleOpen(state) || state.opensLesson !== undefined;
}

function useSceneView(): void {
  const { store } = useServices();
  const isMap = useView(isSceneOnMap);
  const diagram = useView(selectSceneDiagram);
  const isPlayed = useView((state) => selectLessonProgress(state) !== undefined);
  const keptDiagram = useView(selectKeptDiagram);
  const pair = useView(selectScenePair);
  const count = useView(countVisibleSearches);
  const hasTaught = useRef(false);
  useEffect(() => {
    hasTaught.current ||= hasOwnViews(store.getState());
    if (!hasTaught.current) return;
    // `showPicture` would judge the view by the former run, until the lesson's first frame arrives.
    const show = (picture: MainViewName): void => store.setState((state) => withViews([picture], state));
    if (isMap) show("map");
    else if (isPlayed) show(diagram ?? "stage");
    else if (keptDiagram !== undefined) show(keptDiagram);
    else if (isDiagramName(store.getState().picture)) show("stage");
  }, [store, isMap, isPlayed, diagram, keptDiagram]);
  useEffect(() => {
    // The sandbox shows the same pair, but not its results while they would give away an answer.
    if (isMap && isPlayed) store.setState({ mapPair: count > 0 ? pair : undefined });
  }, [store, isMap, isPlayed, pair, count]);
  useEffect(() => {
    // The picture of two replicas chooses its own query.
    if (isMap && isPlayed && pair === undefined) store.getState().ask(getNthQuery(store.getState(), count));
  }, [store, isMap, isPlayed, pair, count]);
  useWaitForView(useView(getStepViewKey));
}

/** Closes the panels and other views while mounted, and restores them afterwards. An iframe has none to close. */
export function useLessonLayout(): void {
  const { store } = useServices();
  const hasLesson = useView(({ lesson }) => lesson !== undefined);
  const hadLesson = useRef(hasLesson);
  useLayoutEffect(() => {
    hadLesson.current = hasLesson;
  }, [hasLesson]);
  useLayoutEffect(() => {
    if (isEmbedded()) return undefined;
    const { showsMarks, sheetOpen, footOpen } = store.getState();
    const views = listUserViews({ ...store.getState(), requestedViews: undefined }).filter(
      (picture) => !isPageView(picture),
    );
    const keepsViews = !hasOwnViews(store.getState());
    const keepsSearch = keepsViews && isSearchOpen(store.getState()) && store.getState().question.vector !== undefined;
    store.setState({
      showsMarks: false,
      sheetOpen: keepsSearch,
      footOpen: false,
      ...(keepsViews ? {} : { ...withViews([]), watched: undefined }),
    });
    return () => {
      // Compare, the drill, or a diagram that the user opens while presenting, replaces the panel and must stay open.
      const now = store.getState();
      const staysOpen =
        isPageView(now.picture) || (keepsViews && !hasOwnViews(now)) || (!hadLesson.current && hasDiagramStory(now));
      // A presentation of the user's own run shares the search panel with the page.
      const isPanelOpen = (keepsViews && !hasOwnViews(now) && now.sheetOpen) || (sheetOpen && !keepsSearch);
      store.setState({ showsMarks, sheetOpen: isPanelOpen, footOpen, ...(staysOpen ? {} : withViews(views)) });
    };
  }, [store]);
  // A presentation stays mounted when it moves on from the user's own run to a lesson.
  const presentsLesson = useView((state) => state.presents && hasOwnViews(state));
  useLayoutEffect(() => {
    if (presentsLesson) store.setState({ sheetOpen: false, watched: undefined });
  }, [store, presentsLesson]);
  useSceneView();
}
