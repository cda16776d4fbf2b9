// Loads a small FAQ as an import does, for tests that need a run of imported texts.
import { registerLoadedTable } from "../../src/data/datasets/loadedDatasets.ts";
import { lexicalEmbedder } from "../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../src/data/texts/textFile.ts";
import type { ImportedDataset } from "../../src/model/protocol/dataset.ts";

export async function loadFaq(): Promise<ImportedDataset> {
  const texts = ["Parcels arrive within three days.", "Refunds take one week."];
  const file = { source: { file: "faq.txt", bytes: 57 }, ids: ["0", "1"], texts };
  const { table } = await embedTextFile(file, lexicalEmbedder);
  registerLoadedTable(table);
  return table.data;
}
