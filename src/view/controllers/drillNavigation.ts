/** Moves between the stage, the failover drill's table and the runs that the table opens. */
import type { ViewState } from "../store/viewStore.ts";
import { leaveLessons } from "./runLifecycle.ts";
import type { AppServices } from "./services.ts";

type DrillPlace = Pick<ViewState, "picture" | "lesson">;

export function isDrillShown({ picture }: DrillPlace): boolean {
  return picture === "drill";
}

/** True while the stage shows a run that was opened from the table. */
export function isWatchingDrillRun(state: DrillPlace): boolean {
  return !isDrillShown(state) && state.lesson?.drillResult !== undefined;
}

/** Shows the table. If one of its runs is open, the user's own run returns behind the table. */
export async function showDrill(services: AppServices): Promise<void> {
  const { store } = services;
  const wasWatching = isWatchingDrillRun(store.getState());
  store.getState().showPicture("drill");
  store.getState().leaveNotice();
  if (!wasWatching) return;
  await leaveLessons(services);
  if (store.getState().notice?.offers === "undo") store.getState().dismissNotice();
}

export function closeDrill({ store }: Pick<AppServices, "store">): void {
  if (isDrillShown(store.getState())) store.getState().showPicture("stage");
}
