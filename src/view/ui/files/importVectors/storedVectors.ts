/** Saves imported vectors in browser storage, so that they survive a reload. */

import { errorMessage } from "../../../../base/formatText.ts";
import { copyOfTable, type LoadedTable } from "../../../../data/datasets/loadedDatasets.ts";
import { pickParseOptions } from "../../../../data/importing/parseOptions.ts";
import { type DatasetName, findTextEmbedder, isImportedDataset } from "../../../../model/protocol/dataset.ts";
import type { RequiredVectors } from "../../../store/layout/dialogs.ts";
import { getWorkStorage } from "../../shared/browser/pageStorage.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { withVectors } from "./vectorsInUse.ts";

/** A failure becomes a notice. */
export async function storeVectors({ store }: AppServices, table: LoadedTable): Promise<void> {
  try {
    await (await getWorkStorage(store)).putImport(table, Date.now());
  } catch (error) {
    const advice = "Keep the file, because a reload will ask for it.";
    store.getState().notifyUntilDismissed(`${table.data.file} is not saved. ${advice} ${errorMessage(error)}`);
  }
}

export async function storeVectorsIfMissing(services: AppServices, dataset: DatasetName): Promise<void> {
  if (!isImportedDataset(dataset)) return;
  const imports = await (await getWorkStorage(services.store)).listImports();
  if (!imports.some(({ digest }) => digest === dataset.digest)) await storeVectors(services, copyOfTable(dataset));
}

/** Opens a run that needs vectors. Returns false when a dialog has to ask for their file first. */
export async function openWithVectors(services: AppServices, required: RequiredVectors): Promise<boolean> {
  const { digest } = required.data;
  // If this browser forbids storage, the dialog asks for the file.
  const storage = await getWorkStorage(services.store).catch(() => undefined);
  const table = digest === undefined ? undefined : await storage?.getTable(digest);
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
