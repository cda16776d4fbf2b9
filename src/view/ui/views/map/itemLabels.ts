/** Measures and paints the labels of the results, the marked item and the hovered item on the main map. */
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import { type ItemLabel, MARK_RADIUS_PX } from "../../../layout/search/arrangeMapLabels.ts";
import { calloutEnd } from "../../../layout/search/mapLabels.ts";
import { paintStateIcon } from "./itemStateIcons.ts";
import { type MapPaintContext, measureTextWidth, NAME_SIZE, paintLine, paintText } from "./paintQuery.ts";
import type { HighlightedItem } from "./queryOverlay.ts";

// These sizes are in CSS pixels, before scaling.
const NOTE_SIZE = 15;
const PADDING = 4;
const ICON_RADIUS = 11;

export type MapItemLabel = ItemLabel & HighlightedItem;
type PlacedItemLabel = MapItemLabel & { readonly box: Box };

export function measureItemLabel(context: MapPaintContext, item: HighlightedItem, point: Point): MapItemLabel {
  const { name, note } = item;
  const width = Math.max(
    measureTextWidth(context, name, { size: NAME_SIZE }),
    measureTextWidth(context, note, { size: NOTE_SIZE }),
  );
  const height = 1.25 * (note === "" ? NAME_SIZE : NAME_SIZE + NOTE_SIZE) * context.uiScale;
  return { ...item, ...point, width: width + 2 * PADDING * context.uiScale, height };
}

/** Draws the line from an item to its label. */
export function paintCallout({ canvas, colours, uiScale }: MapPaintContext, label: PlacedItemLabel): void {
  canvas.strokeStyle = label.tone === "amberText" ? colours.amberText : colours.ink3;
  canvas.lineWidth = 1.3 * uiScale;
  paintLine(canvas, label, calloutEnd(label, label.box, 1.25 * NAME_SIZE * uiScale));
}

/** Paints a ring around an item, and the icon of `state` if the item has no dot of its own. */
export function paintRing(context: MapPaintContext, { x, y }: Point, state: ReplicaItemState | undefined): void {
  const { canvas, colours, uiScale, markScale } = context;
  canvas.translate(x, y);
  if (state !== undefined) paintStateIcon(canvas, state, ICON_RADIUS * markScale, colours);
  canvas.strokeStyle = colours.ink;
  canvas.lineWidth = 2 * uiScale;
  canvas.beginPath();
  canvas.arc(0, 0, MARK_RADIUS_PX.ring * markScale, 0, 2 * Math.PI);
  canvas.stroke();
  canvas.translate(-x, -y);
}

export function paintItemLabel(context: MapPaintContext, label: PlacedItemLabel, isInverted: boolean): void {
  const { canvas, colours, uiScale } = context;
  const { box, name, note, tone } = label;
  const style = isInverted ? { colour: colours.surface, omitsOutline: true } : { colour: colours[tone] };
  if (isInverted) {
    canvas.fillStyle = colours[tone];
    canvas.fillRect(box.x, box.y, box.width, box.height);
  }
  const isLeft = box.x + box.width / 2 < label.x;
  const x = isLeft ? box.x + box.width - PADDING * uiScale : box.x + PADDING * uiScale;
  canvas.textAlign = isLeft ? "right" : "left";
  paintText(context, name, { x, y: box.y + 0.95 * NAME_SIZE * uiScale }, { ...style, size: NAME_SIZE });
  const y = box.y + (1.25 * NAME_SIZE + 0.9 * NOTE_SIZE) * uiScale;
  if (note !== "") paintText(context, note, { x, y }, { ...style, size: NOTE_SIZE, weight: 500 });
  canvas.textAlign = "left";
}
