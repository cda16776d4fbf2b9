/** Fits the whole map into its window, around the texts that lie over it. */
import type { Box } from "../../../layout/geometry.ts";
import { fitExtent, type MapTransform } from "../../../layout/search/mapLayout.ts";
import { chooseMapOrientation, NO_ROTATION } from "../../../layout/search/mapOrientation.ts";
import type { MapModel } from "./mapModel.ts";
import { NAME_SIZE } from "./paintQuery.ts";

const COLOUR_MARGIN_PX = 34;
const FRAME_MARGIN_PX = 10;
/** Smallest height of the map above a lesson on a phone, as a share of its width. */
const MIN_HEIGHT_RATIO = 0.9;

/** All lengths are in CSS pixels. */
interface MapWindow {
  readonly width: number;
  readonly height: number;
  readonly taken: readonly Box[];
  /** The radius of the shading around a point. */
  readonly reach: number;
  /** The scale of text. */
  readonly unit: number;
  readonly isTold: boolean;
}

/** Leaves room above the spaces for their titles, and for a lesson's query. */
function fitSpaces(model: MapModel, { width, height, taken, unit }: MapWindow): MapTransform {
  model.stackSpaces(height > 1.2 * width);
  const top = 1.1 * NAME_SIZE * unit + Math.max(0, ...taken.map((box) => box.y + box.height));
  const fit = fitExtent(model.extent, width, height - top, FRAME_MARGIN_PX, true);
  return { ...fit, shiftY: fit.shiftY + top };
}

/** May turn or rearrange the model to suit the window. */
export function fitMapToWindow(model: MapModel, mapWindow: MapWindow): MapTransform {
  const { width, height, taken, reach, isTold } = mapWindow;
  if (model.isOfColours || width === 0)
    return fitExtent(model.extent, width, height, COLOUR_MARGIN_PX, model.isOfColours);
  if (model.spaces !== undefined) return fitSpaces(model, mapWindow);
  const { places, count } = model.frame;
  const window = { width, height, margin: reach + 8, taken, reach };
  const currentRotation = model.turn === NO_ROTATION ? undefined : model.turn;
  // Keep the rotation fixed in a lesson, where on a phone the map's height varies with the text below it.
  const lowWindow = { ...window, height: Math.min(height, MIN_HEIGHT_RATIO * width) };
  const preferredRotation = isTold
    ? (currentRotation ?? chooseMapOrientation(places, count, lowWindow).turn)
    : currentRotation;
  const { turn, fit } = chooseMapOrientation(places, count, window, preferredRotation, isTold);
  model.turnTo(turn);
  return fit;
}
