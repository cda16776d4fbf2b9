/** Positions a tag on a line, such as a partition's. The tag shrinks to fit, or is omitted. */

import { type Box, boxCentredAt, type Point, pointsAlong } from "../geometry.ts";
import { isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageSize } from "../stage/stageSizes.ts";

const STEP_PX = 8;

/** Returns the first free box on `lines`, from their starts, with the first of `sizes` that fits anywhere. */
export function placeTag(
  lines: readonly (readonly Point[])[],
  obstacles: Obstacles,
  sizes: readonly StageSize[],
): Box | undefined {
  const points = lines.flatMap((line) => pointsAlong(line, STEP_PX));
  return sizes
    .flatMap((size) => points.map((point) => boxCentredAt(point, size)))
    .find((box) => isBoxFree(box, obstacles));
}
