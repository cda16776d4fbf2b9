/** The partition form borrows the side panel, and is never saved as the selected panel. */
import type { UiState } from "../uiState.ts";

export function isPartitionPanelOpen({ panel, sheetOpen }: UiState): boolean {
  return sheetOpen && panel === "partition";
}

/** The side panel's state without the partition form and the inspector. */
export function selectLastingPanel({ panel, sheetOpen, coveredPanel }: UiState): UiState["coveredPanel"] {
  if (panel !== "partition" && panel !== "inspector") return { panel, sheetOpen };
  return { panel: coveredPanel.panel, sheetOpen: sheetOpen && coveredPanel.sheetOpen };
}
