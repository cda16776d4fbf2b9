/** Positions a tag on a line, such as a partition's. The tag shrinks to fit, or is omitted. */

import { type Box, boxCentredAt, type Point } from "../geometry.ts";
import { isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import type { StageSize } from "../stage/stageSizes.ts";

/** Returns the first free box around one of `points`, with the first of `sizes` that fits anywhere. */
export function placeTag(points: readonly Point[], obstacles: Obstacles, sizes: readonly StageSize[]): Box | undefined {
  return sizes
    .flatMap((size) => points.map((point) => boxCentredAt(point, size)))
    .find((box) => isBoxFree(box, obstacles));
}
