/**
 * Reveals the answer to a question about a search. The search panel opens with the client's results, and a second later
 * the wrong results are marked.
 */

import { useEffect } from "react";
import type { ClientId } from "../../../../base/ids.ts";
import type { Micros } from "../../../../base/units.ts";
import type { Measure } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { isSceneOnMap, type LessonProgress, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { searchCommandToQuery } from "../../../store/lessons/lessonSearches.ts";
import { hasLecturerMarkedResults } from "../../../store/lessons/staleMarks.ts";
import { selectPreviewSpan } from "../../../store/lessons/whatIfState.ts";
import type { RevealedSearch } from "../../../store/search/searchState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { CRAMPED_VIEWPORT, LARGE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { useWaitForView } from "../../shared/hooks/useViewReady.ts";

const MARK_DELAY_MS = 1_000;

function listClientSearches({ scenario }: Pick<ViewState, "scenario">, client: ClientId) {
  return (scenario?.inputs.commands ?? []).flatMap(({ at, command }) =>
    command.kind === "search" && command.client === client ? [{ at, command }] : [],
  );
}

/** `price` also names a client, but measures a read of one item. */
function isSearchMeasure(measure: Measure): measure is Extract<Measure, { client: ClientId }> {
  return "client" in measure && measure.of !== "price";
}

/** Returns the measure that the current step is about, and the time range in which its search occurs. */
function findSearchWindow({ lesson: { scenes }, plan, sceneIndex, step }: LessonProgress) {
  const [current, before] = [plan[sceneIndex], plan[sceneIndex - 1]];
  if (step === "answered")
    return { measure: scenes[sceneIndex]?.ask?.measure, from: current?.at, to: current?.answer?.reveal };
  if (step !== "said") return undefined;
  const provided = scenes[sceneIndex]?.provided?.find(({ measure }) => isSearchMeasure(measure))?.measure;
  const askedMeasure = scenes.findLast((scene, index) => index < sceneIndex && scene.ask !== undefined)?.ask?.measure;
  // In a side run, the search is issued together with the change, one microsecond before the first scene.
  const since = before?.answer?.reveal ?? (before?.at && before.at - 1);
  return {
    measure: provided ?? askedMeasure,
    from: typeof provided?.from === "number" ? provided.from : since,
    to: current?.at,
  };
}

/** The note for a product that a client wrote but cannot find, if nobody has changed it since. */
export const NOT_FOUND_NOTE = "not found";

/** Returns the product as this client last wrote it before `until`, noting any later rename by another client. */
function findExpectedProduct({ scenario }: Pick<ViewState, "scenario">, clientId: ClientId, id: string, until: Micros) {
  const writes = (scenario?.inputs.commands ?? []).flatMap(({ at, command }) =>
    command.kind === "write" && command.draft.id === id && at <= until ? [command] : [],
  );
  const [ownWrite, last] = [writes.findLast(({ client }) => client === clientId)?.draft, writes.at(-1)?.draft];
  if (ownWrite?.kind !== "put" || last?.kind !== "put") return undefined;
  const { payload } = ownWrite;
  return { id, payload, note: last.payload.name === payload.name ? NOT_FOUND_NOTE : `now “${last.payload.name}”` };
}

/** Returns undefined if the step is not about a search, or its question is still unanswered. */
export function findStepSearch(
  state: Pick<ViewState, "scenario">,
  progress: LessonProgress,
): RevealedSearch | undefined {
  const { measure, from, to } = findSearchWindow(progress) ?? {};
  if (measure === undefined || from === undefined || to === undefined || !isSearchMeasure(measure)) return undefined;
  const clientId = measure.client;
  const search = listClientSearches(state, clientId).find(({ at }) => at >= from && at <= to)?.command;
  const sought = measure.of === "place" ? findExpectedProduct(state, clientId, measure.id, to) : undefined;
  return search && { clientId, query: searchCommandToQuery(search), k: search.k, sought };
}

/** Marks the wrong results shortly after they appear, unless the lecturer controls the marks. */
function useDelayedMarks(stepKey: string | undefined): void {
  const { store } = useServices();
  const isAwaited = useViewState(({ isAwaitingView }) => isAwaitingView);
  const isMarked = useViewState(hasLecturerMarkedResults);
  useEffect(() => {
    if (stepKey === undefined || isAwaited) return undefined;
    const timer = setTimeout(
      () => store.getState().markLessonSearch(isMarked === false),
      isMarked === undefined ? MARK_DELAY_MS : 0,
    );
    return () => clearTimeout(timer);
  }, [store, stepKey, isAwaited, isMarked]);
}

/** Opens the search panel with the answer, until the next step. Returns true while it is open. */
export function useSearchReveal(): boolean {
  const { store } = useServices();
  const [isLarge, isCramped] = [useMediaQuery(LARGE_VIEWPORT), useMediaQuery(CRAMPED_VIEWPORT)];
  // A presentation has no text column, so the panel fits in a smaller viewport.
  const hasRoom = useViewState(({ isPresenting }) => isLarge && (isPresenting || !isCramped)) && !isEmbedded();
  const stepKey = useViewState((state) => {
    const progress = selectLessonProgress(state);
    // The map already shows the products, and a what-if message diagram needs the space.
    if (isSceneOnMap(state) || selectPreviewSpan(state) !== undefined) return undefined;
    // Beside the panel the stage is too narrow to draw regions, and the replicas would leave their places.
    if (state.config?.cluster.regions?.length) return undefined;
    if (!hasRoom || progress === undefined || findStepSearch(state, progress) === undefined) return undefined;
    return `${state.runId} ${progress.sceneIndex}`;
  });
  useEffect(() => {
    const { searchK, panel } = store.getState();
    const progress = selectLessonProgress(store.getState());
    const search = progress && findStepSearch(store.getState(), progress);
    if (stepKey === undefined || search === undefined) return undefined;
    store.getState().revealLessonSearch(search);
    return () => store.getState().endLessonSearch({ panel, searchK });
  }, [store, stepKey]);
  useWaitForView(stepKey);
  useDelayedMarks(stepKey);
  return stepKey !== undefined;
}
