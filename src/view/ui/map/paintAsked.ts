/** Draws the present search on the large map: the cross, its nearest items, and their names. */
import type { Holding } from "../../../model/protocol/holdings.ts";
import type { Box, Point } from "../../layout/geometry.ts";
import { type Fit, pixelOf } from "../../layout/mapLayout.ts";
import { lineEnd, namesBeside } from "../../layout/mapNames.ts";
import type { Palette } from "../draw/palette.ts";
import type { AskedOnMap, LitItem } from "./askedOnMap.ts";
import type { MapModel } from "./mapModel.ts";
import { paintSign } from "./signs.ts";

/** A canvas with the values that are needed for drawing on it. */
export interface Paper {
  readonly context: CanvasRenderingContext2D;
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

interface Type {
  readonly size: number;
  readonly weight?: number;
  readonly colour?: string;
}

function setType({ context, colours, unit }: Paper, { size, weight = 600, colour = colours.ink }: Type): void {
  context.font = `${weight} ${Math.round(size * unit)}px ${colours.font}`;
  context.fillStyle = colour;
}

/** The width of a text in CSS pixels. */
export function widthOf(paper: Paper, text: string, type: Type): number {
  setType(paper, type);
  return paper.context.measureText(text).width;
}

/** Draws a text with a light outline, so that it is readable over points. `at` is the left end of its baseline. */
export function paintText(paper: Paper, text: string, { x, y }: Point, type: Type): void {
  const { context, colours, unit } = paper;
  setType(paper, type);
  context.lineWidth = 5 * unit;
  context.lineJoin = "round";
  context.strokeStyle = colours.surface;
  context.strokeText(text, x, y);
  context.fillText(text, x, y);
}

function line(context: CanvasRenderingContext2D, from: Point, to: Point): void {
  context.beginPath();
  context.moveTo(from.x, from.y);
  context.lineTo(to.x, to.y);
  context.stroke();
}

/** Draws the cross that marks the question of a search. */
export function paintCross({ context, colours, mark }: Paper, { x, y }: Point): void {
  const arm = ARM * mark;
  context.setLineDash([]);
  context.lineCap = "butt";
  for (const [colour, width, more] of [
    [colours.surface, 9, 2],
    [colours.ink, 5, 0],
  ] as const) {
    context.strokeStyle = colour;
    context.lineWidth = width * mark;
    line(context, { x: x - arm - more, y }, { x: x + arm + more, y });
    line(context, { x, y: y - arm - more }, { x, y: y + arm + more });
  }
}

/** Draws the dotted line from the text beside the search field to the cross. It passes behind the `names`. */
export function paintWordsWay(paper: Paper, from: Point, to: Point, names: readonly Box[]): void {
  const { context, colours, unit } = paper;
  const [across, down] = [to.x - from.x, to.y - from.y];
  const way = Math.hypot(across, down);
  if (way < 60 * unit) return;
  context.save();
  context.beginPath();
  context.rect(0, 0, paper.width, paper.height);
  for (const { x, y, width, height } of names) context.rect(x, y, width, height);
  context.clip("evenodd");
  context.strokeStyle = colours.ink;
  context.lineWidth = 2.5 * unit;
  context.lineCap = "round";
  context.setLineDash([0.1, 7 * unit]);
  context.beginPath();
  context.moveTo(from.x, from.y);
  const end = { x: to.x - (24 * unit * across) / way, y: to.y - (24 * unit * down) / way };
  context.bezierCurveTo(from.x + across * 0.5, from.y, end.x - across * 0.45, end.y - down * 0.2, end.x, end.y);
  context.stroke();
  context.restore();
}

/** The nearest items of the search, with a box for each name. */
export interface LaidOut {
  readonly lit: readonly (LitItem & { readonly at: Point; readonly box: Box })[];
  /** The present position of the cross, which may be moving. */
  readonly crossAt: Point;
}

/** Finds positions for the names of the nearest items. `taken` are boxes of texts over the map. */
export function layOutAsked(
  paper: Paper,
  { places }: MapModel,
  fit: Fit,
  { lit }: Pick<AskedOnMap, "lit">,
  crossAt: Point,
  taken: readonly Box[],
): LaidOut {
  const sized = lit.map(({ position, name, note }) => ({
    ...pixelOf(places, position, fit),
    width: Math.max(widthOf(paper, name, { size: NAME_SIZE }), widthOf(paper, note, { size: NOTE_SIZE })),
    height: (note === "" ? 1.25 * NAME_SIZE : 1.25 * (NAME_SIZE + NOTE_SIZE)) * paper.unit,
  }));
  const boxes = namesBeside(sized, crossAt, { ...paper, taken }, paper.mark);
  const all = lit.flatMap((item, row) => {
    const [at, box] = [sized[row], boxes[row]];
    return at === undefined || box === undefined ? [] : [{ ...item, at: { x: at.x, y: at.y }, box }];
  });
  return { lit: all, crossAt };
}

/** Draws an item that a server has as a disc of this `colour`, and any other item as the sign of its fault. */
export function paintNeighbour({ context, colours, mark }: Paper, holding: Holding, colour = colours.ink): void {
  if (holding !== "held") {
    paintSign(context, holding, SIGN * mark, colours);
    return;
  }
  context.fillStyle = colour;
  context.beginPath();
  context.arc(0, 0, POINT * mark, 0, 2 * Math.PI);
  context.fill();
}

/** Draws lines from the cross to its nearest items, and their names. `paintLit` draws one item at the point 0, 0. */
export function paintAsked(paper: Paper, { lit, crossAt }: LaidOut, paintLit: (item: LitItem) => void): void {
  const { context, colours, unit, mark } = paper;
  context.setLineDash([]);
  context.strokeStyle = colours.ink;
  context.lineWidth = 2.5 * mark;
  for (const { at } of lit) line(context, crossAt, at);
  for (const { at, box, tone } of lit) {
    context.strokeStyle = tone === "amberText" ? colours.amberText : colours.ink3;
    context.lineWidth = 1.3 * unit;
    line(context, at, lineEnd(at, box, 1.25 * NAME_SIZE * unit));
  }
  for (const item of lit) {
    context.translate(item.at.x, item.at.y);
    paintLit(item);
    context.translate(-item.at.x, -item.at.y);
  }
  for (const { at, box, name, note, tone } of lit) {
    const colour = colours[tone];
    const isLeft = box.x + box.width / 2 < at.x;
    context.textAlign = isLeft ? "right" : "left";
    const x = isLeft ? box.x + box.width : box.x;
    paintText(paper, name, { x, y: box.y + 0.95 * NAME_SIZE * unit }, { size: NAME_SIZE, colour });
    if (note !== "") {
      const y = box.y + (1.25 * NAME_SIZE + 0.9 * NOTE_SIZE) * unit;
      paintText(paper, note, { x, y }, { size: NOTE_SIZE, weight: 500, colour });
    }
    context.textAlign = "left";
  }
}
