import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import type { AppServices } from "../services.ts";
import { pauseRun } from "../timeline/playback.ts";

export function openInspector(services: AppServices, target: InspectionTarget): void {
  // Otherwise the message would arrive before anyone had read it.
  if (target.kind === "message") void pauseRun(services);
  services.store.getState().openInspector(target);
}
