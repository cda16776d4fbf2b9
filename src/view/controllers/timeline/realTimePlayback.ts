/**
 * Switches to real-time playback after commands that take seconds to have an effect. Undo restores the previous rate.
 */
import { isSameRate, REAL_RATE } from "../../layout/timeline/playbackSpeeds.ts";
import type { AppServices } from "../services.ts";

export const REAL_TIME_NOTICE = "Switched to real speed.";

/** Returns the current playback rate, or undefined if playback is already in real time. */
export function getRateToRestore({ store }: Pick<AppServices, "store">): number | undefined {
  const { playbackRate } = store.getState();
  return isSameRate(playbackRate, REAL_RATE) ? undefined : playbackRate;
}

/** Plays the run so that virtual time passes as fast as real time. */
export async function playInRealTime({ session }: AppServices): Promise<void> {
  await session.setPlaybackRate(REAL_RATE);
  await session.play();
}
