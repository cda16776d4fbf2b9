/** Lists the places around a replica's glyph where a badge clearly belongs to that replica. */

import {
  type Box,
  boxCentredAt,
  type Circle,
  centreOf,
  clampBetween,
  distanceToBox,
  segmentsCross,
} from "../geometry.ts";
import type { Obstacles } from "./freeSpace.ts";
import type { StageSize } from "./stageSizes.ts";

const GLYPH_GAPS = [5, 14, 26];
/** Directly above the glyph, a badge may also stand closer, and slide sideways by these shares of its width. */
const TOP_GAP = 2.1;
const TOP_SHIFTS = [0, -0.1, 0.1, -0.2, 0.2];
/** Every 10 degrees, from the top downwards on both sides. */
const ANGLES = Array.from({ length: 36 }, (_, step) => ((-1) ** step * Math.ceil(step / 2) * Math.PI) / 18);
/** Every other glyph must be twice as far from the badge, plus this margin. */
const OWNER_MARGIN = 12;

/** Returns the nearest and highest places first, all on the glyph's side of any partition. They may be occupied. */
export function listBadgeCandidates(
  glyph: Circle,
  size: StageSize,
  { discs, partitionLines }: Obstacles,
): readonly Box[] {
  const otherDiscs = discs.filter(({ x, y }) => x !== glyph.x || y !== glyph.y);
  const measureGap = (disc: Circle, box: Box): number => distanceToBox(disc, box) - disc.radius;
  // Near an axis, the badge slides along its edge. Elsewhere, its corner faces the glyph.
  const computeOffset = (fraction: number, gap: number, length: number): number =>
    fraction * (glyph.radius + gap) + (clampBetween(-1, 2 * fraction, 1) * length) / 2;
  const surroundingBoxes = GLYPH_GAPS.flatMap((gap) =>
    ANGLES.map((angle) => {
      const x = glyph.x + computeOffset(Math.sin(angle), gap, size.width);
      const y = glyph.y - computeOffset(Math.cos(angle), gap, size.height);
      return boxCentredAt({ x, y }, size);
    }),
  );
  const top = glyph.y - glyph.radius - TOP_GAP - size.height / 2;
  const topBoxes = TOP_SHIFTS.map((fraction) => boxCentredAt({ x: glyph.x + fraction * size.width, y: top }, size));
  return [...surroundingBoxes, ...topBoxes].filter((box) => {
    const sightLine = { a: glyph, b: centreOf(box) };
    return (
      otherDiscs.every((circle) => measureGap(circle, box) > 2 * measureGap(glyph, box) + OWNER_MARGIN) &&
      !partitionLines.some((line) => segmentsCross(line, sightLine))
    );
  });
}
