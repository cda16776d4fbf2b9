/** Pauses the open run while Compare or the drill hides it. */

import { useEffect } from "react";
import { intention } from "../../../controllers/intentions/intention.ts";
import { isWatchingDrillRun } from "../../../store/layout/layers.ts";
import { isPageView } from "../../../store/views.ts";
import type { AppServices } from "./appContext.ts";

/** The pages whose own run was playing when it was hidden. This outlasts a switch between the two views. */
const interrupted = new WeakSet<AppServices["store"]>();

const pauseHiddenRun = intention(async ({ run, store }) => {
  const { view, isPlaying, scenario } = store.getState();
  if (!isPlaying || !isPageView(view)) return;
  if (scenario?.drillResult === undefined) interrupted.add(store);
  await run.pause();
});

const resumeHiddenRun = intention(
  async ({ run, store }, isLessonLoading: boolean) => {
    // A lesson or puzzle that was started from here decides for itself when it plays.
    if (interrupted.delete(store) && !isLessonLoading) await run.play();
  },
  { isBlind: true },
);

export function useHiddenRun(services: AppServices): void {
  useEffect(() => {
    const { store } = services;
    void pauseHiddenRun(services);
    // A run may also start to play later, because the user's own run is restored behind the view.
    const unsubscribe = store.subscribe((next, before) => {
      if (isPageView(next.view) && next.isPlaying && !before.isPlaying) void pauseHiddenRun(services);
    });
    return () => {
      unsubscribe();
      const state = store.getState();
      if (!isWatchingDrillRun(state) && !isPageView(state.view))
        void resumeHiddenRun(services, state.loadingScenario !== undefined);
    };
  }, [services]);
}
