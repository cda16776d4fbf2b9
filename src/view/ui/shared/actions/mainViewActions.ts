/** One action for each view. A view's key opens it, and closes it again. */

import { showDrill } from "../../../controllers/drillNavigation.ts";
import { whyViewUnavailable } from "../../../store/featureSupport.ts";
import { getCompareBlockedReason } from "../../../store/lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getViewName, type MainViewName, VIEWS, type ViewName } from "../../../store/views.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { hasConfig, hasRun } from "./actionParts.ts";
import type { Action, ActionRecord } from "./actionTypes.ts";
import { performAction } from "./performAction.ts";
import { UNAVAILABLE } from "./unavailableReasons.ts";

function pageBlockedReason(state: ViewState, inPuzzle: string): string | undefined {
  if (state.loadingScenario !== undefined) return "A lesson is opening.";
  return isPuzzleOpen(state) ? inPuzzle : getCompareBlockedReason(state);
}

const EXCEPTIONS: Readonly<Partial<Record<ViewName, Partial<ActionRecord>>>> = {
  history: { isAllowed: hasRun, nameWithNoun: ({ withArticle }) => `History of ${withArticle}` },
  spacetime: { keepsPreview: true },
  map: {
    // The shard map shows which items the last search missed, so it can give away an answer.
    blockedReason: (state) =>
      state.view !== "map" && isShardOverview(state) ? getCompareBlockedReason(state) : undefined,
  },
  conflicts: { blockedReason: getCompareBlockedReason },
  compare: {
    isAllowed: hasRun,
    blockedReason: (state) => pageBlockedReason(state, "That could give away the puzzle’s solution."),
    whenPresenting: "keepsKey",
  },
  drill: {
    blockedReason: (state) => pageBlockedReason(state, UNAVAILABLE.puzzle),
    whenPresenting: "unavailable",
    perform: showDrill,
  },
};

export function getViewAction(name: ViewName): Action {
  const { view, label, title = label, key, description, synonyms } = VIEWS[name];
  return {
    id: `view-${name}`,
    name: title,
    key,
    group: "View",
    help: { description, synonyms: [...synonyms, "view"] },
    isAllowed: hasConfig,
    unavailableReason: (state) => whyViewUnavailable(state, view),
    keepsPage: true,
    perform: ({ store }) => {
      const state = store.getState();
      if (getViewName(state.view) === name) state.closeView();
      else state.openView(view);
    },
    ...EXCEPTIONS[name],
  };
}

/** Shows a view unless it is shown already. If it is unavailable, a notice says why. */
export async function openView(services: AppServices, view: MainViewName): Promise<void> {
  const name = getViewName(view);
  if (getViewName(services.store.getState().view) !== name) await performAction(getViewAction(name), services);
}
