import type { StageFit } from "./fitToViewport.ts";
import { isBoxFree, type Obstacles } from "./freeSpace.ts";
import { boxCentredAt, type Point, pointsAround } from "./geometry.ts";
import { type AnchoredBox, candidateBoxesAround, type ReplicaPosition } from "./labelPlacement.ts";

const PLATE_HEIGHT = 24;
const SIGN = { width: 32, height: PLATE_HEIGHT };
/** Candidate badge widths, down to the icon alone. */
const BADGE_WIDTHS = [320, 240, 170, SIGN.width];

/** Falls back to the icon alone anywhere near the glyph, and finally to the glyph's edge. */
export function placeFaultBadge(owner: ReplicaPosition, placed: StageFit, taken: Obstacles): AnchoredBox {
  const spots = BADGE_WIDTHS.flatMap((width) => candidateBoxesAround(owner, { width, height: PLATE_HEIGHT }, placed));
  const signAt = (centre: Point): AnchoredBox => ({ ...boxCentredAt(centre, SIGN), side: "beside", align: "middle" });
  const { reach } = placed.sizes;
  const near = [20, 28, 36].flatMap((away) => pointsAround(owner, reach + away, 8).map(signAt));
  return [...spots, ...near].find((spot) => isBoxFree(spot, taken)) ?? signAt({ x: owner.x + reach, y: owner.y });
}
