/** Room for a label among everything that stands on the stage: names, distances, tags, plates and pins ask for it. */
import {
  type Box,
  type Circle,
  distanceToBox,
  encloses,
  gapBetween,
  inflated,
  type Segment,
  segmentMeetsBox,
} from "./geometry.ts";
import type { StageSize } from "./stageSizes.ts";

/** The things that a label must not cover, and the links, which it should not. */
export interface Occupied {
  readonly size: StageSize;
  readonly discs: readonly Circle[];
  readonly boxes: readonly Box[];
  readonly walls: readonly Segment[];
  readonly links: readonly Segment[];
}

/** Free space around a label, and to the middle line of a wall. */
const AIR = 2;
const WALL_SPACE = 9;

export function withBoxes(taken: Occupied, boxes: readonly (Box | undefined)[]): Occupied {
  return { ...taken, boxes: [...taken.boxes, ...boxes.filter((box) => box !== undefined)] };
}

/** True when a label in this box is on the stage, and covers nothing but links. */
export function isFree(box: Box, { size, discs, boxes, walls }: Occupied): boolean {
  const wide = inflated(box, WALL_SPACE);
  return (
    encloses({ x: 0, y: 0, width: size.width, height: size.height }, inflated(box, AIR)) &&
    discs.every((disc) => distanceToBox(disc, box) >= disc.radius + AIR) &&
    boxes.every((other) => gapBetween(other, box) >= AIR) &&
    walls.every((wall) => !segmentMeetsBox(wall, wide))
  );
}

export function linksUnder(box: Box, { links }: Occupied): number {
  return links.filter((link) => segmentMeetsBox(link, box)).length;
}

/** The free box that covers the fewest links, the first of several; undefined when none is free. */
export function bestFree<Place extends Box>(boxes: readonly Place[], taken: Occupied): Place | undefined {
  let [best, fewest]: [Place | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
  for (const box of boxes) {
    const covered = isFree(box, taken) ? linksUnder(box, taken) : fewest;
    if (covered < fewest) [best, fewest] = [box, covered];
    if (fewest === 0) break;
  }
  return best;
}
