/**
 * Selects the view that each lesson scene needs, and hides the panels that a lesson does not use. The map shows the
 * run's latest search, but not while that would give away an answer.
 */

import { useEffect, useLayoutEffect, useRef } from "react";
import { type DiagramName, isDiagramName } from "../../../../model/protocol/lessons/diagrams.ts";
import { hasDiagramStory } from "../../../store/diagramStory.ts";
import { listUserViews } from "../../../store/layout/layers.ts";
import {
  isExploringLesson,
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
import { EMPTY_QUERY, type SearchQuery } from "../../../store/search/searchState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView, type MainViewName, VIEWS } from "../../../store/views.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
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
  return JSON.stringify(selectMessageDiagramSpan({ ...state, preview: undefined }));
}

/** The diagram that stays open in a sandbox that was opened from its scene. */
function selectKeptDiagram(state: ViewState): DiagramName | undefined {
  const suspended = isExploringLesson(state) ? state.scenario?.suspendedLesson?.progress : undefined;
  const view = suspended?.lesson.scenes[suspended.sceneIndex]?.picture;
  return isDiagramName(view) && VIEWS[view].staysInSandbox ? view : undefined;
}

function useSceneView(): void {
  const { store } = useServices();
  const isMap = useViewState(isSceneOnMap);
  const diagram = useViewState(selectSceneDiagram);
  const isPlayed = useViewState((state) => selectLessonProgress(state) !== undefined);
  const keptDiagram = useViewState(selectKeptDiagram);
  const pair = useViewState(selectScenePair);
  const count = useViewState(countVisibleSearches);
  useEffect(() => {
    // `openView` would judge the view by the former run, until the lesson's first frame arrives.
    const showView = (view: MainViewName): void => store.getState().replaceViews([view]);
    if (isMap) showView("map");
    else if (isPlayed) showView(diagram ?? "stage");
    else if (keptDiagram !== undefined) showView(keptDiagram);
    else if (isDiagramName(store.getState().view)) showView("stage");
  }, [store, isMap, isPlayed, diagram, keptDiagram]);
  useEffect(() => {
    // The sandbox shows the same pair, but not its results while they would give away an answer.
    if (isMap && isPlayed) store.getState().chooseMapPair(count > 0 ? pair : undefined);
  }, [store, isMap, isPlayed, pair, count]);
  useEffect(() => {
    // The picture of two replicas chooses its own query.
    if (isMap && isPlayed && pair === undefined) store.getState().chooseQuery(getNthQuery(store.getState(), count));
  }, [store, isMap, isPlayed, pair, count]);
  useWaitForView(useViewState(getStepViewKey));
}

/** Closes the panels and other views while mounted, and restores them afterwards. An iframe has none to close. */
export function useLessonLayout(): void {
  const { store } = useServices();
  const hasLesson = useViewState(({ scenario }) => scenario !== undefined);
  const hadLesson = useRef(hasLesson);
  useLayoutEffect(() => {
    hadLesson.current = hasLesson;
  }, [hasLesson]);
  useLayoutEffect(() => {
    if (isEmbedded()) return undefined;
    const { showsProtocolMarks, panelMode, isTimelineOpen } = store.getState();
    const views = listUserViews({ ...store.getState(), requestedViews: undefined }).filter((view) => !isPageView(view));
    store.getState().clearLayoutForLesson();
    return () => {
      // Compare, the drill, or a diagram with its own story replaces the lesson and must stay open.
      const current = store.getState();
      const staysOpen = isPageView(current.view) || (!hadLesson.current && hasDiagramStory(current));
      current.restoreLayoutAfterLesson(
        { showsProtocolMarks, panelMode, isTimelineOpen },
        staysOpen ? undefined : views,
      );
    };
  }, [store]);
  // A puzzle stays mounted when its presentation starts.
  const isPresenting = useViewState((state) => state.isPresenting);
  useLayoutEffect(() => {
    if (isPresenting) store.getState().resetSearch();
  }, [store, isPresenting]);
  useSceneView();
}
