/** Positions a tag on a line, such as a partition boundary. The tag shrinks to fit, or is omitted. */
import { findBestFreeBox, type Obstacles } from "./freeSpace.ts";
import { type Box, boxCentredAt, clampBetween, type Point, pointsAlong, segmentsOf } from "./geometry.ts";
import type { StageSize } from "./stageSizes.ts";

/** Fits the word "partition" and an age. */
export const PARTITION_LABEL_WIDTH = 124;
const PARTITION_LABEL_SIZES: readonly StageSize[] = [
  { width: PARTITION_LABEL_WIDTH, height: 22 },
  { width: 64, height: 22 },
];

/** Distance between the places that are tried along a line, and from the line to the places beside it. */
const STEP = 16;
const Y_OFFSET = 26;
const X_GAP = 22;
const EDGE = 4;

/** Places a tag of the first of `sizes` that fits on or beside `lines`, or at a side of the stage if there are none. */
export function placeTag(
  lines: readonly (readonly Point[])[],
  taken: Obstacles,
  sizes: readonly StageSize[],
): Box | undefined {
  const { width, height } = taken.size;
  const sides = [0, width].map((x) => [0, height].map((y) => ({ x, y })));
  const on = (lines.length === 0 ? sides : lines).flatMap((line) => pointsAlong(line, STEP)).sort((a, b) => a.x - b.x);
  for (const size of sizes) {
    const aside = size.width / 2 + X_GAP;
    const offsets = [
      [0, 0],
      [0, -Y_OFFSET],
      [0, Y_OFFSET],
      [-aside, 0],
      [aside, 0],
    ] as const;
    const boxes = offsets
      .flatMap(([dx, dy]) => on.map(({ x, y }) => boxCentredAt({ x: x + dx, y: y + dy }, size)))
      .map(({ x, y }) => ({
        ...size,
        x: Math.round(clampBetween(EDGE, x, width - size.width - EDGE)),
        y: Math.round(clampBetween(EDGE, y, height - size.height - EDGE)),
      }));
    const box = findBestFreeBox(boxes, taken);
    if (box !== undefined) return box;
  }
  return undefined;
}

/** The label stands beside its partition line, and covers the line only as a last resort. */
export function placePartitionLabel(lines: readonly (readonly Point[])[], taken: Obstacles): Box | undefined {
  return (
    placeTag(lines, { ...taken, walls: lines.flatMap(segmentsOf) }, PARTITION_LABEL_SIZES) ??
    placeTag(lines, taken, PARTITION_LABEL_SIZES)
  );
}
