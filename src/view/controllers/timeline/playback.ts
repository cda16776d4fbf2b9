/** Plays and pauses the run, and sets its speed. */
import { isSameRate, REAL_RATE } from "../../layout/timeline/playbackSpeeds.ts";
import { intention } from "../intentions/intention.ts";
import type { AppServices } from "../services.ts";

export const playRun = intention(({ run }) => run.play(), { isBlind: true });

export const pauseRun = intention(({ run }) => run.pause(), { isBlind: true });

export const setPlaybackRate = intention(({ run }, rate: number) => run.setPlaybackRate(rate), { isBlind: true });

/** Pauses the run for a dialog. Resolves to true if the run was playing, so that the dialog can resume it. */
export const interruptRun = intention(async ({ run, store }) => {
  const { isPlaying } = store.getState();
  await run.pause();
  return isPlaying;
});

/** Plays the run again if `interruption`, which was appended earlier, has paused it. */
export const resumeRun = intention(
  async ({ run }, interruption: Promise<boolean | undefined>) => {
    if (await interruption) await run.play();
  },
  { isBlind: true },
);

export const REAL_TIME_NOTICE = "Switched to real speed.";

/** Returns the current playback rate, or undefined if playback is already in real time. */
export function getRateToRestore({ store }: Pick<AppServices, "store">): number | undefined {
  const { playbackRate } = store.getState();
  return isSameRate(playbackRate, REAL_RATE) ? undefined : playbackRate;
}
