/** Finds the items in the visible part of the map, for its list. */
import { itemPositionPx, type MapTransform } from "../../../layout/search/mapLayout.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";

/** Returns the indices of the items within a viewport of the given size. */
export function listVisibleItems(
  model: MapModel,
  transform: MapTransform,
  itemStates: Uint8Array,
  width: number,
  height: number,
): readonly number[] {
  const visibleItems: number[] = [];
  for (let position = 0; position < model.size; position += 1) {
    if ((itemStates[position] ?? 0) === 0) continue;
    const { x, y } = itemPositionPx(model.coordinates, position, transform);
    if (x >= 0 && y >= 0 && x <= width && y <= height) visibleItems.push(position);
  }
  return visibleItems;
}
