/** Opens the load diagram, with a run that is close to its capacity. */

import rushHour from "../../../data/scenarios/prepared/rush-hour.json" with { type: "json" };
import { openPreparedRun } from "../preparedRun.ts";
import type { AppServices } from "../services.ts";

export function startRushHour(services: AppServices): Promise<void> {
  return openPreparedRun(services, rushHour, "load");
}
