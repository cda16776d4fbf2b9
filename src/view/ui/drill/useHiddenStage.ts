/** Pauses the stage's run while the table hides it, and returns to the stage when something there needs to be seen. */
import { useEffect } from "react";
import { isDrillShown, isWatchingDrillRun } from "../../controllers/drillNavigation.ts";
import { notifyOnError } from "../../controllers/notifyOnError.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { stopPresenting } from "../actions/dismissibleLayers.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { useCloseOnRunChange } from "../hooks/useCloseOnRunChange.ts";
import { getDrillSession } from "./drillSession.ts";

export function useHiddenStage(services: AppServices): void {
  useCloseOnRunChange(services);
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
      if (isDrillShown(store.getState())) pause(now, before.playing);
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
