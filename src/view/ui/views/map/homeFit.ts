/** Fits the whole map into its window, around the texts that lie over it. */
import type { Box } from "../../../layout/geometry.ts";
import { fitExtent, type MapTransform } from "../../../layout/search/mapLayout.ts";
import { chooseMapOrientation, NO_ROTATION } from "../../../layout/search/mapOrientation.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { NAME_SIZE } from "./paintQuery.ts";

const COLOUR_MARGIN_PX = 34;
const FRAME_MARGIN_PX = 10;
/** Smallest height of the map above a lesson on a phone, as a share of its width. */
const MIN_HEIGHT_RATIO = 0.9;

/** All lengths are in CSS pixels. */
interface MapWindow {
  readonly width: number;
  readonly height: number;
  readonly occupiedBoxes: readonly Box[];
  /** The radius of the shading around a point. */
  readonly regionRadius: number;
  /** The scale of text. */
  readonly textScale: number;
  readonly isInLesson: boolean;
}

/** Leaves room above the spaces for their titles, and for a lesson's query. */
function fitSpaces(model: MapModel, { width, height, occupiedBoxes, textScale }: MapWindow): MapTransform {
  model.stackSpaces(height > 1.2 * width);
  const top = 1.1 * NAME_SIZE * textScale + Math.max(0, ...occupiedBoxes.map((box) => box.y + box.height));
  const fit = fitExtent(model.extent, width, height - top, FRAME_MARGIN_PX, true);
  return { ...fit, shiftY: fit.shiftY + top };
}

/** May turn or rearrange the model to suit the window. */
export function fitMapToWindow(model: MapModel, mapWindow: MapWindow): MapTransform {
  const { width, height, occupiedBoxes, regionRadius, isInLesson } = mapWindow;
  if (model.isColourMap || width === 0)
    return fitExtent(model.extent, width, height, COLOUR_MARGIN_PX, model.isColourMap);
  if (model.spaces !== undefined) return fitSpaces(model, mapWindow);
  const { coordinates, count } = model.frame;
  const window = { width, height, margin: regionRadius + 8, occupiedBoxes, regionRadius };
  const currentRotation = model.rotation === NO_ROTATION ? undefined : model.rotation;
  // Keep the rotation fixed in a lesson, where on a phone the map's height varies with the text below it.
  const lowWindow = { ...window, height: Math.min(height, MIN_HEIGHT_RATIO * width) };
  const preferredRotation = isInLesson
    ? (currentRotation ?? chooseMapOrientation(coordinates, count, lowWindow).rotation)
    : currentRotation;
  const { rotation, transform } = chooseMapOrientation(coordinates, count, window, preferredRotation, isInLesson);
  model.rotateTo(rotation);
  return transform;
}
