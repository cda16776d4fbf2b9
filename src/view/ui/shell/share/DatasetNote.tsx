/** Warns that recipients also need the imported file, and saves embedded texts for recipients without the model. */
import type { ReactNode } from "react";
import { copyOfTable } from "../../../../data/datasets/loadedDatasets.ts";
import { type DatasetName, isImportedDataset } from "../../../../model/protocol/dataset.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { download } from "../../shared/controls/download.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

export function DatasetNote({ dataset }: { readonly dataset: DatasetName }): ReactNode {
  const services = useServices();
  if (!isImportedDataset(dataset)) return null;
  const { file, embedder } = dataset;
  const save = async (): Promise<void> => {
    const { name, blob } = await services.embeddingService.saveWithVectors(copyOfTable(dataset));
    download(name, blob);
  };
  return (
    <div className="stack">
      <p className="wrap-anywhere">
        The link and the scenario file do not include your {embedder === undefined ? "vectors" : "imported texts"}, so
        send {file} too. The page asks for it, and the command line looks for it next to the scenario.
        {embedder === "minilm" ? " Recipients without the model need a copy with vectors instead." : ""}
      </p>
      {embedder === undefined ? null : (
        <Button className="self-start" onClick={() => void notifyOnError(services, save)}>
          Save with vectors
        </Button>
      )}
    </div>
  );
}
