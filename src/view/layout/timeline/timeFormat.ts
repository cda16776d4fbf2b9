/** Formats playback speeds for the timeline. */

import { formatDuration } from "../../../base/formatTime.ts";

/** A playback speed: "1/20×", "1×", "1/2.5×", "100×". */
export function formatRate(rate: number): string {
  return rate < 0.999 ? `1/${formatPlainNumber(1 / rate)}×` : `${formatPlainNumber(rate)}×`;
}

/** A playback speed with the virtual time that passes in one real second. */
export function describeRate(rate: number): string {
  return `${formatRate(rate)}: ${formatDuration(rate * 1_000_000)} of simulated time per second`;
}

/** A short form of {@link describeRate} for tight spaces. */
export function describeRateBriefly(rate: number): string {
  return `${formatDuration(rate * 1_000_000)} per second`;
}

/** The chosen playback speed and the reached one, for a computer that is too slow for the chosen speed. */
export function describeRateShortfall(requestedRate: number, actualRate: number): string {
  const actualText =
    requestedRate >= 1 && actualRate < 1 ? `${formatPlainNumber(actualRate)}×` : formatRate(actualRate);
  return `${actualText} instead of ${formatRate(requestedRate)}`;
}

/** The value with at most one decimal, and without a zero at the end. */
function formatOneDecimal(value: number): string {
  return String(Math.round(value * 10) / 10);
}

function formatPlainNumber(value: number): string {
  return value >= 9.95 ? String(Math.round(value)) : formatOneDecimal(value);
}
