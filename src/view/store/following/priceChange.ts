/** Suggests a new price for the followed product, and builds the write that sets it. */
import type { WriteDraft } from "../../../model/protocol/commands.ts";
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";

/** A whole number of euros that differs from all `prices`, so that each write can be told apart. Both are in cents. */
export function suggestPrice(prices: readonly number[]): number {
  const first = Math.round((prices[0] ?? 0) / 100) * 100;
  const step = Math.max(1, Math.round(first / 400)) * 100;
  for (let price = first - step; price > 0; price -= step) if (!prices.includes(price)) return price;
  let price = first + step;
  while (prices.includes(price)) price += step;
  return price;
}

/** Keeps the text and the vector. An item without a price is written again as it is. */
export function createPriceChange({ id, latest }: FollowedItem, priceCents: number): WriteDraft | undefined {
  if (latest === undefined) return undefined;
  const payload = latest.payload.kind === "product" ? { ...latest.payload, priceCents } : latest.payload;
  return { kind: "put", id, values: latest.embedding.values, payload };
}
