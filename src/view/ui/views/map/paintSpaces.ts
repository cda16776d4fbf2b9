/** Frames and names the two embedding spaces, while items of both models exist. */

import { plural } from "../../../../base/formatText.ts";
import type { Box } from "../../../layout/geometry.ts";
import type { Extent, MapTransform } from "../../../layout/search/mapLayout.ts";
import { type MapModel, REEMBEDDED_COLOUR } from "../../drawing/vectors/mapModel.ts";
import { type MapPaintContext, measureTextWidth, NAME_SIZE, paintText } from "./paintQuery.ts";

export function describeSpaces({ itemsByModel: [oldCount, reembeddedCount] }: MapModel): readonly [string, string] {
  return [`Old model: ${plural(oldCount, "item")}`, `New model: ${plural(reembeddedCount, "item")}`];
}

/** Returns the boxes of the titles. */
export function paintSpaces(context: MapPaintContext, model: MapModel, fit: MapTransform): readonly Box[] {
  const { canvas, colours, uiScale } = context;
  const { spaces } = model;
  if (spaces === undefined) return [];
  const [oldTitle, newTitle] = describeSpaces(model);
  const style = { size: NAME_SIZE };
  const height = 1.3 * NAME_SIZE * uiScale;
  const paintFrame = ({ left, top, right, bottom }: Extent, title: string, colour: string): Box => {
    const [x, y] = [left * fit.scaleX + fit.shiftX, top * fit.scaleY + fit.shiftY];
    canvas.setLineDash([]);
    canvas.lineWidth = 1.5;
    canvas.strokeStyle = colour;
    canvas.strokeRect(x, y, (right - left) * fit.scaleX, (bottom - top) * fit.scaleY);
    paintText(context, title, { x, y: y - 0.3 * height }, style);
    return { x, y: y - height, width: measureTextWidth(context, title, style), height };
  };
  return [
    paintFrame(spaces.firstModel, oldTitle, colours.lineStrong),
    paintFrame(spaces.secondModel, newTitle, REEMBEDDED_COLOUR),
  ];
}
