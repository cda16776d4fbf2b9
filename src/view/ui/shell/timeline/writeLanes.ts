/** The timeline's three write lanes: individual writes, latency percentiles and availability. */
import { toMillis, toSeconds } from "../../../../base/units.ts";
import type { WriteSample } from "../../../../model/protocol/samples.ts";
import type { LaneSource } from "../../../layout/timeline/laneColumns.ts";
import { isUnacknowledged, latencyHeight, MAX_LATENCY, MIN_LATENCY } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { bucketLength, bucketsBetween, type WriteBucket } from "../../../layout/timeline/writeBuckets.ts";
import { type AxisPaintData, type LaneContext, strokeLine } from "./axisPaintData.ts";
import { type CachedLane, paintBaseline, SAMPLE_OVERDRAW_PX, visibleSamples, withRowClip } from "./cachedLane.ts";
import { paintScaleLabel } from "./scaleLabel.ts";

/** Half the size of the dot for an acknowledged write, and the radius of the ring for any other, in CSS pixels. */
const DOT = 1.5;
const RING = 3;

const LATENCY_RANGE = `${toMillis(MIN_LATENCY)} ms–${toSeconds(MAX_LATENCY)} s, log scale`;

/** The vertical position in CSS pixels for a latency in microseconds. */
function heightOf(row: AxisRow, latency: number): number {
  return row.top + row.height - 3 - latencyHeight(latency) * (row.height - 6);
}

/** Plots each write where it finished: a dot at its latency, or a ring if it was not acknowledged. */
export function writesLane(data: AxisPaintData, row: AxisRow): CachedLane {
  const { lanes, window } = data;
  const source = visibleSamples(lanes.writes, data, window.start + window.span);
  return {
    row,
    source,
    scale: MAX_LATENCY,
    paintPast: (context, left) => withRowClip(context, data, row, () => paintDots(context, data, row, source, left)),
    paintFrame: (context) => {
      paintBaseline(context, data, row);
      paintScaleLabel(context, data, row, LATENCY_RANGE);
    },
  };
}

function paintDots(
  context: LaneContext,
  { palette, xOf }: AxisPaintData,
  row: AxisRow,
  { samples, from, to }: LaneSource<WriteSample>,
  left: number,
): void {
  context.fillStyle = palette.ink2;
  for (const write of samples.slice(from, to)) {
    const x = xOf(write.at);
    if (x < left - SAMPLE_OVERDRAW_PX) continue;
    if (isUnacknowledged(write)) {
      context.beginPath();
      context.arc(x, row.top + RING + 1, RING, 0, 2 * Math.PI);
      strokeLine(context, palette.ink, 1.75);
    } else {
      context.fillRect(x - DOT, heightOf(row, write.latency) - DOT, 2 * DOT, 2 * DOT);
    }
  }
}

/**
 * Buckets the visible writes. Downsampled history keeps only the fastest and slowest writes, so its percentiles are
 * only bounds.
 */
function bucketsOf({ lanes, window, now }: AxisPaintData): readonly WriteBucket[] {
  const end = Math.min(now, window.start + window.span);
  return bucketsBetween(lanes.writes, window.start, end, bucketLength(window));
}

/** Draws the median latency as a thin line and the 99th percentile as a thick one. */
export function paintQuantiles(context: CanvasRenderingContext2D, data: AxisPaintData, row: AxisRow): void {
  const { palette, xOf, now } = data;
  const buckets = bucketsOf(data);
  const layOutQuantile = (quantileOf: (bucket: WriteBucket) => number | undefined) => {
    context.beginPath();
    for (const bucket of buckets) {
      const value = quantileOf(bucket);
      if (value === undefined) continue;
      context.moveTo(xOf(bucket.from), heightOf(row, value));
      context.lineTo(xOf(Math.min(bucket.from + bucket.length, now)), heightOf(row, value));
    }
  };
  withRowClip(context, data, row, () => {
    layOutQuantile(({ p50 }) => p50);
    strokeLine(context, palette.ink2, 1);
    layOutQuantile(({ p99 }) => p99);
    strokeLine(context, palette.ink, 2);
  });
  paintBaseline(context, data, row);
  paintScaleLabel(context, data, row, LATENCY_RANGE);
}

/** Draws the share of writes that were acknowledged. The missing part up to 100 % is dark. */
export function paintAvailability(context: CanvasRenderingContext2D, data: AxisPaintData, row: AxisRow): void {
  const { palette, xOf, now } = data;
  const height = row.height - 4;
  withRowClip(context, data, row, () => {
    for (const { from, length, availability } of bucketsOf(data)) {
      const left = xOf(from);
      const width = Math.max(1, Math.min(xOf(from + length), xOf(now)) - left);
      const missing = (1 - availability) * height;
      context.fillStyle = palette.lineStrong;
      context.globalAlpha = 0.6;
      context.fillRect(left, row.top + 3 + missing, width, height - missing);
      context.globalAlpha = 1;
      context.fillStyle = palette.ink;
      context.fillRect(left, row.top + 3, width, missing);
    }
  });
  paintBaseline(context, data, row);
  paintScaleLabel(context, data, row, "0–100%");
}
