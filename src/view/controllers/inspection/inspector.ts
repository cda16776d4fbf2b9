import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import type { AppServices } from "../services.ts";

export function openInspector({ store, session }: AppServices, inspected: InspectionTarget): void {
  // Otherwise the message would arrive before anyone had read it.
  if (inspected.kind === "message") void session.pause();
  store.getState().openInspector(inspected);
}
