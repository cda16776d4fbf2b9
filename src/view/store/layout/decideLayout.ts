/**
 * Decides what is open after each action, before any subscriber sees the new state. Actions therefore only record what
 * the user asked for.
 */

import { keepIfEqual } from "../../../base/equality.ts";
import { isDiagramName } from "../../../model/protocol/lessons/diagrams.ts";
import { isAwaitingGuess, isLessonOpen, selectScenePair } from "../lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../lessons/puzzle.ts";
import { resetWhatIf, selectActiveWhatIf } from "../lessons/whatIfState.ts";
import { notify } from "../notices/noticeActions.ts";
import { withRunUncovered, withViews } from "../openViews.ts";
import { stopPresenting } from "../presenting/presentingState.ts";
import { selectMarkedResult } from "../search/searchPanel.ts";
import { isShardOverview } from "../shards/shardSelection.ts";
import type { PageState, StateChange } from "../uiState.ts";
import { getViewName, isPageView, isStandaloneView, VIEWS } from "../views.ts";
import { isSideLayer, orderLayers, viewHidesSidePanel } from "./layers.ts";
import { isStacked, type Layout } from "./layoutState.ts";

/** In a presentation, Compare is a dialog instead. */
export function fillsPage({ view, isPresenting }: PageState): boolean {
  return view === "drill" || (view === "compare" && !isPresenting);
}

/** Following begins with the Write panel, and lasts until the side panel closes or a lesson opens. */
function isFollowing({ panel, panelMode, loadingScenario }: PageState): boolean {
  return loadingScenario === undefined && (panelMode === "following" || (panelMode === "open" && panel === "write"));
}

/** Only free play on the stage has a column to spare. The form acts on the real run, so it never shows a preview. */
export function canShowPartitionPanel(state: PageState): boolean {
  const { view, preview, viewport } = state;
  return (
    view === "stage" && preview === undefined && !viewport.isEmbedded && !isLessonOpen(state) && !isPuzzleOpen(state)
  );
}

/** The inspector reads one shard of the real run, and could give away a lesson's answer. */
export function canShowInspector(state: PageState): boolean {
  const { preview, loadingScenario, viewport } = state;
  const isRealRun = preview === undefined && loadingScenario === undefined;
  return isRealRun && !viewport.isEmbedded && !isAwaitingGuess(state) && !isShardOverview(state);
}

export const CLOSED_PANEL: StateChange = { panelMode: "closed", panelCover: undefined, searchFocusRequests: 0 };

/** Returns a change if something that is open cannot stay open. */
type Rule = (before: PageState, state: PageState) => StateChange | undefined;

/** Compare and the drill hide the run, so they close when the user changes it, starts a lesson or asks for a setting. */
const uncoverRun: Rule = (before, state) => {
  if (!isPageView(state.view)) return undefined;
  const lastStep = state.undoRuns.at(-1);
  // Returning to the drill's table from one of its runs also adds an undo step.
  const isRunChanged =
    lastStep !== before.undoRuns.at(-1) &&
    state.undoRuns.length >= before.undoRuns.length &&
    lastStep?.scenario?.drillResult === undefined;
  // The tab's lesson may be restored behind the view that the address asks for.
  const startsLesson = state.loadingScenario !== undefined && state.requestedViews === undefined;
  const needsRun = isRunChanged || startsLesson || state.settingToFocus !== before.settingToFocus;
  return needsRun ? withRunUncovered(state) : undefined;
};

/** True while a dialog or view is open that can show only the real run, not a preview. */
function blocksPreview(state: PageState): boolean {
  const { dialog, view, sharded } = state;
  const comparesReplicas = view === "map" && selectScenePair(state) !== undefined;
  return (
    (dialog !== undefined && dialog.kind !== "writes") ||
    (isStandaloneView(view) && !isDiagramName(view) && !comparesReplicas && sharded === undefined)
  );
}

