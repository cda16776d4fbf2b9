import { useEffect } from "react";
import { closePageViews } from "../../controllers/viewNavigation.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { AppServices } from "./appContext.ts";

/** True if the user has just changed the run, started a lesson or asked for a setting, for example in the palette. */
function needsStage(now: ViewState, before: ViewState): boolean {
  // Returning to the drill's table from one of its runs also adds an undo step.
  const isChanged =
    now.undoRuns.at(-1) !== before.undoRuns.at(-1) &&
    now.undoRuns.length >= before.undoRuns.length &&
    now.undoRuns.at(-1)?.lesson?.drillResult === undefined;
  return isChanged || now.opensLesson !== undefined || now.settingToFocus !== before.settingToFocus;
}

/** Closes Compare or the drill when something in the run behind it needs to be seen. */
export function useCloseOnRunChange(services: AppServices): void {
  useEffect(
    () =>
      services.store.subscribe((now, before) => {
        if (needsStage(now, before)) closePageViews(services);
      }),
    [services],
  );
}
