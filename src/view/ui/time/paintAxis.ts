/**
 * Draws the time axis on its canvas: leaders, lanes, and the scale. Everything that has a name for screen readers or
 * can have the focus is an HTML element instead.
 */
import { indicesBetween } from "../../layout/timeLanes.ts";
import type { AxisRow } from "../../layout/timeRows.ts";
import { timeTicks } from "../../layout/timeTicks.ts";
import type { MarkKind } from "../../store/viewStore.ts";
import type { AxisPicture } from "./axisPicture.ts";
import { paintBand, paintShards } from "./paintBand.ts";
import { briefLagLane } from "./paintBriefLag.ts";
import { keptLane, lagLane, queueLane } from "./paintLane.ts";
import { recallLane } from "./paintRecall.ts";
import { paintWriters } from "./paintWriters.ts";
import { paintAvailability, paintQuantiles, writesLane } from "./paintWrites.ts";
import type { PastLayer } from "./pastLayer.ts";
import type { StandingLane } from "./standingLane.ts";
import { textWidth } from "./textWidths.ts";

/** The lanes of `picture` whose past is drawn only once and then moved with the visible part. */
export function standingLanes(picture: AxisPicture): readonly StandingLane[] {
  const { lag, queue, kept, recall, writes } = picture.rows;
  const lanes = [
    lag && (picture.rows.scaleWidth === 0 ? briefLagLane(picture, lag) : lagLane(picture, lag)),
    queue && queueLane(picture, queue),
    kept && keptLane(picture, kept),
    recall && recallLane(picture, recall),
    writes && writesLane(picture, writes),
  ];
  return lanes.filter((lane) => lane !== undefined);
}

/** Draws the time axis. `past` still has the lanes of the previous picture, and reuses them if possible. */
export function paintAxis(context: CanvasRenderingContext2D, picture: AxisPicture, past: PastLayer): void {
  const { width, pixelRatio, rows } = picture;
  context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
  context.clearRect(0, 0, width + rows.scaleWidth, rows.height);
  context.textBaseline = "middle";
  context.textAlign = "left";
  context.save();
  context.beginPath();
  context.rect(0, 0, width, rows.height);
  context.clip();
  paintTurns(context, picture);
  if (picture.shards !== undefined) paintShards(context, picture, picture.shards);
  else if (picture.leaderless === undefined) paintBand(context, picture, rows.band);
  else paintWriters(context, picture, rows.band, picture.leaderless);
  context.restore();
  const lanes = standingLanes(picture);
  past.paint(context, picture, lanes);
  for (const lane of lanes) lane.paintFrame(context);
  if (rows.quantiles !== undefined) paintQuantiles(context, picture, rows.quantiles);
  if (rows.availability !== undefined) paintAvailability(context, picture, rows.availability);
  muteLater(context, picture);
  if (rows.ruler !== undefined) paintRuler(context, picture, rows.ruler);
}

/** Opacity of the part of the axis after the playhead. */
const LATER_SEEN = 0.4;

/** Makes the part of the axis between the playhead and the latest instant of the run pale. */
function muteLater(context: CanvasRenderingContext2D, { width, rows, ink, playheadX, now, xOf }: AxisPicture): void {
  const from = Math.max(0, playheadX);
  const until = Math.min(width, xOf(now));
  if (until - from < 1) return;
  context.globalAlpha = 1 - LATER_SEEN;
  context.fillStyle = ink.panel;
  const bottom = rows.ruler?.top ?? rows.height;
  context.fillRect(from, rows.band.top, until - from, bottom - rows.band.top);
  context.globalAlpha = 1;
}

/** Kinds of marks with a thin line through all lanes, because they change the values there. */
const TURNS: ReadonlySet<MarkKind> = new Set<MarkKind>(["crash", "restart", "partition", "heal"]);

function paintTurns(context: CanvasRenderingContext2D, { lanes, window, rows, ink, xOf }: AxisPicture): void {
  if (rows.ruler === undefined) return;
  context.fillStyle = ink.line;
  const { from, to } = indicesBetween(lanes.marks, window.start, window.start + window.span);
  for (const mark of lanes.marks.slice(from, to)) {
    if (!TURNS.has(mark.kind)) continue;
    const top = rows.band.top + rows.band.height;
    context.fillRect(Math.round(xOf(mark.at)), top, 1, rows.ruler.top - top);
  }
}

/** Half the width of the playhead's handle, in CSS pixels. */
const HANDLE = 9;

function paintRuler(context: CanvasRenderingContext2D, picture: AxisPicture, row: AxisRow): void {
  const { width, window, ink, xOf } = picture;
  const nowX = picture.playheadX;
  context.fillStyle = ink.lineStrong;
  context.fillRect(0, row.top - 1, width, 1);
  context.font = ink.label;
  for (const { at, label } of timeTicks(window, width)) {
    const x = xOf(at);
    if (x < -1 || x > width + 1) continue;
    context.fillStyle = ink.lineStrong;
    context.fillRect(Math.round(x), row.top, 1, label === undefined ? 3 : 5);
    if (label === undefined) continue;
    const half = textWidth(context, ink, "label", label) / 2;
    if ((at > 0 && x < half) || x + half > width) continue;
    // The handle of the playhead would hide this label. The clock shows that instant.
    if (Math.abs(x - nowX) < half + HANDLE) continue;
    context.fillStyle = ink.ink3;
    context.fillText(label, at === 0 ? x : x - half, row.top + row.height / 2 + 1);
  }
}
