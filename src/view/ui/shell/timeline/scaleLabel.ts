/** Names the range of a thin lane, which is too flat for ticks. */
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { textWidth } from "./textWidths.ts";

const LABEL_GAP_PX = 4;

/** Writes `range` over the oldest part of the lane. */
export function paintScaleLabel(
  context: CanvasRenderingContext2D,
  { palette }: AxisPaintData,
  row: AxisRow,
  range: string,
): void {
  context.font = palette.label;
  context.fillStyle = palette.panel;
  context.fillRect(0, row.top, textWidth(context, palette, "label", range) + LABEL_GAP_PX, row.height - 1);
  context.fillStyle = palette.ink2;
  context.fillText(range, 0, row.top + row.height / 2);
}
