/** Charts of compared runs: a common scale for all of them, and the line of each run as an SVG path. */
import type { ComparedSpan, SeriesPoint } from "../../model/protocol/comparison.ts";
import { niceAxisMax } from "./timeline/laneScales.ts";

/** Returns the value that a chart shows for a point; null when the point has none. */
export type PointAccessor = (point: SeriesPoint) => number | null;

/** The upper end of a common scale for the values of all runs, but at least `minimum`. */
export function sharedAxisMax(
  runs: readonly (readonly SeriesPoint[])[],
  readValue: PointAccessor,
  minimum: number,
): number {
  const top = runs.flat().reduce((max, point) => Math.max(max, readValue(point) ?? 0), 0);
  return niceAxisMax(top, minimum);
}

/** The vertical scale of a chart: linear, or logarithmic, which shows both milliseconds and seconds well. */
export type Scale = "even" | "log";

interface ChartPlane {
  readonly width: number;
  readonly height: number;
  /** The value at the upper edge; the lower edge is 0. */
  readonly top: number;
  readonly scale: Scale;
}

/** The height of a value as a share of the chart. The logarithmic scale uses `value + 1`, to have 0 at the bottom. */
export function heightFraction(value: number, { top, scale }: Pick<ChartPlane, "top" | "scale">): number {
  const fraction = scale === "even" ? value / top : Math.log(1 + value) / Math.log(1 + top);
  return Math.min(1, Math.max(0, fraction));
}

/** The line of one run as an SVG path. It is interrupted where `readValue` returns null. */
export function seriesPath(
  points: readonly SeriesPoint[],
  readValue: PointAccessor,
  span: ComparedSpan,
  plane: ChartPlane,
): string {
  const { width, height } = plane;
  let isOpen = false;
  let path = "";
  for (const point of points) {
    const value = readValue(point);
    if (value === null) {
      isOpen = false;
      continue;
    }
    const x = timeFraction(point.at, span) * width;
    const y = height * (1 - heightFraction(value, plane));
    path += `${isOpen ? "L" : "M"}${x.toFixed(1)} ${y.toFixed(1)}`;
    // A single point becomes a very short line, so that it is visible.
    if (!isOpen) path += `h0.1`;
    isOpen = true;
  }
  return path;
}

/** Converts `at`, in virtual microseconds, to a fraction of the span, from 0 to 1. */
export function timeFraction(at: number, { from, to }: ComparedSpan): number {
  return to <= from ? 0 : Math.min(1, Math.max(0, (at - from) / (to - from)));
}
