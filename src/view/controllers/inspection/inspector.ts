/** Opens and closes the inspector. */
import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import { selectLastingPanel } from "../../store/faults/partitionPanel.ts";
import { selectInspected } from "../../store/inspection/inspectorPanel.ts";
import type { ViewStore } from "../../store/viewStore.ts";
import type { AppServices } from "../services.ts";

export function openInspector({ store, session }: AppServices, inspected: InspectionTarget): void {
  // Otherwise the message would arrive before anyone had read it.
  if (inspected.kind === "message") void session.pause();
  const coveredPanel = selectLastingPanel(store.getState());
  store.setState({ panel: "inspector", isPanelOpen: true, coveredPanel, inspected, selection: undefined });
}

export function closeInspector(store: ViewStore): void {
  if (selectInspected(store.getState()) !== undefined) store.setState(selectLastingPanel);
}
