/**
 * Draws the band of a cluster without a leader: a mark for every write at the instant of its end, in the colour of the
 * replica that accepted it.
 */
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import { indicesBetween } from "../../layout/timeLanes.ts";
import type { AxisRow } from "../../layout/timeRows.ts";
import { writerHue } from "../draw/writerHues.ts";
import type { AxisPicture } from "./axisPicture.ts";

/** Largest width of a mark, and the width from which on a mark has an outline, in CSS pixels. */
const WIDEST = 8;
const OUTLINED = 4;
/** Width of a mark as a share of the average distance between two writes. */
const SHARE = 0.45;

type MarkContext = Pick<
  CanvasRenderingContext2D,
  "fillStyle" | "strokeStyle" | "lineWidth" | "fillRect" | "strokeRect"
>;

/** Draws a mark for each visible write. A hollow mark is a write for which the replica that accepted it is unknown. */
export function paintWriters(
  context: MarkContext,
  { lanes, window, width, ink, xOf }: AxisPicture,
  row: AxisRow,
  cluster: ClusterConfig,
): void {
  const { from, to } = indicesBetween(lanes.writes, window.start, window.start + window.span);
  const markWidth = Math.max(1, Math.min(WIDEST, Math.round((SHARE * width) / Math.max(1, to - from))));
  const [top, height] = [row.top + 1, row.height - 3];
  let painted = Number.NEGATIVE_INFINITY;
  context.lineWidth = 1;
  for (const { at, writer } of lanes.writes.slice(from, to)) {
    const left = Math.round(xOf(at) - markWidth / 2);
    // Only the first of several writes on the same pixel is drawn.
    if (left === painted) continue;
    painted = left;
    const hue = writer === undefined ? undefined : writerHue(writer, cluster);
    const edge = hue === undefined ? ink.lineStrong : (ink.edge[hue] ?? ink.ink);
    if (markWidth < OUTLINED) {
      context.fillStyle = edge;
      context.fillRect(left, top, markWidth, height);
      continue;
    }
    if (hue !== undefined) {
      context.fillStyle = ink.hue[hue] ?? ink.ink;
      context.fillRect(left, top, markWidth, height);
    }
    context.strokeStyle = edge;
    context.strokeRect(left + 0.5, top + 0.5, markWidth - 1, height - 1);
  }
}
