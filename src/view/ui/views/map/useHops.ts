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
  const isStill = useMediaQuery(REDUCED_MOTION_QUERY);
  const [played, setPlayed] = useState({ key, hops: 0 });
  if (played.key !== key) setPlayed({ key, hops: 0 });
  const isOver = isStill || count === 0 || played.hops > count;
  const hopMs = Math.min(LONGEST_HOP_MS, LONGEST_PLAYBACK_MS / (count + 1));
  useEffect(() => {
    if (played.key === undefined || isOver) return undefined;
    // A later search with more hops must not resume a playback that has ended.
    const hops = played.hops < count ? played.hops + 1 : Number.POSITIVE_INFINITY;
    const timer = setTimeout(() => setPlayed({ ...played, hops }), hopMs);
    return () => clearTimeout(timer);
  }, [played, isOver, count, hopMs]);
  if (key === undefined) return { hops: 0, hopMs };
  return { hops: isOver ? Number.POSITIVE_INFINITY : played.hops, hopMs };
}
