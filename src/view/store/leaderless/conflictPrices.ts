/** Names the two sides of a conflict by their prices. */
import type { ConflictText } from "../../../model/protocol/leaderless/conflict.ts";
import { formatShortPrice } from "../format.ts";

export type ConflictPrices = readonly [earlier: string, later: string];

/** The two prices, if they are all that a reader can tell the versions apart by. */
export function findConflictPrices(texts: readonly ConflictText[]): ConflictPrices | undefined {
  const [earlier, later] = texts.map(({ payload }) => payload);
  if (earlier?.kind !== "product" || later?.kind !== "product" || earlier.priceCents === later.priceCents)
    return undefined;
  if (earlier.name !== later.name || earlier.description !== later.description) return undefined;
  return [formatShortPrice(earlier.priceCents), formatShortPrice(later.priceCents)];
}
