/** Formats numbers and lists for sentences, panels and names. */

import { formatCount, formatList } from "../../base/formatText.ts";
import { type Address, CONTROLLER } from "../../base/ids.ts";
import { type Micros, toMillis, toSeconds } from "../../base/units.ts";
import { shownName } from "../names/shownNames.ts";

export { formatCount, formatList, formatPercent } from "../../base/formatText.ts";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** A duration: "26 ms", "0.4 ms", "4.2 s"; from ten minutes on "53 min", from an hour on "1:05 h", from two days on "6.5 days". */
export function describeDuration(time: Micros): string {
  const ms = toMillis(time);
  if (ms >= 2 * DAY) return `${Number((ms / DAY).toFixed(1))} days`;
  if (ms >= HOUR) return `${hoursAndMinutes(ms)} h`;
  // Users set whole minutes, so show "5 min" rather than "300.0 s".
  if (ms >= 10 * MINUTE || (ms >= MINUTE && ms % MINUTE === 0)) return `${Math.floor(ms / MINUTE)} min`;
  if (ms >= 1_000) return `${toSeconds(time).toFixed(1)} s`;
  if (ms >= 10 || Number.isInteger(ms)) return `${Math.round(ms)} ms`;
  return `${ms.toFixed(1)} ms`;
}

/** A latency between two places, with one decimal below 100 ms: "70.5 ms", "236 ms", "0.3 ms". */
export function formatLatency(time: Micros): string {
  const ms = toMillis(time);
  return `${Number(ms.toFixed(ms < 100 ? 1 : 0))} ms`;
}

/** A duration in milliseconds as hours and minutes: "1:05". */
function hoursAndMinutes(ms: number): string {
  const minutes = Math.floor(ms / MINUTE);
  return `${formatCount(Math.floor(minutes / 60))}:${String(minutes % 60).padStart(2, "0")}`;
}

/** A long duration for the display of progress: "42 s", "12 min", "31:20 h". */
export function formatElapsed(time: Micros): string {
  const ms = toMillis(time);
  if (ms >= HOUR) return `${hoursAndMinutes(ms)} h`;
  return ms >= 2 * MINUTE ? `${Math.floor(ms / MINUTE)} min` : `${Math.floor(ms / 1_000)} s`;
}

/** The names of replicas and clients as a list: "r1, r2 and c1". */
export function formatNames(addresses: readonly Address[], joint = "and"): string {
  return formatList(addresses.map(formatAddress), joint);
}

/** A name for use inside a sentence: "r1", "the controller". */
export function formatAddress(address: Address): string {
  return address === CONTROLLER ? "the controller" : shownName(address);
}

const smallNumbers = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];

/** A count at the beginning of a sentence: "Two", "Nine", "12". */
export function spellCount(value: number): string {
  return smallNumbers[value] ?? String(value);
}

/** Truncates a name to `most` characters, including the ellipsis. */
export function truncateName(name: string, most: number): string {
  const letters = [...name];
  const start = letters.slice(0, most - 1).join("");
  return letters.length > most ? `${start.trimEnd()}…` : name;
}

/** A price in euros, on one line. */
export function formatPrice(cents: number): string {
  return `€${(cents / 100).toFixed(2)}`;
}

/** Formats a price without a trailing ".00": "€149". */
export function formatShortPrice(cents: number): string {
  return formatPrice(cents).replace(/\.00$/, "");
}

/** Formats a duration without a trailing ".0": "10 s". */
export function formatShortDuration(time: Micros): string {
  return describeDuration(time).replace(".0 s", " s");
}
