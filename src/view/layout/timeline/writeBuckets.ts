/** Aggregates writes into time buckets. Buckets are aligned to the run, so their values do not change while panning. */
import { type Micros, micros, seconds } from "../../../base/units.ts";
import type { WriteSample } from "../../../model/protocol/samples.ts";
import { indicesBetween, niceAxisMax } from "./laneScales.ts";
import type { TimeWindow } from "./timeWindow.ts";

/** Maximum number of intervals in one window of the timeline. */
const MAX_BUCKETS = 120;

/** Statistics of the writes issued in one bucket, which is never empty. Times are in virtual microseconds. */
export interface WriteBucket {
  readonly from: number;
  readonly length: number;
  /** Median latency of the acknowledged writes, and its 99th percentile; undefined without such writes. */
  readonly p50: Micros | undefined;
  readonly p99: Micros | undefined;
  /** Share of the writes that were acknowledged, from 0 to 1. */
  readonly availability: number;
  readonly writeCount: number;
}

/** Length of the intervals in microseconds for this window: 1, 2 or 5 seconds, times a power of ten. */
export function bucketLength(window: TimeWindow): number {
  return niceAxisMax(window.span / MAX_BUCKETS, seconds(1));
}

/** Nearest-rank quantile of a sorted list. */
function quantile(sortedValues: readonly number[], fraction: number): Micros | undefined {
  const value = sortedValues[Math.max(0, Math.ceil(sortedValues.length * fraction) - 1)];
  return value === undefined ? undefined : micros(value);
}

function bucketOf(from: number, length: number, writes: readonly WriteSample[]): WriteBucket {
  const latencies = writes.filter(({ outcome }) => outcome === "acknowledged").map(({ latency }) => latency);
  const sortedValues = latencies.toSorted((a, b) => a - b);
  return {
    from,
    length,
    p50: quantile(sortedValues, 0.5),
    p99: quantile(sortedValues, 0.99),
    availability: latencies.length / writes.length,
    writeCount: writes.length,
  };
}

/** Longest time in microseconds that a client waits for an answer. */
const MAX_WRITE_LATENCY = seconds(10);

/** Groups the writes in a time range into buckets of `length` microseconds, by the time each write was issued. */
export function bucketsBetween(
  writes: readonly WriteSample[],
  from: number,
  to: number,
  length: number,
): readonly WriteBucket[] {
  const range = indicesBetween(writes, Math.floor(from / length) * length, to + MAX_WRITE_LATENCY);
  const groups = new Map<number, WriteSample[]>();
  for (const write of writes.slice(range.from, range.to)) {
    const start = Math.floor((write.at - write.latency) / length) * length;
    if (start + length <= from || start > to) continue;
    const group = groups.get(start);
    if (group === undefined) groups.set(start, [write]);
    else group.push(write);
  }
  return [...groups].sort(([a], [b]) => a - b).map(([start, group]) => bucketOf(start, length, group));
}

/** Returns the bucket that contains `at`, or undefined if no write was issued in it. */
export function bucketAt(writes: readonly WriteSample[], at: number, length: number): WriteBucket | undefined {
  const start = Math.floor(at / length) * length;
  return bucketsBetween(writes, start, start, length).find(({ from }) => from === start);
}
