/** Draws the current search on the large map: the cross, its nearest items, and their names. */
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import { calloutEnd, placeItemLabels } from "../../../layout/search/mapLabels.ts";
import { itemPixel, type MapTransform } from "../../../layout/search/mapLayout.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import { paintStateIcon } from "./itemStateIcons.ts";
import type { MapModel } from "./mapModel.ts";
import type { HighlightedItem, QueryOverlay } from "./queryOverlay.ts";

/** A canvas with the values that are needed for drawing on it. */
export interface MapPaintContext {
  readonly canvas: CanvasRenderingContext2D;
  readonly colours: Palette;
  readonly width: number;
  readonly height: number;
  /** Scale of all sizes: 1 on a typical desktop. */
  readonly unit: number;
  /** Scale of the points and the cross: 1 on a typical desktop, less on a small map. */
  readonly mark: number;
}

/** Type sizes in CSS pixels, before scaling: for the names of the nearest items, and for the notes below them. */
export const NAME_SIZE = 18;
export const NOTE_SIZE = 15;
const POINT = 8;
const SIGN = 10;
const ARM = 12;

interface TextStyle {
  readonly size: number;
  readonly weight?: number;
  readonly colour?: string;
}

function applyTextStyle(
  { canvas, colours, unit }: MapPaintContext,
  { size, weight = 600, colour = colours.ink }: TextStyle,
): void {
  canvas.font = `${weight} ${Math.round(size * unit)}px ${colours.font}`;
  canvas.fillStyle = colour;
}

/** The width of a text in CSS pixels. */
export function measureTextWidth(context: MapPaintContext, text: string, type: TextStyle): number {
  applyTextStyle(context, type);
  return context.canvas.measureText(text).width;
}

/** Draws a text with a light outline, so that it is readable over points. `at` is the left end of its baseline. */
export function paintText(context: MapPaintContext, text: string, { x, y }: Point, type: TextStyle): void {
  const { canvas, colours, unit } = context;
  applyTextStyle(context, type);
  canvas.lineWidth = 5 * unit;
  canvas.lineJoin = "round";
  canvas.strokeStyle = colours.surface;
  canvas.strokeText(text, x, y);
  canvas.fillText(text, x, y);
}

function line(canvas: CanvasRenderingContext2D, from: Point, to: Point): void {
  canvas.beginPath();
  canvas.moveTo(from.x, from.y);
  canvas.lineTo(to.x, to.y);
  canvas.stroke();
}

/** Paints the cross that marks the query. */
export function paintCross({ canvas, colours, mark }: MapPaintContext, { x, y }: Point): void {
  const arm = ARM * mark;
  canvas.setLineDash([]);
  canvas.lineCap = "butt";
  for (const [colour, width, more] of [
    [colours.surface, 9, 2],
    [colours.ink, 5, 0],
  ] as const) {
    canvas.strokeStyle = colour;
    canvas.lineWidth = width * mark;
    line(canvas, { x: x - arm - more, y }, { x: x + arm + more, y });
    line(canvas, { x, y: y - arm - more }, { x, y: y + arm + more });
  }
}

/** Draws the dotted line from the text beside the search field to the cross. It passes behind the `names`. */
export function paintQueryConnector(context: MapPaintContext, from: Point, to: Point, names: readonly Box[]): void {
  const { canvas, colours, unit } = context;
  const [across, down] = [to.x - from.x, to.y - from.y];
  const way = Math.hypot(across, down);
  if (way < 60 * unit) return;
  canvas.save();
  canvas.beginPath();
  canvas.rect(0, 0, context.width, context.height);
  for (const { x, y, width, height } of names) canvas.rect(x, y, width, height);
  canvas.clip("evenodd");
  canvas.strokeStyle = colours.ink;
  canvas.lineWidth = 2.5 * unit;
  canvas.lineCap = "round";
  canvas.setLineDash([0.1, 7 * unit]);
  canvas.beginPath();
  canvas.moveTo(from.x, from.y);
  const end = { x: to.x - (24 * unit * across) / way, y: to.y - (24 * unit * down) / way };
  canvas.bezierCurveTo(from.x + across * 0.5, from.y, end.x - across * 0.45, end.y - down * 0.2, end.x, end.y);
  canvas.stroke();
  canvas.restore();
}

