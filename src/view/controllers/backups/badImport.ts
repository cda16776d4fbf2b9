/** Opens the backup diagram, with a run that takes periodic backups. */

import badImport from "../../../data/scenarios/prepared/bad-import.json" with { type: "json" };
import { openPreparedRun } from "../preparedRun.ts";
import type { AppServices } from "../services.ts";

export function startBadImport(services: AppServices): Promise<void> {
  return openPreparedRun(services, badImport, "backups");
}
