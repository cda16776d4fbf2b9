/** Chooses how much a presentation enlarges the stage. Larger text must not cost a fact that the class needs. */
import type { StageLayout } from "./stageLayout.ts";
import { MIN_TERM_RADIUS, SMALL_TEXT_SIZE } from "./stageSizes.ts";

/** Sizes of the stage's smallest text in CSS pixels, best first. */
const PROJECTOR_TEXT_SIZES_PX = [24, 21, 18];

/** Whether the layout shows terms, lag, queues, and the same clients and region map as `baseLayout`. */
function isComplete({ sizes, clients, hasClientColumns, mapScale }: StageLayout, baseLayout: StageLayout): boolean {
  return (
    sizes.discRadius >= MIN_TERM_RADIUS &&
    (!sizes.isTerse ||
      (sizes.copySpace !== undefined && sizes.visibleParts === "words") ||
      (sizes.backlogLines > 0 && !sizes.showsIndex)) &&
    clients.length >= baseLayout.clients.length &&
    hasClientColumns === baseLayout.hasClientColumns &&
    (mapScale === undefined) === (baseLayout.mapScale === undefined)
  );
}

/** Returns the CSS pixels for each stage unit, which are never fewer than `pageGrowth`. */
export function findProjectorGrowth(pageGrowth: number, computeLayout: (growth: number) => StageLayout): number {
  const larger = PROJECTOR_TEXT_SIZES_PX.map((size) => size / SMALL_TEXT_SIZE).filter((growth) => growth > pageGrowth);
  if (larger.length === 0) return pageGrowth;
  const baseLayout = computeLayout(pageGrowth);
  return larger.find((growth) => isComplete(computeLayout(growth), baseLayout)) ?? pageGrowth;
}
