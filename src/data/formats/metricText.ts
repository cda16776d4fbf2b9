/** Formats the figures of a comparison, for its table and its conclusion alike. */
import { formatCount, formatPercent } from "../../base/formatText.ts";

/** The word for a value that was not measured or not set. */
export const NOT_MEASURED = "none";

/** A latency in words: "24.1 ms", "1,205 ms", or "none". */
export function formatLatencyMs(value: number | null): string {
  if (value === null) return NOT_MEASURED;
  return value >= 1_000 ? `${formatCount(Math.round(value))} ms` : `${value.toFixed(1)} ms`;
}

/** Virtual seconds in words: "2.35 s". */
export function formatMetricSeconds(value: number): string {
  return `${value.toFixed(value < 100 ? 2 : 1)} s`;
}

/** A share from 0 to 1 as a percentage: "87.5%", or "none". A tiny share is never rounded to 0%. */
export function formatMetricShare(value: number | null): string {
  if (value === null) return NOT_MEASURED;
  return value < 0.01 ? `${Number((100 * value).toPrecision(2))}%` : formatPercent(Math.round(value * 1_000) / 1_000);
}
