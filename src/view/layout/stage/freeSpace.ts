/** Collision tests for placing a label among the elements already on the stage. */
import {
  type Box,
  type Circle,
  distanceToBox,
  encloses,
  gapBetween,
  inflateBox,
  type Segment,
  segmentIntersectsBox,
} from "../geometry.ts";
import type { StageSize } from "./stageSizes.ts";

/** A label must not cover `discs`, `boxes` or `partitionLines` (partition lines), and should avoid `links`. */
export interface Obstacles {
  readonly size: StageSize;
  readonly discs: readonly Circle[];
  readonly boxes: readonly Box[];
  readonly partitionLines: readonly Segment[];
  readonly links: readonly Segment[];
}

const LABEL_MARGIN = 2;
const PARTITION_MARGIN = 9;

export function addObstacles(obstacles: Obstacles, boxes: readonly (Box | undefined)[]): Obstacles {
  return { ...obstacles, boxes: [...obstacles.boxes, ...boxes.filter((box) => box !== undefined)] };
}

/** True when a label in this box is on the stage, and covers nothing but links. */
export function isBoxFree(box: Box, { size, discs, boxes, partitionLines }: Obstacles): boolean {
  const paddedBox = inflateBox(box, PARTITION_MARGIN);
  return (
    encloses({ x: 0, y: 0, width: size.width, height: size.height }, inflateBox(box, LABEL_MARGIN)) &&
    discs.every((disc) => distanceToBox(disc, box) >= disc.radius + LABEL_MARGIN) &&
    boxes.every((otherBox) => gapBetween(otherBox, box) >= LABEL_MARGIN) &&
    partitionLines.every((line) => !segmentIntersectsBox(line, paddedBox))
  );
}

export function countLinksUnder(box: Box, { links }: Obstacles): number {
  return links.filter((link) => segmentIntersectsBox(link, box)).length;
}

/** Returns the free box that covers the fewest links, if any. Earlier boxes win ties. */
export function findBestFreeBox<Candidate extends Box>(
  boxes: readonly Candidate[],
  obstacles: Obstacles,
): Candidate | undefined {
  let [bestBox, fewest]: [Candidate | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
  for (const box of boxes) {
    const coveredLinkCount = isBoxFree(box, obstacles) ? countLinksUnder(box, obstacles) : fewest;
    if (coveredLinkCount < fewest) [bestBox, fewest] = [box, coveredLinkCount];
    if (fewest === 0) break;
  }
  return bestBox;
}
