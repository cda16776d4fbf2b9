/**
 * Draws the space-time diagram on a canvas. All lines with the same appearance are drawn as one path, because drawing
 * five thousand single lines would be too slow.
 */

import { canvasPath } from "../../drawing/figures/canvasSurface.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import type { DiagramShape, DisplayList, StrokeBatch } from "./displayList.ts";
import type { DiagramLabel } from "./labelOverlap.ts";

function paintStroke(context: CanvasRenderingContext2D, { colour, width, dash, opacity, segments }: StrokeBatch): void {
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.setLineDash([...dash]);
  context.globalAlpha = opacity;
  context.beginPath();
  for (let at = 0; at + 3 < segments.length; at += 4) {
    context.moveTo(segments[at] ?? 0, segments[at + 1] ?? 0);
    context.lineTo(segments[at + 2] ?? 0, segments[at + 3] ?? 0);
  }
  context.stroke();
}

function paintFigure(context: CanvasRenderingContext2D, { d, at, angle, scale, fill, stroke }: DiagramShape): void {
  context.save();
  context.translate(at.x, at.y);
  context.rotate((angle * Math.PI) / 180);
  context.scale(scale, scale);
  const path = canvasPath(d);
  if (fill !== undefined) {
    context.fillStyle = fill;
    context.fill(path);
  }
  if (stroke !== undefined) {
    context.strokeStyle = stroke;
    context.lineWidth = 2.2;
    context.stroke(path);
  }
  context.restore();
}

function paintLabel(context: CanvasRenderingContext2D, label: DiagramLabel, palette: Palette): void {
  const { text, at, anchor, colour, isStrong } = label;
  context.font = `${isStrong ? 650 : 450} 13px ${palette.font}`;
  context.textAlign = anchor === "middle" ? "center" : anchor;
  // A light outline makes texts readable over lines.
  context.lineWidth = 4;
  context.strokeStyle = palette.surface;
  context.strokeText(text, at.x, at.y);
  context.fillStyle = colour;
  context.fillText(text, at.x, at.y);
}

/** Draws the space-time diagram with its upper left corner at the origin of the context. */
export function paintDisplayList(context: CanvasRenderingContext2D, drawing: DisplayList, palette: Palette): void {
  context.lineCap = "round";
  context.lineJoin = "round";
  for (const stroke of drawing.strokes) paintStroke(context, stroke);
  context.globalAlpha = 1;
  context.setLineDash([]);
  for (const figure of drawing.figures) paintFigure(context, figure);
  for (const label of drawing.labels) paintLabel(context, label, palette);
}
