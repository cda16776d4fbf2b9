/** Tests whether a label on a line would cover anything. */

import { type Box, encloses, gapBetween, inflateBox } from "../geometry.ts";
import type { StageSize } from "./stageSizes.ts";

export interface Obstacles {
  readonly size: StageSize;
  readonly boxes: readonly Box[];
}

const LABEL_MARGIN = 2;

export function addObstacles({ size, boxes }: Obstacles, added: readonly (Box | undefined)[]): Obstacles {
  return { size, boxes: [...boxes, ...added.filter((box) => box !== undefined)] };
}

/** True when a label in this box is on the stage, and covers nothing but lines. */
export function isBoxFree(box: Box, { size, boxes }: Obstacles): boolean {
  return (
    encloses({ x: 0, y: 0, width: size.width, height: size.height }, inflateBox(box, LABEL_MARGIN)) &&
    boxes.every((otherBox) => gapBetween(otherBox, box) >= LABEL_MARGIN)
  );
}
