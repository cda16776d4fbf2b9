/** The item of a result's page, and the items to choose from. */

import { useMemo } from "react";
import { isImportedDataset } from "../../../../../../model/protocol/dataset.ts";
import type { Item } from "../../../../../../model/protocol/item.ts";
import { selectDataset } from "../../../../../controllers/search/searchQueries.ts";
import { useViewState } from "../../../../shared/hooks/appContext.ts";
import { importedItemOrFirst } from "../../following/importedItems.ts";
import { type ItemList, useItems } from "../../following/useItems.ts";

/** Limit of products in the list. Others can be found by searching. */
const MAX_LISTED_PRODUCTS = 2_000;

export interface ProductList extends ItemList {
  /** The page's item, in its latest version if the list has it; undefined when there are no items. */
  readonly product: Item | undefined;
}

/** Imported vectors can be too many to list, so their list has only the page's item. */
export function useProducts(): ProductList {
  const dataset = useViewState(selectDataset);
  const requestedItem = useViewState((state) => state.search.item);
  const receipts = useViewState((state) => state.receipts);
  const { items: listedItems, problem, refresh } = useItems(!isImportedDataset(dataset));
  const items = useMemo(
    () => (isImportedDataset(dataset) ? importedItemOrFirst(dataset, requestedItem?.id, receipts) : listedItems),
    [dataset, requestedItem, receipts, listedItems],
  );
  // The chosen product stays, even if it was deleted or is not confirmed yet.
  const first = useMemo(() => items.toSorted((a, b) => (a.id < b.id ? -1 : 1))[0], [items]);
  const product =
    requestedItem === undefined ? first : (items.find(({ id }) => id === requestedItem.id) ?? requestedItem);
  return { items: items.slice(0, MAX_LISTED_PRODUCTS), product, problem, refresh };
}
