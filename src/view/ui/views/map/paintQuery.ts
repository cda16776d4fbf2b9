/** Draws the current search on the large map: the cross and its nearest items. */
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import { MARK_RADIUS_PX } from "../../../layout/search/arrangeMapLabels.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import { paintStateIcon } from "./itemStateIcons.ts";
import type { HighlightedItem } from "./queryOverlay.ts";

/** A canvas with the values that are needed for drawing on it. */
export interface MapPaintContext {
  readonly canvas: CanvasRenderingContext2D;
  readonly colours: Palette;
  readonly width: number;
  readonly height: number;
  /** Scale of all sizes: 1 on a typical desktop. */
  readonly uiScale: number;
  /** Scale of the points and the cross: 1 on a typical desktop, less on a small map. */
  readonly markScale: number;
}

/** Type size of an item's name in CSS pixels, before scaling. */
export const NAME_SIZE = 18;
const ICON_SIZE_PX = 10;

interface TextStyle {
  readonly size: number;
  readonly weight?: number;
  readonly colour?: string;
  /** True for a text on a background of its own, which needs no outline. */
  readonly omitsOutline?: boolean;
}

function applyTextStyle(
  { canvas, colours, uiScale }: MapPaintContext,
  { size, weight = 600, colour = colours.ink }: TextStyle,
): void {
  canvas.font = `${weight} ${Math.round(size * uiScale)}px ${colours.font}`;
  canvas.fillStyle = colour;
}

/** The width of a text in CSS pixels. */
export function measureTextWidth(context: MapPaintContext, text: string, type: TextStyle): number {
  applyTextStyle(context, type);
  return context.canvas.measureText(text).width;
}

/** Draws a text with a light outline, so that it is readable over points. Its baseline starts at `x`, `y`. */
export function paintText(context: MapPaintContext, text: string, { x, y }: Point, type: TextStyle): void {
  const { canvas, colours, uiScale } = context;
  applyTextStyle(context, type);
  canvas.lineWidth = 5 * uiScale;
  canvas.lineJoin = "round";
  canvas.strokeStyle = colours.surface;
  if (type.omitsOutline !== true) canvas.strokeText(text, x, y);
  canvas.fillText(text, x, y);
}

export function paintLine(canvas: CanvasRenderingContext2D, from: Point, to: Point): void {
  canvas.beginPath();
  canvas.moveTo(from.x, from.y);
  canvas.lineTo(to.x, to.y);
  canvas.stroke();
}

/** Paints the cross that marks the query. */
export function paintCross({ canvas, colours, markScale }: MapPaintContext, { x, y }: Point): void {
  const arm = MARK_RADIUS_PX.cross * markScale;
  canvas.setLineDash([]);
  canvas.lineCap = "butt";
  for (const [colour, width, extraWidth] of [
    [colours.surface, 9, 2],
    [colours.ink, 5, 0],
  ] as const) {
    canvas.strokeStyle = colour;
    canvas.lineWidth = width * markScale;
    paintLine(canvas, { x: x - arm - extraWidth, y }, { x: x + arm + extraWidth, y });
    paintLine(canvas, { x, y: y - arm - extraWidth }, { x, y: y + arm + extraWidth });
  }
}

/** Draws the dotted line from the text beside the search field to the cross. It passes behind the `names`. */
export function paintQueryConnector(context: MapPaintContext, from: Point, to: Point, names: readonly Box[]): void {
  const { canvas, colours, uiScale } = context;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy);
  if (length < 60 * uiScale) return;
  canvas.save();
  canvas.beginPath();
  canvas.rect(0, 0, context.width, context.height);
  for (const { x, y, width, height } of names) canvas.rect(x, y, width, height);
  canvas.clip("evenodd");
  canvas.strokeStyle = colours.ink;
  canvas.lineWidth = 2.5 * uiScale;
  canvas.lineCap = "round";
  canvas.setLineDash([0.1, 7 * uiScale]);
  canvas.beginPath();
  canvas.moveTo(from.x, from.y);
  const end = { x: to.x - (24 * uiScale * dx) / length, y: to.y - (24 * uiScale * dy) / length };
  canvas.bezierCurveTo(from.x + dx * 0.5, from.y, end.x - dx * 0.45, end.y - dy * 0.2, end.x, end.y);
  canvas.stroke();
  canvas.restore();
}

/** Paints an up-to-date item as a disc, and any other item as its state's icon. */
export function paintNeighbour(
  { canvas, colours, markScale }: MapPaintContext,
  itemState: ReplicaItemState,
  colour = colours.ink,
): void {
  if (itemState !== "held") {
    paintStateIcon(canvas, itemState, ICON_SIZE_PX * markScale, colours);
    return;
  }
  canvas.fillStyle = colour;
  canvas.beginPath();
  canvas.arc(0, 0, MARK_RADIUS_PX.dot * markScale, 0, 2 * Math.PI);
  canvas.fill();
}

/** Draws lines from the cross to its nearest items. `paintHighlight` draws one item at the point 0, 0. */
export function paintQueryNeighbours(
  context: MapPaintContext,
  crossPoint: Point,
  items: readonly (HighlightedItem & Point)[],
  paintHighlight: (item: HighlightedItem) => void,
): void {
  const { canvas, colours, markScale } = context;
  canvas.lineWidth = 2.5 * markScale;
  for (const { x, y, tone } of items) {
    // A solid line would look like a match that the search found.
    canvas.setLineDash(tone === "ink" ? [] : [7 * markScale, 6 * markScale]);
    canvas.strokeStyle = colours[tone];
    paintLine(canvas, crossPoint, { x, y });
  }
  canvas.setLineDash([]);
  for (const item of items) {
    canvas.translate(item.x, item.y);
    paintHighlight(item);
    canvas.translate(-item.x, -item.y);
  }
}
