/** Draws the vectors of two embedding models apart on the map, because a vector of one is near no vector of the other. */
import type { Point } from "../geometry.ts";
import type { Extent } from "./mapLayout.ts";

/** The frames of the two spaces, in map units. */
export interface EmbeddingSpaces {
  readonly firstModel: Extent;
  readonly secondModel: Extent;
}

/** As shares of the items' extent: the margin inside a frame, and the gap between the frames. */
const FRAME_MARGIN_FRACTION = 0.07;
const FRAME_GAP_FRACTIONS = { beside: 0.06, below: 0.22 } as const;

/** The first space keeps the items' `extent`. The second is to its right or, if `isStacked`, below it. */
export function separateSpaces(extent: Extent, isStacked: boolean): EmbeddingSpaces {
  const [width, height] = [extent.right - extent.left || 1, extent.bottom - extent.top || 1];
  const shiftedExtent = (x: number, y: number): Extent => ({
    left: extent.left - FRAME_MARGIN_FRACTION * width + x,
    right: extent.right + FRAME_MARGIN_FRACTION * width + x,
    top: extent.top - FRAME_MARGIN_FRACTION * height + y,
    bottom: extent.bottom + FRAME_MARGIN_FRACTION * height + y,
  });
  const paddedScale = 1 + 2 * FRAME_MARGIN_FRACTION;
  const secondModel = isStacked
    ? shiftedExtent(0, (paddedScale + FRAME_GAP_FRACTIONS.below) * height)
    : shiftedExtent((paddedScale + FRAME_GAP_FRACTIONS.beside) * width, 0);
  return { firstModel: shiftedExtent(0, 0), secondModel };
}

export function extentOfSpaces({ firstModel, secondModel }: EmbeddingSpaces): Extent {
  return { left: firstModel.left, top: firstModel.top, right: secondModel.right, bottom: secondModel.bottom };
}

/** The corresponding point in the other space. It is turned by half a circle, so that no space looks like a copy. */
export function toOtherSpace({ firstModel, secondModel }: EmbeddingSpaces, { x, y }: Point): Point {
  return { x: firstModel.left + secondModel.right - x, y: firstModel.top + secondModel.bottom - y };
}
