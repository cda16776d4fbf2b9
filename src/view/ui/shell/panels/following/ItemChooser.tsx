/** The head of the Write panel, which shows the followed item and chooses another. */
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { itemNames } from "../../../../../data/datasets/itemNames.ts";
import type { FollowedItem } from "../../../../../model/protocol/following/followedItem.ts";
import { selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { formatTextBody } from "../../../../narration/search/importedText.ts";
import { findLossTimes } from "../../../../narration/writes/lossTimes.ts";
import { ProductImage } from "../../../drawing/productImages/ProductImage.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import type { ItemList } from "./useItems.ts";

interface ItemChooserProps {
  readonly label: string;
  readonly item: FollowedItem | undefined;
  readonly list: ItemList;
  /** The element that says why the list could not be loaded. */
  readonly problemId: string;
}

function describeContent({ latest }: FollowedItem): string {
  if (latest === undefined) return "Nobody has written it yet.";
  const { payload } = latest;
  if (payload.kind === "product") return payload.description;
  return payload.kind === "colour" ? payload.hex : formatTextBody(payload) || payload.text;
}

export function ItemChooser({ label, item, list, problemId }: ItemChooserProps): ReactNode {
  const { store } = useServices();
  const chosenId = useViewState((state) => state.chosenItem ?? "");
  const dataset = useViewState(selectDataset);
  const receipts = useViewState((state) => state.receipts);
  const losses = useViewState(useShallow(findLossTimes));
  const payload = item?.latest?.payload;
  const names = new Map(list.items.map((entry) => [entry.id, entry.payload.name]));
  // The list lacks deleted and unacknowledged items.
  for (const { operation } of receipts)
    if (!names.has(operation.id))
      names.set(
        operation.id,
        operation.kind === "put" ? operation.payload.name : (itemNames(dataset).get(operation.id) ?? operation.id),
      );
  names.set(chosenId, payload?.name ?? names.get(chosenId) ?? chosenId);
  return (
    <>
      {payload === undefined ? null : <ProductImage payload={payload} />}
      <div className="grow min-w-0">
        <select
          className="write-item unstyled full-width block truncate text-main strong"
          aria-label={label}
          aria-describedby={list.problem && problemId}
          value={chosenId}
          onChange={({ target }) => store.getState().chooseItem(target.value)}
          onPointerDown={list.refresh}
          onFocus={list.refresh}
        >
          {[...names].map(([id, name]) => (
            <option key={id} value={id}>
              {losses.has(id) && id !== chosenId ? `${name} (lost a write)` : name}
            </option>
          ))}
        </select>
        <p className="small muted truncate pad-x-1">{item && describeContent(item)}</p>
      </div>
    </>
  );
}
