/** Draws one thin line for each replica in a lane, with the highlighted replica on top. */
import { type ReplicaId, replicaId, slotOf } from "../../../../base/ids.ts";
import { displayName } from "../../../names/shownNames.ts";
import { type AxisPaintData, type LaneContext, strokeLine } from "./axisPaintData.ts";
import { type LineShape, traceLine } from "./traceLine.ts";

/** Further replicas are only counted. */
const MAX_NAMES_PER_LABEL = 3;

export function paintReplicaLines(
  context: LaneContext,
  { palette }: AxisPaintData,
  shape: LineShape,
  first: number,
): void {
  context.globalAlpha = 0.8;
  for (const values of shape.columns.lines) {
    setLinePath(context, shape, values, first);
    strokeLine(context, palette.ink3, 1);
  }
  context.globalAlpha = 1;
}

/** Draws the line of the highlighted replica on top of the other ones, from column `first` on. */
export function paintHighlightedLine(
  context: LaneContext,
  { highlighted, palette }: AxisPaintData,
  shape: LineShape,
  first: number,
): void {
  const line = highlighted === undefined ? undefined : shape.columns.lines[slotOf(highlighted)];
  if (line === undefined) return;
  setLinePath(context, shape, line, first);
  strokeLine(context, palette.panel, 4);
  strokeLine(context, palette.ink, 1.75);
}

/** Replaces the path of `context` by the line of `values`, from column `first` on. */
export function setLinePath(context: LaneContext, shape: LineShape, values: Float64Array, first: number): void {
  context.beginPath();
  traceLine(context, shape, values, first);
}

/** For example, "r4 r1 r2 +2". The highlighted replica comes first. */
export function formatReplicaNames(slots: readonly number[], highlighted: ReplicaId | undefined): string {
  const highlightedSlot = highlighted === undefined ? -1 : slotOf(highlighted);
  const sortedSlots = slots.toSorted((a, b) => Number(b === highlightedSlot) - Number(a === highlightedSlot) || a - b);
  const names = sortedSlots.slice(0, MAX_NAMES_PER_LABEL).map((slot) => displayName(replicaId(slot + 1)));
  const omittedCount = slots.length - names.length;
  return omittedCount === 0 ? names.join(" ") : `${names.join(" ")} +${omittedCount}`;
}
