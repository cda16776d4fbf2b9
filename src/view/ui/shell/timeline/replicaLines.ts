/**
 * Draws one thin line for each replica in a lane. The highlighted replica is on top, and names are at the ends of the
 * lines. Lines have no colours of their own.
 */

import { type ReplicaId, replicaId, slotOf } from "../../../../base/ids.ts";
import type { AxisRow } from "../../../layout/timelineRows.ts";
import { shownName } from "../../../names/shownNames.ts";
import { type AxisPaintData, type LaneContext, strokeLine } from "./axisPaintData.ts";
import { textWidth } from "./textWidths.ts";
import { type LineShape, traceLine } from "./traceLine.ts";

/** The names of one or more replicas whose lines end at about the same height. */
interface EndLabel {
  readonly text: string;
  readonly y: number;
}

/** Distance in CSS pixels between the ends of two lines below which they share a label. */
const MERGE_DISTANCE_PX = 6;
/** Shortest vertical distance between two labels, in CSS pixels. */
const LABEL_HEIGHT = 11;
/** Further replicas are only counted. */
const MAX_NAMES_PER_LABEL = 3;

/** Paints each replica's line, starting at column `first`. */
export function paintReplicaLines(context: LaneContext, { ink }: AxisPaintData, shape: LineShape, first: number): void {
  context.globalAlpha = 0.8;
  for (const values of shape.columns.lines) {
    setLinePath(context, shape, values, first);
    strokeLine(context, ink.ink3, 1);
  }
  context.globalAlpha = 1;
}

/** Draws the line of the highlighted replica on top of the other ones, from column `first` on. */
export function paintHighlightedLine(
  context: LaneContext,
  { emphasised, ink }: AxisPaintData,
  shape: LineShape,
  first: number,
): void {
  const own = emphasised === undefined ? undefined : shape.columns.lines[slotOf(emphasised)];
  if (own === undefined) return;
  setLinePath(context, shape, own, first);
  strokeLine(context, ink.panel, 4);
  strokeLine(context, ink.ink, 1.75);
}

/** Replaces the path of `context` by the line of `values`, from column `first` on. */
export function setLinePath(context: LaneContext, shape: LineShape, values: Float64Array, first: number): void {
  context.beginPath();
  traceLine(context, shape, values, first);
}

/**
 * The labels for the ends of the lines, where `y` is the height in CSS pixels. Lines with close ends share a label. If
 * there is not enough space, the highlighted replica's label has precedence, then the uppermost.
 */
export function layoutEndLabels(
  ends: readonly { readonly slot: number; readonly y: number }[],
  emphasised: ReplicaId | undefined,
): readonly EndLabel[] {
  const groups: { slots: number[]; y: number }[] = [];
  for (const { slot, y } of ends.toSorted((a, b) => a.y - b.y)) {
    const last = groups.at(-1);
    if (last !== undefined && y - last.y < MERGE_DISTANCE_PX) last.slots.push(slot);
    else groups.push({ slots: [slot], y });
  }
  const own = emphasised === undefined ? -1 : slotOf(emphasised);
  const isOwn = ({ slots }: { slots: readonly number[] }) => slots.includes(own);
  const chosen: typeof groups = [];
  for (const group of [...groups.filter(isOwn), ...groups.filter((one) => !isOwn(one))]) {
    if (chosen.every(({ y }) => Math.abs(y - group.y) >= LABEL_HEIGHT)) chosen.push(group);
  }
  return chosen.map(({ slots, y }) => ({ text: formatReplicaNames(slots, emphasised), y }));
}

/** For example, "r4 r1 r2 +2". The highlighted replica comes first. */
export function formatReplicaNames(slots: readonly number[], emphasised: ReplicaId | undefined): string {
  const own = emphasised === undefined ? -1 : slotOf(emphasised);
  const ordered = slots.toSorted((a, b) => Number(b === own) - Number(a === own) || a - b);
  const names = ordered.slice(0, MAX_NAMES_PER_LABEL).map((slot) => shownName(replicaId(slot + 1)));
  const more = slots.length - names.length;
  return more === 0 ? names.join(" ") : `${names.join(" ")} +${more}`;
}

/** Distance between the end of a line and its name, in CSS pixels. */
const GAP = 4;

/**
 * Writes the names of the replicas at the ends of their lines, or inside the right edge if there is no space after
 * them. `heights` has the vertical position of each line's end, by slot. It is undefined for a line without a name,
 * because the replica is dead or has no lag.
 */
export function paintEndLabels(
  context: CanvasRenderingContext2D,
  picture: AxisPaintData,
  heights: readonly (number | undefined)[],
  row: AxisRow,
): void {
  const { width, ink, now, xOf, emphasised } = picture;
  const ends = heights.flatMap((y, slot) => (y === undefined ? [] : [{ slot, y }]));
  if (ends.length === 0) return;
  context.font = ink.label;
  context.lineWidth = 3;
  context.lineJoin = "round";
  const end = Math.min(width, xOf(now));
  for (const { text, y } of layoutEndLabels(ends, emphasised)) {
    const length = textWidth(context, ink, "label", text);
    const x = end + GAP + length <= width ? end + GAP : end - GAP - length;
    const middle = Math.min(Math.max(y, row.top + LABEL_HEIGHT / 2), row.top + row.height - LABEL_HEIGHT / 2);
    context.strokeStyle = ink.panel;
    context.strokeText(text, x, middle);
    context.fillStyle = ink.ink2;
    context.fillText(text, x, middle);
  }
}
