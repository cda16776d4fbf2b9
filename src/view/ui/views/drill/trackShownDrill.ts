/**
 * Lets a reload reopen the table while the table or one of its runs is open. The stored link follows the stores
 * instead of a component, because no part of the drill is mounted while a run's card loads or the run is presented.
 */

import type { StoreApi } from "zustand/vanilla";
import { deepEqual } from "../../../../base/equality.ts";
import { drillLinkFragment } from "../../../../drill/drillLink.ts";
import type { DrillCluster } from "../../../../drill/drillTypes.ts";
import { storeDrillTable } from "../../../storage/drillTables.ts";
import { saveShownDrill } from "../../../storage/shownDrill.ts";
import { listUserViews } from "../../../store/layout/layers.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";
import type { DrillState } from "./drillState.ts";
import { buildDrillFragment } from "./shareDrill.ts";

function isDrillOpen(state: ViewState): boolean {
  return listUserViews(state).includes("drill");
}

function listClusters(table: DrillState["table"]): readonly DrillCluster[] {
  return table?.value.columns.map(({ name, setup }) => ({ name, setup })) ?? [];
}

/** Keeps the table's clusters for another visit. A table from a link leaves the former table stored. */
function trackClusters(viewStore: ViewStore, drillStore: StoreApi<DrillState>): void {
  let stored: string | undefined;
  drillStore.subscribe(({ table }, previous) => {
    // The table changes with every result, but its clusters rarely do.
    const clusters = listClusters(table);
    if (deepEqual(clusters, listClusters(previous.table))) return;
    const fragment = drillLinkFragment(clusters);
    const { drillLink, notify } = viewStore.getState();
    const names = clusters.map(({ name }) => name);
    if (!storeDrillTable({ names, fragment }, drillLink === undefined ? stored : undefined))
      notify("This browser cannot save the table. Use Copy link to keep it.");
    stored = fragment;
  });
}

/** Both stores last as long as the page, so the subscriptions never end. */
export function trackShownDrill(viewStore: ViewStore, drillStore: StoreApi<DrillState>): void {
  const save = (): void => {
    const { table, searches, selected } = drillStore.getState();
    const isOpen = table !== undefined && isDrillOpen(viewStore.getState());
    saveShownDrill(isOpen ? buildDrillFragment(table.value, searches, selected) : undefined);
  };
  trackClusters(viewStore, drillStore);
  drillStore.subscribe(save);
  viewStore.subscribe((current, previous) => {
    if (isDrillOpen(current) !== isDrillOpen(previous)) save();
  });
}
