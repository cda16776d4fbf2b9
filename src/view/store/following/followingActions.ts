import type { ClientId } from "../../../base/ids.ts";
import { CLOSED_PANEL } from "../layout/decideLayout.ts";
import { openPanel } from "../layout/layoutActions.ts";
import { showShard } from "../layout/viewActions.ts";
import { withViews } from "../openViews.ts";
import { getShownShard } from "../shards/shardSelection.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";

/** Opens the Write panel, and a shard if none is open. */
function openWritePanel(before: PageState): StateChange {
  const state = showShard(before, before.shard ?? before.followedItem?.shard ?? getShownShard(before));
  return { ...state, ...openPanel(state, "write"), chosenItem: before.chosenItem };
}

export const followingActions = {
  openWritePanel,
  /** Opens the Write panel on an item, in `shard` if the item is not in the open shard. */
  writeToItem: (state, chosenItem: string, shard?: number): StateChange =>
    openWritePanel({ ...showShard(state, shard ?? state.shard), chosenItem }),
  writeAsClient: (state, chosenClient: ClientId): StateChange => ({ ...openWritePanel(state), chosenClient }),
  chooseItem: (_, chosenItem: string | undefined): StateChange => ({ chosenItem }),
  chooseClient: ({ selection }, chosenClient: ClientId | undefined): StateChange => ({
    chosenClient,
    // Another client that stayed highlighted would look like the sender.
    selection: selection?.kind === "client" ? undefined : selection,
  }),
  /** Opens the shard in which the chosen item turned out to be. */
  followItemToShard: (state, shard: number): StateChange => ({
    ...showShard(state, shard),
    chosenItem: state.chosenItem,
  }),
  showItemHistory: (_, chosenItem: string): StateChange => ({ ...CLOSED_PANEL, ...withViews(["history"]), chosenItem }),
} satisfies Transitions;
