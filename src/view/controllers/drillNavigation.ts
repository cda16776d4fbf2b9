/** Moves between the stage, the failover drill's table and the runs that the table opens. */
import { getStopTime, selectLessonProgress } from "../store/lessons/lessonProgress.ts";
import type { SavedRun } from "../store/uiState.ts";
import type { ViewState } from "../store/viewStore.ts";
import { notifyOnError } from "./notifyOnError.ts";
import { replaceRun } from "./runLifecycle.ts";
import type { AppServices } from "./services.ts";

type DrillPlace = Pick<ViewState, "view" | "scenario">;

export function isDrillShown({ view }: DrillPlace): boolean {
  return view === "drill";
}

/** True while the stage shows a run that was opened from the table. */
export function isWatchingDrillRun(state: DrillPlace): boolean {
  return !isDrillShown(state) && state.scenario?.drillResult !== undefined;
}

/** The run behind the open run from the table. It may itself be a scenario or a lesson. */
export function findOwnRun({ undoRuns, runBeforeDrill }: ViewState): SavedRun | undefined {
  return undoRuns.findLast(({ scenario }) => scenario?.drillResult === undefined) ?? runBeforeDrill;
}

/** If the user has changed the drill's run, Undo brings it back. Merely watching it leaves no undo step. */
async function restoreOwnRun(services: AppServices): Promise<void> {
  const { store } = services;
  const left = store.getState();
  const own = findOwnRun(left);
  if (own === undefined) return;
  await replaceRun(services, { ...own, view: undefined, rate: own.playback?.rate }, "", false);
  const { scenario, branches, currentBranch } = store.getState();
  // If the user cancelled, the drill's run is still open.
  if (scenario !== own.scenario) return;
  store.setState({ notice: undefined, branches: own.siblings ?? branches, currentBranch: own.branch ?? currentBranch });
  if (left.undoRuns.at(-1) === own) store.setState({ undoRuns: left.undoRuns.slice(0, -1) });
  // Opening a run has removed the limit that stops a lesson at its next scene.
  const progress = selectLessonProgress(store.getState());
  if (progress !== undefined) await notifyOnError(services, () => services.session.hold(getStopTime(progress)));
}

/** Shows the table. If one of its runs is open, the user's own run returns behind the table. */
export async function showDrill(services: AppServices): Promise<void> {
  const { store } = services;
  const wasWatching = isWatchingDrillRun(store.getState());
  store.getState().openView("drill");
  store.getState().clearTemporaryNotice();
  if (wasWatching) await restoreOwnRun(services);
}
