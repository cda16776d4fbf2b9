/** The stack of dialogs, panels and modes that can be dismissed. Escape and a phone's Back button close the top one. */

import { resetWhatIfValues } from "../../controllers/closePreview.ts";
import { closeDrill, isDrillShown, isWatchingDrillRun, showDrill } from "../../controllers/drillNavigation.ts";
import { notifyOnError } from "../../controllers/notifyOnError.ts";
import { leaveLessons } from "../../controllers/runLifecycle.ts";
import { showShard } from "../../controllers/showShard.ts";
import { returnToLive } from "../../controllers/showViolation.ts";
import { closeStorefront, isStorefrontOpen } from "../../controllers/storefront.ts";
import { isExploringLesson, selectLessonProgress } from "../../store/lessonProgress.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { selectActiveWhatIf } from "../../store/whatIfState.ts";
import type { AppServices } from "../hooks/appContext.ts";

/** Ends the presentation but keeps its vote counts. */
export function stopPresenting({ store }: Pick<AppServices, "store">): void {
  store.setState(({ presenting }) => ({
    presents: false,
    presenting: presenting && {
      ...presenting,
      isBlack: false,
      classSession: presenting.classSession && { ...presenting.classSession, showsCode: false },
    },
  }));
}

/**
 * True if another view replaces the stage. A map opened by a lesson does not count, because it closes with the lesson.
 */
function isOverStage(state: ViewState): boolean {
  const progress = selectLessonProgress(state) ?? state.lesson?.within?.left;
  if (isDrillShown(state)) return false;
  return state.picture !== "stage" && state.picture !== progress?.chapter.scenes[progress.at]?.picture;
}

interface Layer {
  readonly isOpen: (state: ViewState) => boolean;
  readonly close: (services: AppServices) => unknown;
}

const DRILL_TABLE: Layer = { isOpen: isDrillShown, close: closeDrill };
const DRILL_RUN: Layer = { isOpen: isWatchingDrillRun, close: showDrill };
/** The table stays open below one of its runs, so that it keeps its entry in the browser's history. */
const COVERED_DRILL_TABLE: Layer = { ...DRILL_TABLE, isOpen: isWatchingDrillRun };

/** Everything that can be closed, the topmost first. */
const LAYERS: readonly Layer[] = [
  { isOpen: ({ overlays }) => overlays.length > 0, close: ({ store }) => store.getState().overlays.at(-1)?.() },
  { isOpen: ({ dialog }) => dialog !== undefined, close: ({ store }) => store.getState().closeDialog() },
  // During a presentation, Escape closes no notices, because they disappear by themselves.
  {
    isOpen: ({ notice, presents }) => notice !== undefined && !presents,
    close: ({ store }) => store.getState().dismissNotice(),
  },
  DRILL_TABLE,
  { isOpen: (state) => selectActiveWhatIf(state) !== undefined, close: resetWhatIfValues },
  // These views hide the stage and its selection, so they close before the selection does.
  {
    isOpen: ({ picture, shard }) => picture === "rules" || (picture === "map" && shard !== undefined),
    close: ({ store }) => store.getState().showPicture("stage"),
  },
  { isOpen: ({ selection }) => selection !== undefined, close: ({ store }) => store.getState().select(undefined) },
  { isOpen: ({ supposed }) => supposed !== undefined, close: ({ store }) => store.setState({ supposed: undefined }) },
  { isOpen: ({ shard }) => shard !== undefined, close: (services) => showShard(services, undefined) },
  // If a "Why?" query opened the diagram, closing the answer restores the previous view.
  {
    isOpen: ({ pictureBefore }) => pictureBefore !== undefined,
    close: ({ store }) => store.getState().askWhy(undefined),
  },
  { isOpen: isOverStage, close: ({ store }) => store.getState().showPicture("stage") },
  { isOpen: isStorefrontOpen, close: closeStorefront },
  // With Details on, the side panel and timeline stay open.
  {
    isOpen: ({ sheetOpen, showsAll }) => sheetOpen && !showsAll,
    close: ({ store }) => store.setState({ sheetOpen: false }),
  },
  {
    isOpen: ({ footOpen, showsAll }) => footOpen && !showsAll,
    close: ({ store }) => store.setState({ footOpen: false }),
  },
  { isOpen: ({ lookBack }) => lookBack !== undefined, close: returnToLive },
  { isOpen: ({ presents }) => presents, close: stopPresenting },
  {
    isOpen: isExploringLesson,
    close: (services) =>
      notifyOnError(services, async () => (await import("../lessons/sandbox.ts")).leaveSandbox(services)),
  },
  DRILL_RUN,
  COVERED_DRILL_TABLE,
  {
    isOpen: ({ lesson }) => lesson !== undefined && lesson.drillResult === undefined,
    close: (services) => notifyOnError(services, () => leaveLessons(services)),
  },
  { isOpen: ({ endsSteps }) => !endsSteps, close: ({ store }) => store.setState({ endsSteps: true }) },
];

/** What the back button closes: every layer on a touch screen, and elsewhere only the drill's, which look like pages. */
export type BackScope = "all" | "drill";

/** Back skips notices, the selection and the story, because closing those would look as if nothing had happened. */
function layersForBack(state: ViewState, scope: BackScope): readonly Layer[] {
  if (scope === "drill") return [DRILL_TABLE, DRILL_RUN, COVERED_DRILL_TABLE].filter(({ isOpen }) => isOpen(state));
  const seen = { ...state, notice: undefined, selection: undefined, endsSteps: true };
  return LAYERS.filter(({ isOpen }) => isOpen(seen));
}

/** The number of things that the back button can close. */
export function countBackLayers(state: ViewState, scope: BackScope): number {
  return layersForBack(state, scope).length;
}

/** Closes the topmost of the things that the back button can close. Resolves when it is gone. */
export async function closeLayerOnBack(services: AppServices, scope: BackScope): Promise<void> {
  await layersForBack(services.store.getState(), scope)[0]?.close(services);
}

/** Closes the topmost dialog or panel. */
export function closeTopmostLayer(services: AppServices): void {
  const state = services.store.getState();
  void LAYERS.find(({ isOpen }) => isOpen(state))?.close(services);
}
