/** Exact statistics over all measured values, without sketches or buckets. */
import type { Latency } from "../protocol/report.ts";

/** The smallest value that at least `quantile` (from 0 to 1) of the `sorted` values do not exceed: the nearest rank. */
function nearestRankQuantile(sorted: Float64Array, quantile: number): number | null {
  // The position is rounded, since 0.999 * 1,000 is a little more than 999 in binary.
  const position = Math.ceil(Math.round(quantile * sorted.length * 1e6) / 1e6) - 1;
  return sorted[Math.max(0, position)] ?? null;
}

/** Statistics of `values`, which are durations in milliseconds. */
export function summarizeLatencies(values: readonly number[]): Latency {
  const sorted = Float64Array.from(values).sort();
  const sum = sorted.reduce((total, value) => total + value, 0);
  return {
    count: sorted.length,
    mean: sorted.length === 0 ? null : sum / sorted.length,
    p50: nearestRankQuantile(sorted, 0.5),
    p90: nearestRankQuantile(sorted, 0.9),
    p99: nearestRankQuantile(sorted, 0.99),
    p999: nearestRankQuantile(sorted, 0.999),
    max: sorted[sorted.length - 1] ?? null,
  };
}

/** Many values in a short form: pairs of a value, rounded to three digits, and its count, the smallest value first. */
export type Histogram = readonly number[];

export function toHistogram(values: readonly number[]): Histogram {
  const countByValue = new Map<number, number>();
  for (const value of values) {
    const rounded = Number(value.toPrecision(3));
    countByValue.set(rounded, (countByValue.get(rounded) ?? 0) + 1);
  }
  return [...countByValue].sort(([a], [b]) => a - b).flat();
}

/**
 * The smallest value that at least `quantile` (from 0 to 1) of all values in `histograms` do not exceed; null if none.
 */
export function quantileOfHistograms(histograms: readonly Histogram[], quantile: number): number | null {
  const countByValue = new Map<number, number>();
  for (const histogram of histograms) {
    for (let offset = 0; offset < histogram.length; offset += 2) {
      const [value = 0, count = 0] = [histogram[offset], histogram[offset + 1]];
      countByValue.set(value, (countByValue.get(value) ?? 0) + count);
    }
  }
  const sorted = [...countByValue].sort(([a], [b]) => a - b);
  const totalCount = sorted.reduce((sum, [, count]) => sum + count, 0);
  let remainingRank = Math.max(1, Math.ceil(Math.round(quantile * totalCount * 1e6) / 1e6));
  for (const [value, count] of sorted) {
    remainingRank -= count;
    if (remainingRank <= 0) return value;
  }
  return null;
}
