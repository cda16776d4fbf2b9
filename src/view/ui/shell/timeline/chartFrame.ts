/** The parts of a tall lane that make it a chart: its vertical axis, and the replicas' names at their peaks. */
import type { AxisRow } from "../../../layout/timelineRows.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { formatReplicaNames } from "./replicaLines.ts";
import { textWidth } from "./textWidths.ts";
import type { LineShape } from "./traceLine.ts";

/** The heights, in lines of text, from which a chart also labels the bottom and the middle of its axis. */
const LINES_FOR_LABEL = { zero: 2.5, middle: 4 };

const LABEL_INDENT_PX = 8;

/** Draws grid lines at zero, at `top` and halfway between, and labels them to the right of the lanes. */
export function paintChartAxis(
  context: CanvasRenderingContext2D,
  { width, ink, rows }: AxisPaintData,
  row: AxisRow,
  { top, heightOf, format }: { top: number; heightOf: LineShape["heightOf"]; format: (value: number) => string },
): void {
  const lines = row.height / (2 * rows.scaleText);
  context.save();
  // The grid belongs behind the lines, which have already been drawn.
  context.globalCompositeOperation = "destination-over";
  context.font = ink.label;
  for (const value of [0, top / 2, top]) {
    const y = Math.round(heightOf(value));
    context.fillStyle = value === 0 ? ink.lineStrong : ink.line;
    context.fillRect(0, y, width + 4, 1);
    if (value < top && lines < LINES_FOR_LABEL[value === 0 ? "zero" : "middle"]) continue;
    context.fillStyle = ink.ink2;
    const label = format(value);
    // A large count has no space for its unit, which the labels of the peaks repeat.
    const fits = textWidth(context, ink, "label", label) <= rows.scaleWidth - LABEL_INDENT_PX;
    context.fillText(
      fits ? label : label.replace(/ \D+$/, ""),
      width + LABEL_INDENT_PX,
      Math.min(y, row.top + row.height - rows.scaleText),
    );
  }
  context.restore();
}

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
/** Width in CSS pixels, before the end of the lines, in which their names may be. */
const END_LABEL_ZONE_PX = 30;

/** Finds the end of each replica's peak of at least `least`, highest first. Peaks that coincide are merged. */
export function findPeaks(
  { columns, heightOf }: Pick<LineShape, "columns" | "heightOf">,
  least: number,
): readonly Peak[] {
  const peaks: Peak[] = [];
  for (const [slot, values] of columns.lines.entries()) {
    let [value, x] = [0, 0];
    for (let column = 0; column < columns.count; column += 1) {
      const [here, place] = [values[column] ?? 0, columns.xs[column] ?? 0];
      if (here >= value && place >= 0) [value, x] = [here, place];
    }
    if (value < least) continue;
    const y = heightOf(value);
    const same = peaks.find((peak) => Math.hypot(peak.x - x, peak.y - y) < MERGE_DISTANCE_PX);
    if (same === undefined) peaks.push({ slots: [slot], value, x, y });
    else same.slots.push(slot);
  }
  return peaks.toSorted((a, b) => b.value - a.value);
}

/**
 * Writes a label such as "r3: 2.8 s" beside each peak, unless it would cover a higher peak's label. A peak at the end
 * of the run needs none, because the end of each line has a name.
 */
export function paintPeakLabels(
  context: CanvasRenderingContext2D,
  { ink, rows, emphasised, width }: AxisPaintData,
  row: AxisRow,
  { shape, least, format }: { shape: LineShape; least: number; format: (value: number) => string },
): void {
  const taken: { left: number; right: number; y: number }[] = [];
  const end = Math.min(width, shape.end);
  context.font = ink.label;
  context.lineWidth = 3;
  context.lineJoin = "round";
  context.strokeStyle = ink.panel;
  context.fillStyle = ink.ink;
  for (const peak of findPeaks(shape, least)) {
    const text = `${formatReplicaNames(peak.slots, emphasised)}: ${format(peak.value)}`;
    const length = textWidth(context, ink, "label", text);
    // A backlog builds up slowly and ends suddenly, so the free space is to the right of its peak.
    const fitsRight = peak.x + length + 2 * LABEL_GAP_PX <= end;
    const left = fitsRight ? peak.x + LABEL_GAP_PX : peak.x - LABEL_GAP_PX - length;
    // The lines at zero would strike through the label of a low peak.
    const y = Math.max(Math.min(peak.y, shape.heightOf(0) - rows.scaleText), row.top + rows.scaleText);
    const place = { left, right: left + length + LABEL_GAP_PX, y };
    const isTaken = taken.some(
      (other) => other.left < place.right && left < other.right && Math.abs(other.y - y) < 2 * rows.scaleText,
    );
    if (isTaken || peak.x > end - END_LABEL_ZONE_PX) continue;
    taken.push(place);
    context.strokeText(text, left, y);
    context.fillText(text, left, y);
  }
}
