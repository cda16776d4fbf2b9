/** Paints the shard map's base layer: a coloured region per shard, or each item as its shard's letter. */
import { interpolateRgb } from "d3";
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import { distance, type Point } from "../../../../layout/geometry.ts";
import {
  computeVoronoiRegions,
  filterBorderPoints,
  type RegionPoint,
} from "../../../../layout/search/voronoiRegions.ts";
import type { BasePointLayer } from "../mapModel.ts";
import { shardColour } from "./shardColours.ts";

/** A smaller fragment of a region gets no label. Its items are drawn as letters instead. */
export const MIN_ITEMS_FOR_LABEL = 4;

/** Colour strength for the fill of queried and other shards, and for the outline and points of the latter. */
const TINT = { asked: 0.32, other: 0.06, otherLines: 0.55 } as const;
const OUTLINE_WIDTH = { asked: 2.5, other: 1.25 } as const;
/** Width in CSS pixels of the line where two regions meet. */
const BORDER = { asked: 3, other: 1.25 } as const;
/** Size of a letter that stands for an item, and least distance between two letters, in CSS pixels. */
const LETTER = 13;
const APART = 12;

function fillDiscs(context: CanvasRenderingContext2D, points: readonly Point[], radius: number, colour: string): void {
  context.fillStyle = colour;
  context.beginPath();
  for (const { x, y } of points) {
    // Such a small disc looks like a square, which is drawn five times as quickly.
    if (radius < 1.5) context.rect(x - radius, y - radius, 2 * radius, 2 * radius);
    else {
      context.moveTo(x + radius, y);
      context.arc(x, y, radius, 0, 2 * Math.PI);
    }
  }
  context.fill();
}

/** Draws a letter for each of `points`, or a disc if there is no space for the letter. */
function paintLetters(
  { context, colours, radius }: BasePointLayer,
  points: readonly RegionPoint[],
  colour: string,
): void {
  const apart = APART * colours.grow;
  const letters = new Map<string, Point>();
  const bare: Point[] = [];
  context.font = `650 ${Math.round(LETTER * colours.grow)}px ${colours.font}`;
  context.textAlign = "center";
  context.fillStyle = colour;
  for (const point of points) {
    const [column, row] = [Math.floor(point.x / apart), Math.floor(point.y / apart)];
    const near = [-1, 0, 1].flatMap((dx) =>
      [-1, 0, 1].flatMap((dy) => letters.get(`${column + dx} ${row + dy}`) ?? []),
    );
    if (near.some((other) => distance(other, point) < apart)) bare.push(point);
    else {
      letters.set(`${column} ${row}`, point);
      context.fillText(shardName(point.region), point.x, point.y + LETTER * 0.36 * colours.grow);
    }
  }
  context.textAlign = "left";
  fillDiscs(context, bare, radius, colour);
}

/** Hash sharding scatters every shard across the map, so each item is drawn as its shard's letter. */
export function paintHashedShards(layer: BasePointLayer, points: readonly RegionPoint[]): void {
  const { context, reach } = layer;
  const { line: shore, panel: ground, ink3: quiet } = layer.colours;
  fillDiscs(context, points, reach, shore);
  fillDiscs(context, points, reach - OUTLINE_WIDTH.other, ground);
  paintLetters(layer, points, quiet);
}

/** Shards not in `asked` are pale with a thin outline. Without a search, all shards are drawn at full strength. */
export function paintShardRegions(
  layer: BasePointLayer,
  points: readonly RegionPoint[],
  asked?: readonly number[],
): void {
  const { context, colours, reach, radius } = layer;
  const outer = filterBorderPoints(points, reach);
  const isOuter = new Set(outer);
  const { borders, drawCells } = computeVoronoiRegions(outer, reach);
  const isAsked = (shard: number) => asked?.includes(shard) ?? true;
  const tinted = (shard: number, share: number) => interpolateRgb(colours.surface, shardColour(shard))(share);
  const lineOf = (shard: number) => tinted(shard, isAsked(shard) ? 1 : TINT.otherLines);
  const shards = new Set(points.map(({ region }) => region));
  for (const shard of shards) {
    const own = points.filter(({ region }) => region === shard);
    const cells = new Path2D();
    drawCells(shard, cells);
    const inside = own.filter((point) => !isOuter.has(point));
    const atBorders = own.filter((point) => isOuter.has(point));
    const fill = (radius: number, colour: string) => {
      fillDiscs(context, inside, radius, colour);
      context.save();
      context.clip(cells);
      fillDiscs(context, atBorders, radius, colour);
      context.restore();
    };
    const look = isAsked(shard) ? "asked" : "other";
    fill(reach, lineOf(shard));
    fill(reach - OUTLINE_WIDTH[look], tinted(shard, TINT[look]));
  }
  context.lineCap = "round";
  for (const isStrong of [false, true]) {
    for (const { a, b, between } of borders) {
      if (between.some(isAsked) !== isStrong) continue;
      context.strokeStyle = isStrong ? colours.ink2 : colours.lineStrong;
      // On a small map a thick border would hide the smallest pieces.
      context.lineWidth = Math.min(reach / 8, BORDER[isStrong ? "asked" : "other"] * colours.grow);
      context.beginPath();
      context.moveTo(a.x, a.y);
      context.lineTo(b.x, b.y);
      context.stroke();
    }
  }
  // On a phone, the area around a point is too small for a letter.
  const hasRoom = reach >= LETTER * colours.grow;
  const pieces = hasRoom ? computeVoronoiRegions(points, reach).pieces : [];
  const strays = new Set(pieces.filter(({ length }) => length < MIN_ITEMS_FOR_LABEL).flat());
  for (const shard of shards) {
    const discs = points.filter(({ region }, at) => region === shard && !strays.has(at));
    fillDiscs(context, discs, radius, lineOf(shard));
    const alone = points.filter(({ region }, at) => region === shard && strays.has(at));
    paintLetters(layer, alone, isAsked(shard) ? colours.ink : colours.ink3);
  }
}
