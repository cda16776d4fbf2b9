import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import type { AppServices } from "../services.ts";

export function openInspector({ store, session }: AppServices, target: InspectionTarget): void {
  // Otherwise the message would arrive before anyone had read it.
  if (target.kind === "message") void session.pause();
  store.getState().openInspector(target);
}