/** The nearest items of the search, with a box for each name. */
export interface QueryLayout {
  readonly lit: readonly (HighlightedItem & { readonly at: Point; readonly box: Box })[];
  /** The items of `lit`, and those without a name. */
  readonly marked: readonly (HighlightedItem & { readonly at: Point })[];
  /** The current position of the cross, which may be moving. */
  readonly crossAt: Point;
}

/** Finds positions for the names of the nearest items. `taken` are boxes of texts over the map. */
export function layOutQuery(
  context: MapPaintContext,
  { places }: MapModel,
  fit: MapTransform,
  { lit }: Pick<QueryOverlay, "lit">,
  crossAt: Point,
  taken: readonly Box[],
): QueryLayout {
  const labelled = lit.filter(({ isUnlabelled }) => isUnlabelled !== true);
  const sized = labelled.map(({ position, name, note }) => ({
    ...itemPixel(places, position, fit),
    width: Math.max(
      measureTextWidth(context, name, { size: NAME_SIZE }),
      measureTextWidth(context, note, { size: NOTE_SIZE }),
    ),
    height: (note === "" ? 1.25 * NAME_SIZE : 1.25 * (NAME_SIZE + NOTE_SIZE)) * context.unit,
  }));
  const boxes = placeItemLabels(sized, crossAt, { ...context, taken }, context.mark);
  const all = labelled.flatMap((item, row) => {
    const [at, box] = [sized[row], boxes[row]];
    return at === undefined || box === undefined ? [] : [{ ...item, at: { x: at.x, y: at.y }, box }];
  });
  const marked = lit.map((item) => ({ ...item, at: itemPixel(places, item.position, fit) }));
  return { lit: all, marked, crossAt };
}

/** Paints an up-to-date item as a disc, and any other item as its state's icon. */
export function paintNeighbour(
  { canvas, colours, mark }: MapPaintContext,
  holding: ReplicaItemState,
  colour = colours.ink,
): void {
  if (holding !== "held") {
    paintStateIcon(canvas, holding, SIGN * mark, colours);
    return;
  }
  canvas.fillStyle = colour;
  canvas.beginPath();
  canvas.arc(0, 0, POINT * mark, 0, 2 * Math.PI);
  canvas.fill();
}

/** Draws lines from the cross to its nearest items, and their names. `paintLit` draws one item at the point 0, 0. */
export function paintQueryNeighbours(
  context: MapPaintContext,
  { lit, marked, crossAt }: QueryLayout,
  paintLit: (item: HighlightedItem) => void,
): void {
  const { canvas, colours, unit, mark } = context;
  canvas.lineWidth = 2.5 * mark;
  for (const { at, tone } of marked) {
    // A solid line would look like a match that the search found.
    canvas.setLineDash(tone === "ink" ? [] : [7 * mark, 6 * mark]);
    canvas.strokeStyle = colours[tone];
    line(canvas, crossAt, at);
  }
  canvas.setLineDash([]);
  for (const { at, box, tone } of lit) {
    canvas.strokeStyle = tone === "amberText" ? colours.amberText : colours.ink3;
    canvas.lineWidth = 1.3 * unit;
    line(canvas, at, calloutEnd(at, box, 1.25 * NAME_SIZE * unit));
  }
  for (const item of marked) {
    canvas.translate(item.at.x, item.at.y);
    paintLit(item);
    canvas.translate(-item.at.x, -item.at.y);
  }
  for (const { at, box, name, note, tone } of lit) {
    const colour = colours[tone];
    const isLeft = box.x + box.width / 2 < at.x;
    canvas.textAlign = isLeft ? "right" : "left";
    const x = isLeft ? box.x + box.width : box.x;
    paintText(context, name, { x, y: box.y + 0.95 * NAME_SIZE * unit }, { size: NAME_SIZE, colour });
    if (note !== "") {
      const y = box.y + (1.25 * NAME_SIZE + 0.9 * NOTE_SIZE) * unit;
      paintText(context, note, { x, y }, { size: NOTE_SIZE, weight: 500, colour });
    }
    canvas.textAlign = "left";
  }
}
