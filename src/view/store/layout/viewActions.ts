/** Opens and closes views and shards, and records what the user chooses inside a view. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { WhyQuestion } from "../../../model/protocol/events/chronicle.ts";
import type { ReplicaPair } from "../../../model/protocol/search/searchComparison.ts";
import { whyViewUnavailable } from "../featureSupport.ts";
import { notify } from "../notices/noticeActions.ts";
import {
  type CompareChoices,
  type DiagramSelection,
  listOpenViews,
  withRunUncovered,
  withViewOnTop,
  withViews,
} from "../openViews.ts";
import { getShownShard, isShardView, NO_SELECTION } from "../shards/shardSelection.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import { getViewName, isPageView, type MainViewName } from "../views.ts";
import { CLOSED_PANEL } from "./decideLayout.ts";

function openView(state: PageState, view: MainViewName): StateChange {
  const reason = whyViewUnavailable(state, view);
  return reason === undefined ? withViewOnTop(view, state) : notify(state, reason);
}

/** Opens the map with `choices`, or says why the run has no map. */
function openMap(state: PageState, choices: StateChange): StateChange {
  const change = openView(state, "map");
  return change.view === "map" ? { ...change, ...choices } : change;
}

/** The state with another shard open. Selections belong to a shard, and the overview closes the views of a shard. */
export function showShard(state: PageState, shard: number | undefined): PageState {
  if (shard === state.shard || state.sharded === undefined) return state;
  const views = listOpenViews(state).filter((view) => !isShardView(view));
  return {
    ...state,
    ...(shard === undefined && withViews(views, state)),
    shard,
    isOpenedByWhy: false,
    why: undefined,
    spacetimeSelection: undefined,
    mapReplica: undefined,
    mapPair: undefined,
    ...NO_SELECTION,
    panelCover: state.panelCover?.kind === "inspector" ? undefined : state.panelCover,
  };
}

export function closeWhy(state: PageState): StateChange {
  return state.isOpenedByWhy ? withViews(state.coveredViews, state) : { why: undefined };
}

export const viewActions = {
  /** Opens a view above the others. If the run does not support it, a notice says why. */
  openView,
  /** Closes the view that is shown, and uncovers the previous view. */
  closeView: (state): StateChange => withViews(state.coveredViews, state),
  /** Opens exactly these views. Unlike `openView`, it does not consult the run, whose first frame may be yet to come. */
  replaceViews: (state, views: readonly MainViewName[]): StateChange => withViews(views, state),
  /** Like `replaceViews`, but forgets what was chosen in the view. */
  startView: (_, view: MainViewName): StateChange => withViews([view]),
  closePageViews: (state): StateChange => (isPageView(state.view) ? withRunUncovered(state) : state),
  /** Shows one shard in the open view and in the panels. Undefined returns to the overview of all shards. */
  showShard,
  /**
   * Asks why an event of `shard` happened, by default of the shard that is shown. The message diagram answers, and a
   * dialog closes. Undefined removes the answer.
   */
  askWhy: (before, why: WhyQuestion | undefined, shard?: number): StateChange => {
    if (why === undefined) return closeWhy(before);
    const reason = whyViewUnavailable(before, "both");
    if (reason !== undefined) return notify(before, reason);
    const state = showShard(before, shard ?? getShownShard(before));
    const isOpen = getViewName(state.view) === "spacetime";
    return {
      ...state,
      ...(!isOpen && { ...withViewOnTop(why.kind === "outcome" ? "spacetime" : "both", state), isOpenedByWhy: true }),
      why,
      dialog: undefined,
    };
  },
  selectInSpacetime: (_, spacetimeSelection: DiagramSelection | undefined): StateChange => ({ spacetimeSelection }),
  chooseWhatToCompare: (_, compareChoices: CompareChoices): StateChange => ({ compareChoices }),
  /** Opens the map with the current search on two replicas, which may need the side panel's width. */
  openMapPair: (state, mapPair: ReplicaPair): StateChange =>
    openMap(state, { mapPair, ...(state.viewport.size !== "wide" && CLOSED_PANEL) }),
  /** Undefined returns to a single map. */
  chooseMapPair: (_, mapPair: ReplicaPair | undefined): StateChange => ({ mapPair }),
  /** Choosing the same replica again shows all replicas. */
  toggleMapReplica: ({ mapReplica }, replicaId: ReplicaId): StateChange => ({
    mapReplica: mapReplica === replicaId ? undefined : replicaId,
  }),
  /** Opens a replica's map, and marks one result of the query on it. */
  markOnMap: (state, itemId: string, mapReplica: ReplicaId | undefined): StateChange =>
    openMap(state, { mapPair: undefined, mapReplica, mapMark: { itemId, query: state.query.vector } }),
  /** Notes the views that the address asks for. They open once the page's first run is there. */
  addressRead: (_, requestedViews: readonly MainViewName[], drillLink: string | undefined): StateChange => ({
    requestedViews,
    drillLink,
  }),
  firstRunOpened: (): StateChange => ({ requestedViews: undefined }),
  openDrillLink: (state, drillLink: string): StateChange => ({ ...withViewOnTop("drill", state), drillLink }),
  drillLinkRead: (): StateChange => ({ drillLink: undefined }),
} satisfies Transitions;
