/** What the page calls an item. A text that reads as well with "item" in the built-in shop simply says "item". */
import type { ViewState } from "./viewStore.ts";

const PRODUCT = { singular: "product", plural: "products", withArticle: "a product", capitalized: "Product" };
const ITEM = { singular: "item", plural: "items", withArticle: "an item", capitalized: "Item" };

export type ItemNoun = Readonly<typeof ITEM>;

/** Only the built-in shop has products. It is also the default while no run is open. */
export function selectItemNoun({ config }: Pick<ViewState, "config">): ItemNoun {
  return config === undefined || config.workload.dataset === "products" ? PRODUCT : ITEM;
}
