/** Highlights and labels the item that is hovered on the map or in the list, or that a lesson points to. */
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import { paintStateIcon } from "./itemStateIcons.ts";
import { type MapPaintContext, measureTextWidth, NAME_SIZE, NOTE_SIZE, paintText } from "./paintQuery.ts";

/** Half the size of the sign, and the radius of the ring around it, in CSS pixels. */
const SIGN = 11;
const RING = 15;

export interface HoveredItemLayout {
  readonly at: Point;
  readonly name: string;
  readonly note: string;
  /** The box of both texts. */
  readonly box: Box;
}

/** Places the item's label beside it if it fits, and otherwise above it. */
export function layOutHoveredItem(context: MapPaintContext, at: Point, name: string, note: string): HoveredItemLayout {
  const { width, unit } = context;
  const wide = Math.max(
    measureTextWidth(context, name, { size: NAME_SIZE }),
    measureTextWidth(context, note, { size: NOTE_SIZE }),
  );
  const beside = [at.x + 22 * unit, at.x - 22 * unit - wide].find((left) => left >= 4 && left + wide <= width - 4);
  const x = beside ?? Math.max(4, Math.min(at.x - wide / 2, width - 4 - wide));
  const height = (note === "" ? 24 : 44) * unit;
  const y = beside === undefined ? at.y - 22 * unit - height : at.y - 12 * unit;
  return { at, name, note, box: { x, y, width: wide, height } };
}

/** Paints the item's icon, a ring around it and its label. */
export function paintHoveredItem(
  context: MapPaintContext,
  { at, name, note, box }: HoveredItemLayout,
  holding: ReplicaItemState,
): void {
  const { canvas, colours, unit, mark } = context;
  canvas.translate(at.x, at.y);
  paintStateIcon(canvas, holding, SIGN * mark, colours);
  canvas.translate(-at.x, -at.y);
  canvas.strokeStyle = colours.ink;
  canvas.lineWidth = 2 * unit;
  canvas.beginPath();
  canvas.arc(at.x, at.y, RING * mark, 0, 2 * Math.PI);
  canvas.stroke();
  paintText(context, name, { x: box.x, y: box.y + 18 * unit }, { size: NAME_SIZE });
  if (note !== "") paintText(context, note, { x: box.x, y: box.y + 38 * unit }, { size: NOTE_SIZE, weight: 500 });
}
