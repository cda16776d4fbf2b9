/** Pauses the open run while Compare or the drill hides it. */

import { useEffect } from "react";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { isWatchingDrillRun } from "../../../store/layout/layers.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView } from "../../../store/views.ts";
import type { AppServices } from "./appContext.ts";

/** The pages whose own run was playing when it was hidden. This outlasts a switch between the two views. */
const interrupted = new WeakSet<AppServices>();

export function useHiddenRun(services: AppServices): void {
  useEffect(() => {
    const { store, session } = services;
    // A run may also start to play later, because the user's own run is restored behind the view.
    const pause = (state: ViewState, wasPlaying: boolean): void => {
      if (!state.isPlaying) return;
      if (!wasPlaying && state.scenario?.drillResult === undefined) interrupted.add(services);
      void notifyOnError(services, () => session.pause());
    };
    pause(store.getState(), false);
    const unsubscribe = store.subscribe((next, before) => {
      if (isPageView(next.view)) pause(next, before.isPlaying);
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
