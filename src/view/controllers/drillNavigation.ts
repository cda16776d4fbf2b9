/** Moves between the stage, the failover drill's table and the runs that the table opens. */
import { isWatchingDrillRun } from "../store/layout/layers.ts";
import { findOwnRun } from "../store/timeline/undoActions.ts";
import type { ViewState } from "../store/viewStore.ts";
import { intention } from "./intentions/intention.ts";
import { replaceRun } from "./runLifecycle.ts";
import type { AppServices } from "./services.ts";

export function isDrillShown({ view }: ViewState): boolean {
  return view === "drill";
}

/** If the user has changed the drill's run, Undo brings it back. Merely watching it leaves no undo step. */
const restoreOwnRun = intention(async (turn) => {
  const { store } = turn;
  const state = store.getState();
  const ownRun = findOwnRun(state);
  if (ownRun === undefined || state.scenario?.drillResult === undefined) return;
  if (!(await replaceRun(turn, { ...ownRun, view: undefined, rate: ownRun.playback?.rate }, "", false))) return;
  state.drillRunClosed(ownRun, state.undoRuns);
});

/** Shows the table. If one of its runs is open, the user's own run returns behind the table. */
export async function showDrill(services: AppServices): Promise<void> {
  const { store } = services;
  const wasWatching = isWatchingDrillRun(store.getState());
  store.getState().openView("drill");
  store.getState().clearTemporaryNotice();
  if (wasWatching) await restoreOwnRun(services);
}
