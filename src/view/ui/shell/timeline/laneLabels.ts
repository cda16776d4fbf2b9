/** Labels a lane with its metric, and its past peaks with their replicas and values. */
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { formatReplicaNames } from "./replicaLines.ts";
import { textWidth } from "./textWidths.ts";
import type { LineShape } from "./traceLine.ts";

/** The highest visible point of the lines of one or more replicas, in CSS pixels. */
interface Peak {
  readonly slots: number[];
  readonly value: number;
  readonly x: number;
  readonly y: number;
}

/** Distance in CSS pixels below which two peaks share a label. */
const MERGE_DISTANCE_PX = 6;
const LABEL_GAP_PX = 6;

/** Peaks share a label only if their values differ by at most this share. */
const MAX_MERGED_DIFFERENCE = 0.05;

/** Finds the end of each replica's peak of at least `minPeak`, highest first. Peaks that coincide are merged. */
export function findPeaks(
  { columns, heightOf }: Pick<LineShape, "columns" | "heightOf">,
  minPeak: number,
): readonly Peak[] {
  const peaks: Peak[] = [];
  for (const [slot, values] of columns.lines.entries()) {
    let [value, x] = [0, 0];
    for (let column = 0; column < columns.count; column += 1) {
      const [columnValue, columnX] = [values[column] ?? 0, columns.xs[column] ?? 0];
      if (columnValue >= value && columnX >= 0) [value, x] = [columnValue, columnX];
    }
    if (value < minPeak) continue;
    const y = heightOf(value);
    const samePeak = peaks.find(
      (peak) =>
        Math.hypot(peak.x - x, peak.y - y) < MERGE_DISTANCE_PX &&
        Math.abs(peak.value - value) <= MAX_MERGED_DIFFERENCE * value,
    );
    if (samePeak === undefined) peaks.push({ slots: [slot], value, x, y });
    else samePeak.slots.push(slot);
  }
  return peaks.toSorted((a, b) => b.value - a.value);
}

/**
 * The left edge of the free space nearest to `peakX` for a label of `length` pixels, whose lower edge is at `bottom`.
 * Undefined if the curves leave no such space next to the peak.
 */
export function placePeakLabel(
  { columns, heightOf, end }: Pick<LineShape, "columns" | "heightOf" | "end">,
  peakX: number,
  length: number,
  bottom: number,
): number | undefined {
  const { count, xs, extreme } = columns;
  const space = length + 2 * LABEL_GAP_PX;
  const reachesLabel = (column: number) => heightOf(extreme[column] ?? 0) < bottom;
  // A backlog builds up slowly and ends suddenly, so the nearest free space is usually to the right of its peak.
  let rightX = peakX;
  for (let column = 0; column < count && (xs[column - 1] ?? 0) < rightX + space; column += 1) {
    if (reachesLabel(column)) rightX = Math.max(rightX, column + 1 < count ? (xs[column + 1] ?? end) : end);
  }
  if (rightX + space <= end && rightX - peakX < space) return rightX + LABEL_GAP_PX;
  let leftX = peakX;
  for (let column = count - 1; column >= 0; column -= 1) {
    if (reachesLabel(column)) leftX = Math.min(leftX, xs[column - 1] ?? 0);
    else if ((xs[column] ?? 0) < leftX - space) break;
  }
  return leftX >= space ? leftX - LABEL_GAP_PX - length : undefined;
}

interface LaneLabels {
  readonly shape: LineShape;
  readonly minPeak: number;
  readonly format: (value: number) => string;
  /** The first of these for which the curves leave room stands in the lane's top left corner. */
  readonly titles: readonly string[];
}

/**
 * Writes the lane's title, and a label such as "r3: 2.8 s" beside each peak, clear of the curves and of the labels of
 * higher peaks. A peak at the end of the run needs none, because the current value stands beside the lane.
 */
export function paintLaneLabels(
  context: CanvasRenderingContext2D,
  { palette, rows, highlighted, width }: AxisPaintData,
  row: AxisRow,
  { shape, minPeak, format, titles }: LaneLabels,
): void {
  const occupied: { left: number; right: number; top: number }[] = [];
  const { xs, count, extreme } = shape.columns;
  const visible = { ...shape, end: Math.min(width, shape.end) };
  context.font = palette.label;
  context.fillStyle = palette.ink;
  for (const peak of findPeaks(shape, minPeak)) {
    const column = xs.indexOf(peak.x);
    // The label of a peak below another replica's curve would seem to belong to that curve.
    const isCovered = peak.y - shape.heightOf(extreme[column] ?? 0) > MERGE_DISTANCE_PX;
    if (isCovered || (column === count - 1 && shape.end <= width)) continue;
    const text = `${formatReplicaNames(peak.slots, highlighted)}: ${format(peak.value)}`;
    const length = textWidth(context, palette, "label", text);
    const top = Math.max(row.top, rows.outages.top + rows.outages.height, peak.y - rows.labelHeight);
    const left = placePeakLabel(visible, peak.x, length, top + rows.labelHeight);
    if (left === undefined) continue;
    const right = left + length + LABEL_GAP_PX;
    if (occupied.some((span) => span.left < right && left < span.right)) continue;
    occupied.push({ left, right, top });
    context.fillText(text, left, top + rows.labelHeight / 2);
  }
  const titleBottom = row.top + rows.labelHeight;
  const firstTall = extreme.findIndex((value, column) => column < count && shape.heightOf(value) < titleBottom);
  const labelXs = occupied.filter(({ top }) => top < titleBottom).map(({ left }) => left);
  const freeWidth = Math.min(xs[firstTall] ?? width, ...labelXs) - LABEL_GAP_PX;
  const title = titles.find((text) => textWidth(context, palette, "label", text) <= freeWidth);
  context.fillStyle = palette.ink2;
  if (title !== undefined) context.fillText(title, 0, row.top + rows.labelHeight / 2);
}
