import { useEffect, useState } from "react";
import { setPlaybackRate } from "../../../controllers/timeline/playback.ts";
import { isSameRate } from "../../../layout/timeline/playbackSpeeds.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../shared/hooks/useLatestChoice.ts";

/** Wall-clock milliseconds for which a run has to be too slow before the page says so. */
const SHORTFALL_DELAY_MS = 1_500;

/** Share of the requested speed below which the run counts as too slow. */
const MIN_SPEED_RATIO = 0.8;

/** The playback speed in virtual seconds for each real second, and a function that changes it. */
export function usePlaybackRate() {
  const services = useServices();
  const storedRate = useViewState((state) => state.playbackRate);
  return useLatestChoice(storedRate, (rate) => setPlaybackRate(services, rate));
}

/** The playback speed that the run reaches, if that has been clearly below `rate` for some time; else undefined. */
export function useSpeedShortfall(rate: number): number | undefined {
  const actualRate = useViewState(({ isPlaying, playbackRate, actualRate: reachedRate }) =>
    isPlaying && isSameRate(playbackRate, rate) && reachedRate < MIN_SPEED_RATIO * playbackRate
      ? Number(reachedRate.toPrecision(2))
      : undefined,
  );
  const [confirmedRate, setConfirmedRate] = useState<number>();
  const fallsShort = actualRate !== undefined;
  useEffect(() => {
    const timer = setTimeout(
      () => setConfirmedRate(fallsShort ? rate : undefined),
      fallsShort ? SHORTFALL_DELAY_MS : 0,
    );
    return () => clearTimeout(timer);
  }, [fallsShort, rate]);
  return confirmedRate === rate ? actualRate : undefined;
}
