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
export function placeFaultBadge(owner: ReplicaPosition, fit: StageFit, obstacles: Obstacles): AnchoredBox {
  const glyph = replicaDisc(owner, fit.sizes);
  const anchorBox = (box: Box): AnchoredBox => {
    const offset = centreOf(box).x - owner.x;
    return {
      ...box,
      side: "beside",
      align: Math.abs(offset) < box.width / 4 ? "middle" : offset > 0 ? "start" : "end",
    };
  };
  const candidates = BADGE_WIDTHS.flatMap((width) =>
    listBadgeCandidates(glyph, { width, height: BADGE_HEIGHT }, obstacles),
  );
  const icons = [
    ...listBadgeCandidates(glyph, ICON_SIZE, obstacles),
    ...[20, 28, 36].flatMap((gap) =>
      pointsAround(owner, glyph.radius + gap, 8).map((point) => boxCentredAt(point, ICON_SIZE)),
    ),
  ];
  const inwardSign = owner.x > obstacles.size.width / 2 ? -1 : 1;
  // The badge is opaque, so it covers a part of a partition line rather than lose its text.
  return anchorBox(
    candidates.find((candidate) => candidate.width >= FULL_TEXT_WIDTH && isBoxFree(candidate, obstacles)) ??
      [...candidates, ...icons].find((candidate) => isBoxFree(candidate, { ...obstacles, partitionLines: [] })) ??
      boxCentredAt({ x: owner.x + inwardSign * glyph.radius, y: owner.y }, ICON_SIZE),
  );
}
