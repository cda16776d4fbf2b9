/** Saves imported vectors in browser storage, so that they survive a reload. */

import type { LoadedTable } from "../../../../data/datasets/loadedDatasets.ts";
import { pickParseOptions } from "../../../../data/importing/parseOptions.ts";
import { findTextEmbedder } from "../../../../model/protocol/dataset.ts";
import { VectorStorage, type VectorTableMetadata } from "../../../storage/vectorStorage.ts";
import type { RequiredVectors } from "../../../store/layout/dialogs.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { withVectors } from "./vectorsInUse.ts";

/** Calls `work` with this browser's storage for vectors. Returns undefined without storage, or without space. */
async function inStorage<Result>(work: (storage: VectorStorage) => Promise<Result>): Promise<Result | undefined> {
  try {
    const storage = await VectorStorage.open();
    try {
      return await work(storage);
    } finally {
      storage.close();
    }
  } catch {
    // The page will ask for the file again, as docs/guides/own-embeddings.md explains.
    return undefined;
  }
}

/** Keeps loaded vectors in this browser's storage, if there is space. */
export async function storeVectors(table: LoadedTable): Promise<void> {
  await inStorage((storage) => storage.put(table, Date.now()));
}

export async function listStoredVectors(): Promise<readonly VectorTableMetadata[]> {
  return (await inStorage((storage) => storage.list())) ?? [];
}

/** Deletes vectors from this browser's storage. A run that needs them will ask for their file. */
export async function dropStoredVectors(digest: VectorTableMetadata["digest"]): Promise<void> {
  await inStorage((storage) => storage.delete(digest));
}

/** Deletes the oldest stored vectors to make space for runs. Returns false when there are none left. */
export async function dropOldestVectors(): Promise<boolean> {
  return (await inStorage((storage) => storage.deleteOldest())) ?? false;
}

/** Opens a run that needs vectors. Returns false when a dialog has to ask for their file first. */
export async function openWithVectors(services: AppServices, required: RequiredVectors): Promise<boolean> {
  const { digest } = required.data;
  const table = digest === undefined ? undefined : await inStorage((storage) => storage.get(digest));
  if (table === undefined) {
    services.store.getState().openDialog({ kind: "load", request: { required } });
    return false;
  }
  // The run decides whether these vectors have an embedder, because that changes which rows it starts with.
  const { embedder, queryEmbedder, ...baseData } = table.data;
  const embedderName = findTextEmbedder(required.data);
  const data =
    embedderName === (embedder ?? queryEmbedder)
      ? table.data
      : { ...baseData, ...pickParseOptions({ queryEmbedder: embedderName }) };
  await withVectors(services, table, () => required.resume(data));
  return true;
}
