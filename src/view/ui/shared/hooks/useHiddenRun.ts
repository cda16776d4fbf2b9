/** Pauses the open run while Compare or the drill hides it, and returns to the run when something there needs to be seen. */
import { useEffect } from "react";
import { isWatchingDrillRun } from "../../../controllers/drillNavigation.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { closePageViews } from "../../../controllers/viewNavigation.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView } from "../../../store/views.ts";
import type { AppServices } from "./appContext.ts";

/** True if the user has just changed the run, started a lesson or asked for a setting, for example in the palette. */
function needsStage(now: ViewState, before: ViewState): boolean {
  // Returning to the drill's table from one of its runs also adds an undo step.
  const isChanged =
    now.undoRuns.at(-1) !== before.undoRuns.at(-1) &&
    now.undoRuns.length >= before.undoRuns.length &&
    now.undoRuns.at(-1)?.scenario?.drillResult === undefined;
  return isChanged || now.loadingScenario !== undefined || now.settingToFocus !== before.settingToFocus;
}

/** The pages whose own run was playing when it was hidden. This outlasts a switch between the two views. */
const interrupted = new WeakSet<AppServices>();

export function useHiddenRun(services: AppServices): void {
  useEffect(() => {
    const { store, session } = services;
    // A run may also start to play later, because the user's own run is restored behind the view.
    const pause = (state: ViewState, wasPlaying: boolean): void => {
      if (!state.playing) return;
      if (!wasPlaying && state.scenario?.drillResult === undefined) interrupted.add(services);
      void notifyOnError(services, () => session.pause());
    };
    pause(store.getState(), false);
    const unsubscribe = store.subscribe((now, before) => {
      if (!isPageView(now.view)) return;
      if (needsStage(now, before)) closePageViews(services);
      else pause(now, before.playing);
    });
    return () => {
      unsubscribe();
      const state = store.getState();
      if (isWatchingDrillRun(state) || isPageView(state.view)) return;
      // A lesson or puzzle that was started from here decides for itself when it plays.
      if (interrupted.delete(services) && state.loadingScenario === undefined)
        void notifyOnError(services, () => session.play());
    };
  }, [services]);
}
