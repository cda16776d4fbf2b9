import type { ReplicaId } from "../../../base/ids.ts";
import type { FollowingState } from "../following/followingState.ts";
import { withoutFollowing } from "../layout/layoutState.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import type { HypotheticalChange, Selection } from "./selectionState.ts";

export type RestoredSelection = Partial<
  FollowingState &
    Pick<PageState, "panel" | "selection" | "spacetimeSelection" | "why" | "compareChoices" | "mapReplica" | "mapPair">
>;

export const selectionActions = {
  select: (_, selection: Selection | undefined): StateChange => ({
    selection,
    ...(selection?.kind === "client" && { chosenClient: selection.clientId }),
  }),
  hover: (_, hoveredReplica: ReplicaId | undefined): StateChange => ({ hoveredReplica }),
  hoverMessage: (_, hoveredMessage: number | undefined): StateChange => ({ hoveredMessage }),
  pointAtItem: (_, pointedItem: string | undefined): StateChange => ({ pointedItem }),
  /** Does nothing if the pointer or the focus has already reached another item. */
  leaveItem: (state, id: string): StateChange => (state.pointedItem === id ? { pointedItem: undefined } : state),
  /** Shows what a change to a machine or zone would do. Undefined ends the preview. */
  previewChange: (_, previewedChange: HypotheticalChange | undefined): StateChange => ({ previewedChange }),
  planPartition: (state, plannedGroups: PageState["plannedGroups"]): StateChange =>
    plannedGroups?.join("|") === state.plannedGroups?.join("|") ? state : { plannedGroups },
  /** Selects what a link or an autosave had selected. With `isFollowing`, the side panel opens and the item is followed. */
  restoreSelection: (state, selection: RestoredSelection, isFollowing: boolean): StateChange => ({
    ...selection,
    panelMode: isFollowing ? "following" : withoutFollowing(state.panelMode),
  }),
} satisfies Transitions;
