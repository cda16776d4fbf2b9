/** The partition form borrows the side panel, and is never saved as the selected panel. */
import type { UiState } from "../uiState.ts";

export function isPartitionPanelOpen({ panel, sheetOpen }: UiState): boolean {
  return sheetOpen && panel === "partition";
}

/** The side panel's state without the partition form. */
export function selectLastingPanel({ panel, sheetOpen, beforePartition }: UiState): UiState["beforePartition"] {
  if (panel !== "partition") return { panel, sheetOpen };
  return { panel: beforePartition.panel, sheetOpen: sheetOpen && beforePartition.sheetOpen };
}
