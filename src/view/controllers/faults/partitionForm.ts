/** Opens the partition form in the side panel or, where the panel has no place, in a dialog. */

import { selectLastingPanel } from "../../store/faults/partitionPanel.ts";
import { isLessonOpen } from "../../store/lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../../store/lessons/puzzle.ts";
import type { ViewState, ViewStore } from "../../store/viewStore.ts";

/** Only free play on the stage has a column to spare. The form acts on the real run, so it never shows a preview. */
export function canShowPartitionPanel(state: ViewState): boolean {
  const { view, preview } = state;
  return view === "stage" && preview === undefined && !isLessonOpen(state) && !isPuzzleOpen(state);
}

export function openPartitionForm(store: ViewStore, hasPanels: boolean): void {
  const state = store.getState();
  if (hasPanels && canShowPartitionPanel(state))
    store.setState({ panel: "partition", isPanelOpen: true, coveredPanel: selectLastingPanel(state) });
  else state.openDialog({ kind: "partition" });
}

/** Leaves any other panel open. */
export function closePartitionPanel(store: ViewStore): void {
  if (store.getState().panel === "partition") store.setState(selectLastingPanel);
}
