/** Looks up the display names and payloads of items by id. */
import { type DatasetName, isImportedDataset } from "../../model/protocol/dataset.ts";
import type { ItemPayload } from "../../model/protocol/item.ts";
import { getLoadedDataset, isDatasetInMemory } from "./loadedDatasets.ts";
import { productPayloads } from "./products.ts";

type Payloads = ReadonlyMap<string, ItemPayload>;

/** Cache for the most recently requested data set, keyed by its name or digest. */
let cachedNames:
  | { readonly key: string; readonly payloads: Payloads; readonly names: ReadonlyMap<string, string> }
  | undefined;

function payloadsOf(dataset: DatasetName): Payloads {
  if (dataset === "products") return productPayloads();
  // The id of a colour is already its name.
  if (!isImportedDataset(dataset)) return new Map();
  return new Map(
    getLoadedDataset(dataset).items.flatMap(({ id, drafts: [firstVersion] }) =>
      firstVersion === undefined ? [] : [[id, firstVersion.payload]],
    ),
  );
}

function itemsOf(dataset: DatasetName) {
  const key = isImportedDataset(dataset) ? dataset.digest : dataset;
  if (cachedNames?.key === key) return cachedNames;
  const payloads = payloadsOf(dataset);
  cachedNames = { key, payloads, names: new Map([...payloads].map(([id, { name }]) => [id, name])) };
  return cachedNames;
}

/** The names of a dataset's items by their id. Empty for loaded vectors that this thread does not have. */
export function itemNames(dataset: DatasetName): ReadonlyMap<string, string> {
  return isDatasetInMemory(dataset) ? itemsOf(dataset).names : new Map();
}

/** The content that an item begins with; undefined if the dataset lacks it, or this thread lacks the dataset. */
export function initialItemPayload(dataset: DatasetName, id: string): ItemPayload | undefined {
  return isDatasetInMemory(dataset) ? itemsOf(dataset).payloads.get(id) : undefined;
}
