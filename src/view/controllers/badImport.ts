/** Opens the backup diagram, with a run that takes periodic backups. */

import badImport from "../../data/scenarios/prepared/bad-import.json" with { type: "json" };
import { supports } from "../../model/protocol/features.ts";
import { selectLessonProgress } from "../store/lessonProgress.ts";
import { openPreparedRun } from "./preparedRun.ts";
import type { AppServices } from "./services.ts";

export function startBadImport(services: AppServices): Promise<void> {
  return openPreparedRun(services, badImport, "backups");
}

/** Keeps the user's run if it takes backups, unless its diagram is already showing. */
export async function openBadImport(services: AppServices): Promise<void> {
  const { inputs } = await services.session.inputs();
  const state = services.store.getState();
  const hasBackups =
    supports("backups", inputs.config) && inputs.commands.some(({ command }) => command.kind === "backup");
  if (hasBackups && state.picture !== "backups" && selectLessonProgress(state) === undefined)
    state.showPicture("backups");
  else await startBadImport(services);
}