/** Of a what-if preview and a view that cannot show it, the earlier one closes. */
const separatePreview: Rule = (before, state) => {
  const whatIf = selectActiveWhatIf(state);
  if (whatIf === undefined || !blocksPreview(state)) return undefined;
  return blocksPreview(before) && state.dialog === undefined ? withViews([], state) : { whatIf: resetWhatIf(whatIf) };
};

const dropPanelCover: Rule = (_, state) => {
  const canShow = state.panelCover?.kind === "inspector" ? canShowInspector : canShowPartitionPanel;
  return state.panelCover === undefined || canShow(state) ? undefined : { panelCover: undefined };
};

/**
 * An iframe shows only the stage, the diagrams and the map. A history is of no use without its Write panel, and a link's
 * item stays followed while that panel is hidden.
 */
const fitIntoFrame: Rule = (before, state) => {
  const { viewport, view, panel, panelMode, panelCover } = state;
  const needsWritePanel = panel === "write" && (view === "history" || panelMode === "following");
  const fitsPanel = panelCover === undefined && (panelMode === "closed" || needsWritePanel);
  if (!viewport.isEmbedded || (fitsPanel && VIEWS[getViewName(view)].fitsEmbed)) return undefined;
  const closed: StateChange = { ...withViews([]), ...CLOSED_PANEL };
  if (before.viewport.isEmbedded && before.layout.sidePanel === "write" && view === "stage") return closed;
  const subject = view === "drill" ? "The failover drill" : "That";
  return { ...closed, ...notify(state, `${subject} does not fit in this frame. Choose “Open full page” to see it.`) };
};

/** A presentation has no room for the drill's table, so the earlier of the two closes. */
const separateDrill: Rule = (before, state) => {
  if (state.view !== "drill" || !state.isPresenting) return undefined;
  return before.view === "drill" ? withRunUncovered(state) : stopPresenting(state);
};

/** In a single column, the side panel could hide a result that has just been marked on the map. */
const uncoverMark: Rule = (before, state) => {
  const isNew = state.mapMark !== before.mapMark || before.view !== "map";
  const isMarked = state.view === "map" && isNew && selectMarkedResult(state) !== undefined;
  return isMarked && isStacked(state.viewport) ? CLOSED_PANEL : undefined;
};

/**
 * Where only one fits, a side panel that opens later collapses the timeline. A timeline that opens later only hides the
 * panel, so that a followed item stays followed.
 */
const collapseTimeline: Rule = (before, state) => {
  if (state.viewport.size !== "narrow" || !state.isTimelineOpen) return undefined;
  const topmost = orderLayers(before, state).find((layer) => layer === "timeline" || isSideLayer(layer));
  return topmost === "timeline" ? undefined : { isTimelineOpen: false };
};

const RULES: readonly Rule[] = [
  uncoverRun,
  separateDrill,
  separatePreview,
  dropPanelCover,
  uncoverMark,
  fitIntoFrame,
  collapseTimeline,
];

function arrange(state: PageState): Layout {
  const { viewport, panel, panelMode, panelCover } = state;
  const isTimelineExpanded = state.isTimelineOpen && !fillsPage(state) && !viewport.isEmbedded;
  const hasRoom = viewport.isEmbedded
    ? state.view === "history"
    : !fillsPage(state) && !viewHidesSidePanel(state) && !(isTimelineExpanded && viewport.size === "narrow");
  // The other panels belong to one shard.
  const chosen = panelMode === "closed" ? undefined : isShardOverview(state) ? "search" : panel;
  return {
    sidePanel: hasRoom ? (panelCover?.kind ?? chosen) : undefined,
    isTimelineExpanded,
    isFollowing: isFollowing(state),
  };
}

/** The state that follows `before`, given that an action asks for `requested`. */
export function decideLayout(before: PageState, requested: PageState): PageState {
  let state = requested;
  for (const rule of RULES) {
    const change = rule(before, state);
    if (change !== undefined) state = { ...state, ...change };
  }
  return { ...state, layers: orderLayers(before, state), layout: keepIfEqual(before.layout, arrange(state)) };
}
