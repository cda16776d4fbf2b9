/** A tag on a line, such as the wall of a partition. With less room it is smaller, and without any it is left out. */
import { bestFree, type Occupied } from "./freeRoom.ts";
import { type Box, boxAt, type Point, pointsAlong, within } from "./geometry.ts";

/** Sizes of a tag: with a sentence, with a word or two, and with the verb alone. */
const TAGS = [
  { width: 204, height: 34 },
  { width: 116, height: 30 },
  { width: 64, height: 28 },
];

/** Distance between the places that are tried along a line, and from the line to the places beside it. */
const STEP = 16;
const BESIDE = [0, -26, 26];
const EDGE = 4;

/** The box of a tag, on or beside the `lines`; without lines at a side of the stage. It may cover a wall. */
export function placeTag(lines: readonly (readonly Point[])[], taken: Occupied): Box | undefined {
  const { width, height } = taken.size;
  const sides = [0, width].map((x) => [0, height].map((y) => ({ x, y })));
  const on = (lines.length === 0 ? sides : lines).flatMap((line) => pointsAlong(line, STEP)).sort((a, b) => a.x - b.x);
  for (const size of TAGS) {
    const boxes = BESIDE.flatMap((by) => on.map(({ x, y }) => boxAt({ x, y: y + by }, size))).map(({ x, y }) => ({
      ...size,
      x: Math.round(within(EDGE, x, width - size.width - EDGE)),
      y: Math.round(within(EDGE, y, height - size.height - EDGE)),
    }));
    const box = bestFree(boxes, { ...taken, walls: [] });
    if (box !== undefined) return box;
  }
  return undefined;
}
