/** Holds a search of the shops for some seconds, because there can be many per second. */
import { useEffect, useRef } from "react";
import { useServices, useView } from "../appContext.ts";
import { lastAnswer } from "./useShownAnswer.ts";

const READ_IN = 4_000;

/**
 * Keeps each displayed search of the shops for four seconds of real time while the run plays, so that it can be read.
 */
export function useHeldAnswer(): void {
  const { store } = useServices();
  const last = useView((state) => lastAnswer(state.store?.answers));
  const isPlaying = useView((state) => state.playing);
  const since = useRef(0);
  useEffect(() => {
    const { heldAnswer } = store.getState();
    if (last === heldAnswer) return undefined;
    // While the run is paused, or shows its past, no newer search follows, so the last search is shown at once.
    const isRead = isPlaying && heldAnswer !== undefined && last !== undefined && last.endedAt >= heldAnswer.endedAt;
    const hold = () => {
      since.current = performance.now();
      store.setState({ heldAnswer: last });
    };
    const timer = setTimeout(hold, isRead ? since.current + READ_IN - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [store, last, isPlaying]);
  useEffect(() => () => store.setState({ heldAnswer: undefined }), [store]);
}
