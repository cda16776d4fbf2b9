/**
 * Draws the timeline on its canvas: leaders, lanes, and the scale. Everything that has a name for screen readers or can
 * have the focus is an HTML element instead.
 */

import { indicesBetween } from "../../../layout/timeline/laneScales.ts";
import type { AxisRow } from "../../../layout/timeline/timelineRows.ts";
import { timeTicks } from "../../../layout/timeline/timeTicks.ts";
import type { MarkKind } from "../../../store/runState.ts";
import { hintsLane, lagLane, queueLane } from "./areaLanes.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { type CachedLane, withRowClip } from "./cachedLane.ts";
import type { LaneCache } from "./laneCache.ts";
import { paintCoordinatorBand } from "./paintCoordinatorBand.ts";
import { paintLeaderBand, paintShardLeaders } from "./paintLeaderBand.ts";
import { paintOutageRow } from "./paintOutages.ts";
import { recallLane } from "./recallLane.ts";
import { textWidth } from "./textWidths.ts";
import { paintAvailability, paintQuantiles, writesLane } from "./writeLanes.ts";

/** The lanes whose history is painted once and then scrolled. */
export function buildCachedLanes(data: AxisPaintData): readonly CachedLane[] {
  const { lag, queue, kept, recall, writes } = data.rows;
  const lanes = [
    lag && lagLane(data, lag),
    queue && queueLane(data, queue),
    kept && hintsLane(data, kept),
    recall && recallLane(data, recall),
    writes && writesLane(data, writes),
  ];
  return lanes.filter((lane) => lane !== undefined);
}

/** Draws the timeline. `cache` still has the lanes of the previous picture, and reuses them if possible. */
export function paintAxis(context: CanvasRenderingContext2D, data: AxisPaintData, cache: LaneCache): void {
  const { width, pixelRatio, rows } = data;
  context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
  context.clearRect(0, 0, width + rows.valueWidth, rows.height);
  context.textBaseline = "middle";
  context.textAlign = "left";
  context.save();
  context.beginPath();
  context.rect(0, 0, width, rows.height);
  context.clip();
  paintGuideLines(context, data);
  if (data.shards !== undefined) paintShardLeaders(context, data, data.shards);
  else if (data.leaderlessConfig === undefined) paintLeaderBand(context, data, rows.band);
  else paintCoordinatorBand(context, data, rows.band, data.leaderlessConfig);
  context.restore();
  const lanes = buildCachedLanes(data);
  cache.paint(context, data, lanes);
  for (const lane of lanes) lane.paintFrame(context);
  withRowClip(context, data, rows.outages, () => paintOutageRow(context, data));
  if (rows.quantiles !== undefined) paintQuantiles(context, data, rows.quantiles);
  if (rows.availability !== undefined) paintAvailability(context, data, rows.availability);
  dimFuture(context, data);
  if (rows.ruler !== undefined) paintRuler(context, data, rows.ruler);
}

/** Opacity of the part of the axis after the playhead. */
const FUTURE_OPACITY = 0.4;

/** Dims the axis between the playhead and the end of the run. */
function dimFuture(
  context: CanvasRenderingContext2D,
  { width, rows, palette, playheadX, now, xOf }: AxisPaintData,
): void {
  const from = Math.max(0, playheadX);
  const endX = Math.min(width, xOf(now));
  if (endX - from < 1) return;
  context.globalAlpha = 1 - FUTURE_OPACITY;
  context.fillStyle = palette.panel;
  const bottom = rows.ruler?.top ?? rows.height;
  context.fillRect(from, rows.band.top, endX - from, bottom - rows.band.top);
  context.globalAlpha = 1;
}

/** Kinds of marks with a thin line through all lanes, because they change the values there. */
const GUIDE_LINE_KINDS: ReadonlySet<MarkKind> = new Set<MarkKind>(["crash", "restart", "partition", "heal"]);

function paintGuideLines(
  context: CanvasRenderingContext2D,
  { lanes, window, rows, palette, xOf }: AxisPaintData,
): void {
  if (rows.ruler === undefined) return;
  context.fillStyle = palette.line;
  const { from, to } = indicesBetween(lanes.marks, window.start, window.start + window.span);
  for (const mark of lanes.marks.slice(from, to)) {
    if (!GUIDE_LINE_KINDS.has(mark.kind)) continue;
    const top = rows.outages.top + rows.outages.height;
    context.fillRect(Math.round(xOf(mark.at)), top, 1, rows.ruler.top - top);
  }
}

/** Half the width of the playhead's handle, in CSS pixels. */
const HANDLE = 9;

function paintRuler(context: CanvasRenderingContext2D, data: AxisPaintData, row: AxisRow): void {
  const { width, window, palette, xOf } = data;
  const nowX = data.playheadX;
  context.fillStyle = palette.lineStrong;
  context.fillRect(0, row.top - 1, width, 1);
  context.font = palette.label;
  for (const { at, label } of timeTicks(window, width)) {
    const x = xOf(at);
    if (label === undefined || x < -1 || x > width + 1) continue;
    const halfWidth = textWidth(context, palette, "label", label) / 2;
    if ((at > 0 && x < halfWidth) || x + halfWidth > width) continue;
    // The playhead's handle would cover this label, and the clock shows that time anyway.
    if (Math.abs(x - nowX) < halfWidth + HANDLE) continue;
    context.fillStyle = palette.ink3;
    context.fillText(label, at === 0 ? x : x - halfWidth, row.top + row.height / 2 + 1);
  }
}
