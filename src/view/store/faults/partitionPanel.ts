/** The partition form borrows the side panel, and is never saved as the selected panel. */
import type { UiState } from "../uiState.ts";

export function isPartitionPanelOpen({ panel, isPanelOpen }: UiState): boolean {
  return isPanelOpen && panel === "partition";
}

/** The side panel's state without the partition form and the inspector. */
export function selectLastingPanel({ panel, isPanelOpen, coveredPanel }: UiState): UiState["coveredPanel"] {
  if (panel !== "partition" && panel !== "inspector") return { panel, isPanelOpen };
  return { panel: coveredPanel.panel, isPanelOpen: isPanelOpen && coveredPanel.isPanelOpen };
}
