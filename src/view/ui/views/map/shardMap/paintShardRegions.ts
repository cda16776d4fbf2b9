/** Paints the shard map's base layer: a coloured region per shard, or each item as its shard's letter. */
import { interpolateRgb } from "d3";
import { shardName } from "../../../../../model/protocol/shards/shards.ts";
import { distance, type Point } from "../../../../layout/geometry.ts";
import {
  computeVoronoiRegions,
  filterBorderPoints,
  type RegionPoint,
} from "../../../../layout/search/voronoiRegions.ts";
import type { BasePointLayer } from "../../../drawing/vectors/mapModel.ts";
import { shardColour } from "./shardColours.ts";

/** A smaller fragment of a region gets no label. Its items are drawn as letters instead. */
export const MIN_ITEMS_FOR_LABEL = 4;

/** Colour strength for the fill of queried and other shards, and for the outline and points of the latter. */
const TINT_STRENGTH = { asked: 0.32, other: 0.06, otherLines: 0.55 } as const;
const OUTLINE_WIDTH = { asked: 2.5, other: 1.25 } as const;
/** Width in CSS pixels of the line where two regions meet. */
const BORDER = { asked: 3, other: 1.25 } as const;
/** Size of a letter that stands for an item, and least distance between two letters, in CSS pixels. */
const LETTER_SIZE_PX = 13;
const LETTER_SPACING_PX = 12;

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
  const minSpacing = LETTER_SPACING_PX * colours.markScale;
  const lettersByCell = new Map<string, Point>();
  const unlettered: Point[] = [];
  context.font = `650 ${Math.round(LETTER_SIZE_PX * colours.markScale)}px ${colours.font}`;
  context.textAlign = "center";
  context.fillStyle = colour;
  for (const point of points) {
    const [column, row] = [Math.floor(point.x / minSpacing), Math.floor(point.y / minSpacing)];
    const nearbyLetters = [-1, 0, 1].flatMap((dx) =>
      [-1, 0, 1].flatMap((dy) => lettersByCell.get(`${column + dx} ${row + dy}`) ?? []),
    );
    if (nearbyLetters.some((otherPoint) => distance(otherPoint, point) < minSpacing)) unlettered.push(point);
    else {
      lettersByCell.set(`${column} ${row}`, point);
      context.fillText(shardName(point.region), point.x, point.y + LETTER_SIZE_PX * 0.36 * colours.markScale);
    }
  }
  context.textAlign = "left";
  fillDiscs(context, unlettered, radius, colour);
}

/** Hash sharding scatters every shard across the map, so each item is drawn as its shard's letter. */
export function paintHashedShards(layer: BasePointLayer, points: readonly RegionPoint[]): void {
  const { context, regionRadius } = layer;
  const { line: outlineColour, panel: groundColour, ink3: mutedColour } = layer.colours;
  fillDiscs(context, points, regionRadius, outlineColour);
  fillDiscs(context, points, regionRadius - OUTLINE_WIDTH.other, groundColour);
  paintLetters(layer, points, mutedColour);
}

/** Shards not in `probedShards` are pale with a thin outline. Without a search, all shards are drawn at full strength. */
export function paintShardRegions(
  layer: BasePointLayer,
  points: readonly RegionPoint[],
  probedShards?: readonly number[],
): void {
  const { context, colours, regionRadius, radius } = layer;
  const outer = filterBorderPoints(points, regionRadius);
  const outerPoints = new Set(outer);
  const { borders, drawCells } = computeVoronoiRegions(outer, regionRadius);
  const isProbed = (shard: number) => probedShards?.includes(shard) ?? true;
  const tint = (shard: number, strength: number) => interpolateRgb(colours.surface, shardColour(shard))(strength);
  const lineOf = (shard: number) => tint(shard, isProbed(shard) ? 1 : TINT_STRENGTH.otherLines);
  const shards = new Set(points.map(({ region }) => region));
  for (const shard of shards) {
    const shardPoints = points.filter(({ region }) => region === shard);
    const cells = new Path2D();
    drawCells(shard, cells);
    const innerPoints = shardPoints.filter((point) => !outerPoints.has(point));
    const borderPoints = shardPoints.filter((point) => outerPoints.has(point));
    const fill = (radius: number, colour: string) => {
      fillDiscs(context, innerPoints, radius, colour);
      context.save();
      context.clip(cells);
      fillDiscs(context, borderPoints, radius, colour);
      context.restore();
    };
    const tintKey = isProbed(shard) ? "asked" : "other";
    fill(regionRadius, lineOf(shard));
    fill(regionRadius - OUTLINE_WIDTH[tintKey], tint(shard, TINT_STRENGTH[tintKey]));
  }
  context.lineCap = "round";
  for (const isEmphasised of [false, true]) {
    for (const { a, b, between } of borders) {
      if (between.some(isProbed) !== isEmphasised) continue;
      context.strokeStyle = isEmphasised ? colours.ink2 : colours.lineStrong;
      // On a small map a thick border would hide the smallest pieces.
      context.lineWidth = Math.min(regionRadius / 8, BORDER[isEmphasised ? "asked" : "other"] * colours.markScale);
      context.beginPath();
      context.moveTo(a.x, a.y);
      context.lineTo(b.x, b.y);
      context.stroke();
    }
  }
  // On a phone, the area around a point is too small for a letter.
  const fitsLetters = regionRadius >= LETTER_SIZE_PX * colours.markScale;
  const pieces = fitsLetters ? computeVoronoiRegions(points, regionRadius).pieces : [];
  const strayIndices = new Set(pieces.filter(({ length }) => length < MIN_ITEMS_FOR_LABEL).flat());
  for (const shard of shards) {
    const discs = points.filter(({ region }, index) => region === shard && !strayIndices.has(index));
    fillDiscs(context, discs, radius, lineOf(shard));
    const strayPoints = points.filter(({ region }, index) => region === shard && strayIndices.has(index));
    paintLetters(layer, strayPoints, isProbed(shard) ? colours.ink : colours.ink3);
  }
}
