/** Moves between the stage, the failover drill's table and the runs that the table opens. */
import type { ViewState } from "../store/viewStore.ts";
import { replaceRun } from "./runLifecycle.ts";
import type { AppServices } from "./services.ts";

type DrillPlace = Pick<ViewState, "picture" | "lesson">;

export function isDrillShown({ picture }: DrillPlace): boolean {
  return picture === "drill";
}

/** True while the stage shows a run that was opened from the table. */
export function isWatchingDrillRun(state: DrillPlace): boolean {
  return !isDrillShown(state) && state.lesson?.drillResult !== undefined;
}

/** The user's own run may itself be a scenario or a lesson. Undo brings back the drill's run, with any changes. */
async function restoreOwnRun(services: AppServices): Promise<void> {
  const { store } = services;
  const own = store.getState().undoRuns.findLast(({ lesson }) => lesson?.drillResult === undefined);
  if (own === undefined) return;
  await replaceRun(services, { ...own, picture: undefined }, "");
  const { lesson, branches, currentBranch } = store.getState();
  // If the user cancelled, the drill's run is still open.
  if (lesson !== own.lesson) return;
  store.setState({ notice: undefined, branches: own.siblings ?? branches, currentBranch: own.branch ?? currentBranch });
}

/** Shows the table. If one of its runs is open, the user's own run returns behind the table. */
export async function showDrill(services: AppServices): Promise<void> {
  const { store } = services;
  const wasWatching = isWatchingDrillRun(store.getState());
  store.getState().showPicture("drill");
  store.getState().leaveNotice();
  if (wasWatching) await restoreOwnRun(services);
}

export function closeDrill({ store }: Pick<AppServices, "store">): void {
  if (isDrillShown(store.getState())) store.getState().showPicture("stage");
}
