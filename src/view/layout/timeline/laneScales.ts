/** Sample lookup and vertical scales for the timeline's lanes (charts). */
import { bisector, maxIndex, minIndex } from "d3";
import { millis, seconds } from "../../../base/units.ts";
import type { WriteSample } from "../../../model/protocol/samples.ts";

/** The value of one replica. `replicaIndex` is the position of that replica among all replicas, from 0. */
export interface IndexedReplicaValue {
  readonly value: number;
  readonly replicaIndex: number;
}

const samplesByTime = bisector((sample: { readonly at: number }) => sample.at);

/** Index of the last sample at or before the time `at`, in virtual microseconds; -1 when there is none. */
function lastIndexAt(list: readonly { readonly at: number }[], at: number): number {
  return samplesByTime.right(list, at) - 1;
}

/** The last sample at or before the time `at`, in virtual microseconds; undefined when there is none. */
export function lastSampleAt<T extends { readonly at: number }>(list: readonly T[], at: number): T | undefined {
  return list[lastIndexAt(list, at)];
}

/** Returns the index range of the samples in a time range, plus one on each side. `to` is exclusive. */
export function indicesBetween(
  list: readonly { readonly at: number }[],
  from: number,
  to: number,
): { readonly from: number; readonly to: number } {
  return { from: Math.max(0, lastIndexAt(list, from)), to: Math.min(list.length, lastIndexAt(list, to) + 2) };
}

function replicaValueAt(valuesByReplica: readonly number[], replicaIndex: number): IndexedReplicaValue | undefined {
  const value = valuesByReplica[replicaIndex];
  return value === undefined ? undefined : { value, replicaIndex };
}

/** The highest value among the replicas at one instant; undefined when no replica is alive. */
export function highestReplicaValue(valuesByReplica: readonly number[]): IndexedReplicaValue | undefined {
  return replicaValueAt(valuesByReplica, maxIndex(valuesByReplica));
}

/** The lowest value among the replicas at one instant; undefined when no replica is alive. */
export function lowestReplicaValue(valuesByReplica: readonly number[]): IndexedReplicaValue | undefined {
  return replicaValueAt(valuesByReplica, minIndex(valuesByReplica));
}

/** Smallest upper end of the scale for lag, in microseconds, so that the small lags of a healthy cluster look small. */
export const SMALLEST_LAG_AXIS: number = millis(100);
export const SMALLEST_QUEUE_AXIS = 10;

/** Possible lower ends of the scale for recall, which ends at 1. With a high lower end, small losses are visible. */
const RECALL_FLOORS = [0.9, 0.75, 0.5, 0];

/** The lower end of the scale for recall: the highest possible one that is not above `lowest`. */
export function recallFloor(lowest: number): number {
  return RECALL_FLOORS.find((floor) => lowest >= floor) ?? 0;
}

/** The upper end of a scale for `value`: 1, 2 or 5 times a power of ten, and at least `minimum`. */
export function niceAxisMax(value: number, minimum: number): number {
  const target = Math.max(value, minimum);
  const power = 10 ** Math.floor(Math.log10(target) + 1e-9);
  const digit = [1, 2, 5, 10].find((candidate) => candidate * power >= target - 1e-9) ?? 10;
  return digit * power;
}

/** A fixed scale from 0 to `top`, which is about linear below `knee` and logarithmic above it. */
export interface BacklogScale {
  readonly knee: number;
  readonly top: number;
}

export const LAG_SCALE: BacklogScale = { knee: millis(50), top: seconds(60) };
export const QUEUE_SCALE: BacklogScale = { knee: 2, top: 5_000 };

/** Maps a lag or a count to a height from 0 to 1. No other value affects it, so a larger value never looks smaller. */
export function backlogHeight(value: number, { knee, top }: BacklogScale): number {
  return Math.min(1, Math.log1p(value / knee) / Math.log1p(top / knee));
}

export const MIN_LATENCY = millis(1);
/** Latency at the upper end of the lane for writes. Longer ones are drawn there too. */
export const MAX_LATENCY = seconds(2);

/** Maps a latency to a height from 0 to 1 on a log scale. Avoids d3-scale to keep the initial bundle small. */
export function latencyHeight(latency: number): number {
  const fraction = Math.log(latency / MIN_LATENCY) / Math.log(MAX_LATENCY / MIN_LATENCY);
  return Math.min(1, Math.max(0, fraction));
}

/** True for a write that failed, or whose outcome its client does not know. */
export function isUnacknowledged(write: WriteSample): boolean {
  return write.outcome !== "acknowledged";
}
