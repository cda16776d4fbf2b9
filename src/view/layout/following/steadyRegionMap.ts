/** Follows an item on a region map without moving a replica or a client: only the cards change. */
import { type RegionFramer, type StageFit, withCards } from "../stage/fitToViewport.ts";
import { type DisplayVariant, stageSizes } from "../stage/stageSizes.ts";

/** Gives `map` the cards of the first of `variants` that fits. Undefined if none does. */
export function withFollowingCards(
  map: StageFit,
  variants: readonly DisplayVariant[],
  framer: RegionFramer,
): StageFit | undefined {
  const { scope, scale, showsIndex, clientLabel, card: oldCard } = map.sizes;
  for (const variant of variants.filter(({ visibleParts }) => visibleParts === "words")) {
    const { card, cellWidth, cellHeight } = stageSizes(scope, variant, Math.min(1, scale), showsIndex);
    // The clients' captions take the space that is left.
    const sizes = { ...map.sizes, ...variant, card, cellWidth, cellHeight, clientLabel };
    if (card.width <= oldCard.width && card.height <= oldCard.height) return { ...map, sizes };
    const fit = withCards({ ...map, sizes, isAllowed: framer.isAllowed });
    const framedFit = fit && framer.finish(fit);
    if (framedFit !== undefined) return framedFit;
  }
  return undefined;
}
