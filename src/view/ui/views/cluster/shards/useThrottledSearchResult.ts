/** Keeps each client search on screen long enough to read, since there can be many per second. */
import { useEffect, useRef } from "react";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { findLatestSearch } from "./useDisplayedSearch.ts";

const MIN_DISPLAY_MS = 4_000;

/** Updates `heldAnswer` at most once per `MIN_DISPLAY_MS` during playback. */
export function useThrottledSearchResult(): void {
  const { store } = useServices();
  const last = useView((state) => findLatestSearch(state.sharded?.answers));
  const isPlaying = useView((state) => state.playing);
  const since = useRef(0);
  useEffect(() => {
    const { heldAnswer } = store.getState();
    if (last === heldAnswer) return undefined;
    // Update immediately when paused or after seeking backwards.
    const isRead = isPlaying && heldAnswer !== undefined && last !== undefined && last.endedAt >= heldAnswer.endedAt;
    const hold = () => {
      since.current = performance.now();
      store.setState({ heldAnswer: last });
    };
    const timer = setTimeout(hold, isRead ? since.current + MIN_DISPLAY_MS - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [store, last, isPlaying]);
  useEffect(() => () => store.setState({ heldAnswer: undefined }), [store]);
}
