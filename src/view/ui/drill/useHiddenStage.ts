/** Pauses the stage's run while the table hides it, and returns to the stage when something there needs to be seen. */
import { useEffect } from "react";
import { closeDrill, isDrillShown, isWatchingDrillRun } from "../../controllers/drillNavigation.ts";
import { notifyOnError } from "../../controllers/notifyOnError.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { stopPresenting } from "../actions/dismissibleLayers.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";

/** True if the user has just changed the run, started a lesson or asked for a setting, for example in the palette. */
function needsStage(now: ViewState, before: ViewState): boolean {
  // Returning to the table from one of its runs also adds an undo step.
  const isChanged =
    now.undoRuns.at(-1) !== before.undoRuns.at(-1) &&
    now.undoRuns.length >= before.undoRuns.length &&
    now.undoRuns.at(-1)?.lesson?.drillResult === undefined;
  return isChanged || now.opensLesson !== undefined || now.settingToFocus !== before.settingToFocus;
}

export function useHiddenStage(services: AppServices): void {
  useEffect(() => {
    const { store, session } = services;
    const drill = getDrillSession(services);
    // A run may also start to play later, because the user's own run is restored behind the table.
    const pause = (state: ViewState, wasPlaying: boolean): void => {
      if (!state.playing) return;
      if (!wasPlaying && state.lesson?.drillResult === undefined) drill.resumesStage = true;
      void notifyOnError(services, () => session.pause());
    };
    // The browser's Back button can lead here from a presentation, which has no room for the table.
    if (store.getState().presents) stopPresenting(services);
    pause(store.getState(), false);
    const unsubscribe = store.subscribe((now, before) => {
      if (!isDrillShown(now)) return;
      if (needsStage(now, before)) closeDrill(services);
      else pause(now, before.playing);
    });
    return () => {
      unsubscribe();
      const state = store.getState();
      if (isWatchingDrillRun(state)) return;
      // A lesson or puzzle that was started from here decides for itself when it plays.
      if (drill.resumesStage && state.opensLesson === undefined) void notifyOnError(services, () => session.play());
      drill.resumesStage = false;
    };
  }, [services]);
}
