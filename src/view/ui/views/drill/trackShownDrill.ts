/**
 * Lets a reload reopen the table while the table or one of its runs is open. The stored link follows the stores
 * instead of a component, because no part of the drill is mounted while a run's card loads or the run is presented.
 */

import type { StoreApi } from "zustand/vanilla";
import { saveShownDrill } from "../../../storage/shownDrill.ts";
import { listUserViews } from "../../../store/layout/layers.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";
import type { DrillState } from "./drillState.ts";
import { buildDrillFragment } from "./shareDrill.ts";

function isDrillOpen(state: ViewState): boolean {
  return listUserViews(state).includes("drill");
}

/** Both stores last as long as the page, so the subscriptions never end. */
export function trackShownDrill(viewStore: ViewStore, drillStore: StoreApi<DrillState>): void {
  const save = (): void => {
    const { table, searches, selected } = drillStore.getState();
    const isOpen = table !== undefined && isDrillOpen(viewStore.getState());
    saveShownDrill(isOpen ? buildDrillFragment(table.value, searches, selected) : undefined);
  };
  drillStore.subscribe(save);
  viewStore.subscribe((current, previous) => {
    if (isDrillOpen(current) !== isDrillOpen(previous)) save();
  });
}
