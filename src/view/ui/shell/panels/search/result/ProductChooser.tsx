/** Chooses the page's item: from a list, or for imported vectors by a part of its text or id. */

import type { ReactNode } from "react";
import { isImportedDataset } from "../../../../../../model/protocol/dataset.ts";
import type { Item } from "../../../../../../model/protocol/item.ts";
import { selectDataset } from "../../../../../controllers/search/searchQueries.ts";
import { selectItemNoun } from "../../../../../store/itemNoun.ts";
import { RowFinder } from "../../../../files/importVectors/RowFinder.tsx";
import { SelectField } from "../../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../../shared/hooks/appContext.ts";
import { findImportedItem } from "../../following/importedItems.ts";
import type { ProductList } from "./useProducts.ts";

export function ProductChooser({ list, product }: { readonly list: ProductList; readonly product: Item }): ReactNode {
  const { store } = useServices();
  const dataset = useViewState(selectDataset);
  const noun = useViewState(selectItemNoun);
  const receipts = useViewState((state) => state.receipts);
  const openItem = (item: Item | undefined): void => store.getState().openResult(item);
  if (isImportedDataset(dataset)) {
    const choose = (id: string) => openItem(findImportedItem(dataset, id, receipts));
    return (
      <RowFinder data={dataset} label="Find another item" showsInitialRows={false} onChoose={({ id }) => choose(id)} />
    );
  }
  return (
    <SelectField
      label={noun.capitalized}
      value={product.id}
      choices={(list.items.some(({ id }) => id === product.id) ? list.items : [product, ...list.items]).map(
        ({ id, payload }) => ({ value: id, label: payload.name }),
      )}
      isInline
      onChoose={(id) => openItem(list.items.find((item) => item.id === id) ?? product)}
      onOpen={list.refresh}
    />
  );
}
