/** Plays both searches hop by hop. */

import { useEffect, useState } from "react";
import { REDUCED_MOTION_QUERY } from "../../shared/browser/reducedMotion.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";

const LONGEST_HOP_MS = 700;
const LONGEST_PLAYBACK_MS = 3_500;

export interface Playback {
  /** The number of hops that are drawn. Infinite once the results are shown. */
  readonly hops: number;
  readonly hopMs: number;
}

/** Starts again whenever `key` changes, and stays at the start while it is undefined. */
export function useHops(key: string | undefined, count: number): Playback {
  const reducesMotion = useMediaQuery(REDUCED_MOTION_QUERY);
  const [playback, setPlayback] = useState({ key, hops: 0 });
  if (playback.key !== key) setPlayback({ key, hops: 0 });
  const isFinished = reducesMotion || count === 0 || playback.hops > count;
  const hopMs = Math.min(LONGEST_HOP_MS, LONGEST_PLAYBACK_MS / (count + 1));
  useEffect(() => {
    if (playback.key === undefined || isFinished) return undefined;
    // A later search with more hops must not resume a playback that has ended.
    const hops = playback.hops < count ? playback.hops + 1 : Number.POSITIVE_INFINITY;
    const timer = setTimeout(() => setPlayback({ ...playback, hops }), hopMs);
    return () => clearTimeout(timer);
  }, [playback, isFinished, count, hopMs]);
  if (key === undefined) return { hops: 0, hopMs };
  return { hops: isFinished ? Number.POSITIVE_INFINITY : playback.hops, hopMs };
}
