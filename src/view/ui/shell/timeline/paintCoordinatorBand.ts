/**
 * Replaces the leader band in a leaderless cluster: a mark where each write finished, named after its coordinator if
 * there is room. Protocol marks, which have a legend, add the coordinator's colour.
 */
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { indicesBetween } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { displayName } from "../../../names/shownNames.ts";
import { coordinatorHue } from "../../drawing/figures/coordinatorHues.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { type TextContext, textWidth } from "./textWidths.ts";

/** Widths are in CSS pixels. */
const MAX_MARK_WIDTH = 8;
const MIN_OUTLINED_WIDTH = 4;
/** Width of a mark as a share of the average distance between two writes. */
const MARK_WIDTH_RATIO = 0.45;

type MarkContext = Pick<
  CanvasRenderingContext2D,
  "fillStyle" | "strokeStyle" | "lineWidth" | "fillRect" | "strokeRect" | "fillText"
> &
  TextContext;

/** A mark without a colour is hollow. */
export function paintCoordinatorBand(
  context: MarkContext,
  { lanes, window, width, palette, xOf, showsProtocolMarks }: AxisPaintData,
  row: AxisRow,
  cluster: ClusterConfig,
): void {
  const { from, to } = indicesBetween(lanes.writes, window.start, window.start + window.span);
  const markWidth = Math.max(
    1,
    Math.min(MAX_MARK_WIDTH, Math.round((MARK_WIDTH_RATIO * width) / Math.max(1, to - from))),
  );
  const [top, height] = [row.top + 1, row.height - 3];
  let lastX = Number.NEGATIVE_INFINITY;
  context.lineWidth = 1;
  context.font = palette.label;
  const writes = lanes.writes.slice(from, to);
  for (const [index, { at, writer }] of writes.entries()) {
    const left = Math.round(xOf(at) - markWidth / 2);
    // Only the first of several writes on the same pixel is drawn.
    if (left === lastX) continue;
    lastX = left;
    const label = writer === undefined ? "" : ` via ${displayName(writer)} `;
    const room = Math.min(width, xOf(writes[index + 1]?.at ?? Number.POSITIVE_INFINITY)) - left - 1.5 * markWidth;
    context.fillStyle = palette.ink3;
    if (textWidth(context, palette, "label", label) <= room)
      context.fillText(label, left + markWidth, top + height / 2);
    const hue = writer === undefined || !showsProtocolMarks ? undefined : coordinatorHue(writer, cluster);
    const edge = hue === undefined ? palette.lineStrong : (palette.edge[hue] ?? palette.ink);
    if (markWidth < MIN_OUTLINED_WIDTH) {
      context.fillStyle = edge;
      context.fillRect(left, top, markWidth, height);
      continue;
    }
    if (hue !== undefined) {
      context.fillStyle = palette.hue[hue] ?? palette.ink;
      context.fillRect(left, top, markWidth, height);
    }
    context.strokeStyle = edge;
    context.strokeRect(left + 0.5, top + 0.5, markWidth - 1, height - 1);
  }
}
