/** Shows a scenario as its file asks: in a view, with an item followed, and paused. */

import type { InitialView } from "../../../model/protocol/lessons/diagrams.ts";
import { getShownShard } from "../../store/shards/shardSelection.ts";
import { VIEWS } from "../../store/views.ts";
import type { Turn } from "../services.ts";
import { takeStep } from "../steps/steps.ts";

/** Call this once the scenario's run is open. The caller plays the run, unless `view.isPaused` is true. */
export async function showInitialView(turn: Turn, view: InitialView): Promise<void> {
  const { picture, item, isPaused } = view;
  const state = turn.store.getState();
  if (picture !== undefined) {
    state.closePanel();
    state.startView("stage");
    state.openView(VIEWS[picture].view);
  }
  if (item === undefined) return;
  // Opening a shard clears the selection, so the item is chosen last. The page then moves to the item's own shard.
  state.showShard(getShownShard(state));
  state.restoreSelection({ chosenItem: item, panel: "write" }, true);
  if (isPaused) await takeStep(turn, "next", "item");
}
