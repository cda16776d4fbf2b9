/** Chooses how much a presentation enlarges the stage. The boxes drop words before the text gets smaller. */

import type { Arrangement } from "./arrangeBoxes.ts";
import { SMALL_TEXT_SIZE } from "./stageSizes.ts";

/** Sizes of the stage's smallest text in CSS pixels, best first. */
const PROJECTOR_TEXT_SIZES_PX = [24, 21, 18];

/** Whether the boxes have contents, and the clients and regions are where they are in `base`. */
function isComplete({ sizes, clientPlaces, regions }: Arrangement, base: Arrangement): boolean {
  return sizes.footerHeight > 0 && clientPlaces === base.clientPlaces && regions.length === base.regions.length;
}

/** Returns the CSS pixels for each stage unit, which are never fewer than `pageGrowth`. */
export function findProjectorGrowth(pageGrowth: number, arrange: (growth: number) => Arrangement): number {
  const larger = PROJECTOR_TEXT_SIZES_PX.map((size) => size / SMALL_TEXT_SIZE).filter((growth) => growth > pageGrowth);
  if (larger.length === 0) return pageGrowth;
  const base = arrange(pageGrowth);
  return larger.find((growth) => isComplete(arrange(growth), base)) ?? pageGrowth;
}
