/** Formats numbers and lists for sentences, panels and names. */

import { formatList } from "../../base/formatText.ts";
import { formatDuration } from "../../base/formatTime.ts";
import { type Address, CONTROLLER } from "../../base/ids.ts";
import { type Micros, toMillis, toSeconds } from "../../base/units.ts";
import { displayName } from "../names/shownNames.ts";

export { formatCount, formatList, formatPercent } from "../../base/formatText.ts";

/** Two durations, with their unit only once if they share it: "150 to 300 ms", "500 ms to 1 s". */
export function formatDurationRange(low: Micros, high: Micros, separator = " to "): string {
  const [from, to] = [formatDuration(low), formatDuration(high)];
  if (from === to) return to;
  const unit = to.slice(to.indexOf(" "));
  return `${from.replace(unit, "")}${separator}${to}`;
}

/** A latency between two places. It keeps one decimal below 100 ms: "70.5 ms". */
export function formatLatency(time: Micros): string {
  const ms = toMillis(time);
  return ms >= 10 && ms < 100 ? `${Number(ms.toFixed(1))} ms` : formatDuration(time);
}

/** A duration in whole seconds, for the display of progress: "0 s", "42 s", "12 min". */
export function formatElapsed(time: Micros): string {
  const seconds = Math.floor(toSeconds(time));
  return seconds === 0 ? "0 s" : formatDuration(seconds * 1_000_000);
}

/** The names of replicas and clients as a list: "r1, r2 and c1". */
export function formatNames(addresses: readonly Address[], joint = "and"): string {
  return formatList(addresses.map(formatAddress), joint);
}

/** A name for use inside a sentence: "r1", "the controller". */
export function formatAddress(address: Address): string {
  return address === CONTROLLER ? "the controller" : displayName(address);
}

const smallNumbers = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];

/** A count at the beginning of a sentence: "Two", "Nine", "12". */
export function spellCount(value: number): string {
  return smallNumbers[value] ?? String(value);
}

/** Truncates a name to `maxLength` characters, including the ellipsis. */
export function truncateName(name: string, maxLength: number): string {
  const letters = [...name];
  const start = letters.slice(0, maxLength - 1).join("");
  return letters.length > maxLength ? `${start.trimEnd()}…` : name;
}

/** A price in euros, on one line. */
export function formatPrice(cents: number): string {
  return `€${(cents / 100).toFixed(2)}`;
}

/** Formats a price without a trailing ".00": "€149". */
export function formatShortPrice(cents: number): string {
  return formatPrice(cents).replace(/\.00$/, "");
}
