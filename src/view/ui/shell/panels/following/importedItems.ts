/** Looks up single items in an imported file, which can have too many rows to list. */
import { logIndex, term } from "../../../../../base/ids.ts";
import { getLoadedDataset, isDatasetInMemory } from "../../../../../data/datasets/loadedDatasets.ts";
import type { DatasetItem, ImportedDataset } from "../../../../../model/protocol/dataset.ts";
import type { Item } from "../../../../../model/protocol/item.ts";
import type { Receipt } from "../../../../../model/protocol/requests/receipt.ts";

const INITIAL_VERSION = { term: term(0), logIndex: logIndex(0) };

function itemOf({ id, drafts }: DatasetItem): Item | undefined {
  const draft = drafts[0];
  if (draft === undefined) return undefined;
  const { payload, embedding: values } = draft;
  return { id, payload, embedding: { values, digestLow: 0, digestHigh: 0 }, version: INITIAL_VERSION };
}

/** The user's latest write of item `id`, falling back to its row in the file. */
export function findImportedItem(data: ImportedDataset, id: string, receipts: readonly Receipt[]): Item | undefined {
  for (const { operation, version } of receipts.toReversed()) {
    if (operation.id === id && operation.kind === "put") return { ...operation, version: version ?? INITIAL_VERSION };
  }
  const row = isDatasetInMemory(data) ? getLoadedDataset(data).items.find((item) => item.id === id) : undefined;
  return row === undefined ? undefined : itemOf(row);
}

/** A list with the item `id`, or else with the first row of the file; empty if the file is not loaded. */
export function importedItemOrFirst(
  data: ImportedDataset,
  id: string | undefined,
  receipts: readonly Receipt[],
): readonly Item[] {
  const first = isDatasetInMemory(data) ? getLoadedDataset(data).items[0] : undefined;
  const item = (id === undefined ? undefined : findImportedItem(data, id, receipts)) ?? (first && itemOf(first));
  return item === undefined ? [] : [item];
}

/** The file's ids that start with "my-". New items use that prefix, and must not collide with them. */
export function listReservedIds(data: ImportedDataset): readonly string[] {
  if (!isDatasetInMemory(data)) return [];
  return getLoadedDataset(data).items.flatMap(({ id }) => (id.startsWith("my-") ? [id] : []));
}
