/** Tracks whether the open diagram still shows an answer for another position of the run than the clock does. */

import { createStore, useStore } from "zustand";
import type { ShownStory } from "../../../store/notices/noticeState.ts";

/** Most answers arrive sooner, and dimming for them would only flicker. */
export const DIM_DELAY_MS = 150;

export const UPDATING_TEXT = "Catching up with the clock…";

type DiagramLag = "none" | "brief" | "noticeable";

/** Separate from the view store, whose changes wake the frame loop. */
const lag = createStore<DiagramLag>(() => "none");
let outdatedQueries = 0;
let dimTimer: ReturnType<typeof setTimeout> | undefined;

/** Each query must report true and false in turn. */
export function reportOutdated(isOutdated: boolean): void {
  outdatedQueries += isOutdated ? 1 : -1;
  if (outdatedQueries === 0) {
    clearTimeout(dimTimer);
    lag.setState("none");
  } else if (lag.getState() === "none") {
    lag.setState("brief");
    dimTimer = setTimeout(() => lag.setState("noticeable"), DIM_DELAY_MS);
  }
}

export function useDiagramLag(): DiagramLag {
  return useStore(lag);
}

/** Withholds a diagram's story while the diagram is dimmed, because the story may tell of the future. */
export function useCurrentStory(story: ShownStory): ShownStory {
  return useStore(lag, (state) => state === "noticeable") ? { headline: UPDATING_TEXT, reason: "" } : story;
}
