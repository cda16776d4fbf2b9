/** Formats virtual time for display. */
import { seconds } from "./units.ts";

const MINUTE = seconds(60);
const HOUR = seconds(3_600);

/** The text of a point in time in microseconds, with `decimals` of a second: "12.742 s", "1:02.742", "1:00:02.742". */
export function formatTime(time: number, decimals: number): string {
  const unit = Number(`1e${6 - decimals}`);
  const rounded = Math.round(time / unit) * unit;
  const hours = Math.floor(rounded / HOUR);
  const minutes = Math.floor((rounded % HOUR) / MINUTE);
  const secondsText = ((rounded % MINUTE) / 1_000_000).toFixed(decimals);
  if (rounded < MINUTE) return `${secondsText} s`;
  const twoDigits = secondsText.padStart(decimals === 0 ? 2 : decimals + 3, "0");
  return hours === 0 ? `${minutes}:${twoDigits}` : `${hours}:${String(minutes).padStart(2, "0")}:${twoDigits}`;
}

/**
 * A point in time in microseconds as the page's clock shows it: with milliseconds, since one step may be that short.
 */
export function formatClock(time: number): string {
  return formatTime(time, 3);
}
