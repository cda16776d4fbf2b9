import { type DatasetName, isLoaded } from "../model/protocol/dataset.ts";
import type { ItemPayload } from "../model/protocol/item.ts";
import { isInMemory, loadedContent } from "./loaded.ts";
import { productPayloads } from "./products.ts";

type Payloads = ReadonlyMap<string, ItemPayload>;

/** The contents and names of items by their id, for the data set that was asked for last, under its name or digest. */
let last:
  | { readonly key: string; readonly payloads: Payloads; readonly names: ReadonlyMap<string, string> }
  | undefined;

function payloadsOf(dataset: DatasetName): Payloads {
  if (dataset === "products") return productPayloads();
  // The id of a colour is already its name.
  if (!isLoaded(dataset)) return new Map();
  return new Map(
    loadedContent(dataset).items.flatMap(({ id, drafts: [first] }) =>
      first === undefined ? [] : [[id, first.payload]],
    ),
  );
}

function itemsOf(dataset: DatasetName) {
  const key = isLoaded(dataset) ? dataset.digest : dataset;
  if (last?.key === key) return last;
  const payloads = payloadsOf(dataset);
  last = { key, payloads, names: new Map([...payloads].map(([id, { name }]) => [id, name])) };
  return last;
}

/** The names of a data set's items by their id. Empty for loaded vectors that this thread does not have. */
export function itemNames(dataset: DatasetName): ReadonlyMap<string, string> {
  return isInMemory(dataset) ? itemsOf(dataset).names : new Map();
}

/** The content that an item begins with; undefined if the data set lacks it, or this thread lacks the data set. */
export function payloadOf(dataset: DatasetName, id: string): ItemPayload | undefined {
  return isInMemory(dataset) ? itemsOf(dataset).payloads.get(id) : undefined;
}
