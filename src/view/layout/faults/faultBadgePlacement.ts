import { type Box, boxCentredAt, centreOf, pointsAround } from "../geometry.ts";
import { listBadgeCandidates } from "../stage/badgeCandidates.ts";
import type { StageFit } from "../stage/fitToViewport.ts";
import { isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import { type AnchoredBox, type ReplicaPosition, replicaDisc } from "../stage/labelPlacement.ts";

const BADGE_HEIGHT = 24;
const ICON_SIZE = { width: 32, height: BADGE_HEIGHT };
/** Fits nearly every single fault. */
const FULL_TEXT_WIDTH = 170;
/** Candidate widths of a badge with text, down to one short fault such as "slow ×50". */
const BADGE_WIDTHS = [320, 240, FULL_TEXT_WIDTH, 130, 100];

/** Falls back to the icon alone anywhere near the glyph, and finally to the glyph's inner edge. */
export function placeFaultBadge(owner: ReplicaPosition, placed: StageFit, taken: Obstacles): AnchoredBox {
  const glyph = replicaDisc(owner, placed.sizes);
  const anchorBox = (box: Box): AnchoredBox => {
    const offset = centreOf(box).x - owner.x;
    return {
      ...box,
      side: "beside",
      align: Math.abs(offset) < box.width / 4 ? "middle" : offset > 0 ? "start" : "end",
    };
  };
  const spots = BADGE_WIDTHS.flatMap((width) => listBadgeCandidates(glyph, { width, height: BADGE_HEIGHT }, taken));
  const icons = [
    ...listBadgeCandidates(glyph, ICON_SIZE, taken),
    ...[20, 28, 36].flatMap((gap) =>
      pointsAround(owner, glyph.radius + gap, 8).map((at) => boxCentredAt(at, ICON_SIZE)),
    ),
  ];
  const inwards = owner.x > taken.size.width / 2 ? -1 : 1;
  // The badge is opaque, so it covers a part of a partition line rather than lose its text.
  return anchorBox(
    spots.find((spot) => spot.width >= FULL_TEXT_WIDTH && isBoxFree(spot, taken)) ??
      [...spots, ...icons].find((spot) => isBoxFree(spot, { ...taken, walls: [] })) ??
      boxCentredAt({ x: owner.x + inwards * glyph.radius, y: owner.y }, ICON_SIZE),
  );
}
