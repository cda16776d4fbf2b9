/**
 * Paints an HNSW search on the map: its descent from the entry point through the layers, and a ring on each expanded
 * node.
 */
import type { SearchPath } from "../../../model/protocol/indexReports.ts";
import type { Point } from "../../layout/geometry.ts";
import { itemPixel, type MapTransform } from "../../layout/mapLayout.ts";
import type { MapModel } from "./mapModel.ts";
import { type MapPaintContext, paintText } from "./paintQuery.ts";

/** Sizes in CSS pixels: half the side of the square for the entry point, and the radius of a node's ring. */
const ENTRY = 5;
const NODE = 4;
/** Distance in CSS pixels below which the names of two layers would overlap. */
const MIN_LABEL_GAP_PX = 16;

interface Place {
  readonly layer: number;
  readonly at: Point;
}

function line(canvas: CanvasRenderingContext2D, places: readonly Place[]): void {
  canvas.beginPath();
  for (const { at } of places) canvas.lineTo(at.x, at.y);
  canvas.stroke();
}

function nameLayers(context: MapPaintContext, descent: readonly Place[]): void {
  const named: Point[] = [];
  for (const [position, { layer, at }] of descent.entries()) {
    if (descent[position - 1]?.layer === layer) continue;
    const { x, y } = at;
    if (named.some((other) => Math.abs(other.x - x) < 4 * MIN_LABEL_GAP_PX && Math.abs(other.y - y) < MIN_LABEL_GAP_PX))
      continue;
    named.push(at);
    paintText(context, `layer ${layer}`, { x: x + NODE + 4, y: y + NODE + 12 }, { size: 13, weight: 450 });
  }
}

export function paintSearchPath(
  context: MapPaintContext,
  model: MapModel,
  fit: MapTransform,
  { steps }: SearchPath,
): void {
  const { canvas, colours } = context;
  const places = steps.flatMap(({ layer, id }): Place[] => {
    const position = model.positions.get(id);
    return position === undefined ? [] : [{ layer, at: itemPixel(model.places, position, fit) }];
  });
  const lowest = places.findIndex(({ layer }) => layer === 0);
  const descent = places.slice(0, lowest + 1);
  canvas.setLineDash([]);
  canvas.lineJoin = "round";
  for (const [colour, width] of [
    [colours.surface, 5],
    [colours.ink, 2],
  ] as const) {
    canvas.strokeStyle = colour;
    canvas.lineWidth = width;
    line(canvas, descent);
  }
  canvas.lineWidth = 1.5;
  canvas.strokeStyle = colours.ink;
  canvas.fillStyle = colours.surface;
  for (const { at } of places.slice(1)) {
    canvas.beginPath();
    canvas.arc(at.x, at.y, NODE, 0, 2 * Math.PI);
    canvas.fill();
    canvas.stroke();
  }
  const [entry] = places;
  if (entry === undefined) return;
  canvas.fillStyle = colours.ink;
  canvas.fillRect(entry.at.x - ENTRY, entry.at.y - ENTRY, 2 * ENTRY, 2 * ENTRY);
  nameLayers(context, descent);
}
