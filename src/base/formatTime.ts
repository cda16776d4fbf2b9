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

/**
 * A duration in microseconds: "20 µs", "0.4 ms", "26 ms", "4.2 s", "53 min", "1.5 h", "6.5 days". Each unit is chosen
 * after rounding, so that 999.7 ms is "1 s".
 */
export function formatDuration(duration: number): string {
  if (duration > 0 && Math.round(duration) < 100) return `${Math.round(duration)} µs`;
  const ms = duration / 1_000;
  if (Math.round(ms) < 1_000) return `${ms < 10 ? roundToTenth(ms) : Math.round(ms)} ms`;
  const totalSeconds = roundToTenth(ms / 1_000);
  // Users set whole minutes, so show "5 min" rather than "300 s".
  if (totalSeconds < 600 && totalSeconds % 60 !== 0) return `${totalSeconds} s`;
  const minutes = Math.round(totalSeconds / 60);
  if (minutes < 60) return `${minutes} min`;
  const hours = roundToTenth(minutes / 60);
  return hours < 48 ? `${hours} h` : `${roundToTenth(hours / 24)} days`;
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}
