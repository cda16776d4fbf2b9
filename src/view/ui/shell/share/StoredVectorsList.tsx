import { Play } from "lucide-react";
import { useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { MAX_REPLICAS_WITHOUT_WARNING, needsMuchMemory } from "../../../../data/datasets/memoryEstimate.ts";
import { MAX_UNUSED_IMPORTS } from "../../../storage/eviction.ts";
import type { StoredImport } from "../../../storage/storedWork.ts";
import { formatCount } from "../../../store/format.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { Section } from "../../shared/controls/Section.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { startImportedRun } from "./importedRun.ts";
import type { RunSaver } from "./runSaver.ts";

/** Does something with the stored work, and then shows the result or the error in the dialog. True if it worked. */
export type Change = (work: (saver: RunSaver) => Promise<void>) => Promise<boolean>;

export function formatSaveTime(savedAt: number): string {
  return new Date(savedAt).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
}

function ImportItem({ stored, change }: { readonly stored: StoredImport; readonly change: Change }) {
  const services = useServices();
  const { digest, file, rows, dimension, savedAt } = stored;
  const currentCount = useViewState(({ config }) => config?.cluster.replicaCount ?? MAX_REPLICAS_WITHOUT_WARNING);
  const [isStarting, setStarting] = useState(false);
  const startRun = async ({ storage }: RunSaver): Promise<void> => {
    const table = await storage.getTable(digest);
    if (table === undefined) throw new Error(`${file} is no longer stored.`);
    const replicaCount = needsMuchMemory(rows, dimension, currentCount) ? MAX_REPLICAS_WITHOUT_WARNING : currentCount;
    await startImportedRun(services, table, replicaCount);
  };
  const start = (): void => {
    setStarting(true);
    void change(startRun).then(() => setStarting(false));
  };
  return (
    <li className="row wrap justify-between border-below pad-y-2">
      <div className="grow-wide min-w-0">
        <p className="strong wrap-anywhere">{file}</p>
        <p className="note">
          {plural(rows, "row")}, {formatCount(dimension)} dimensions, saved {formatSaveTime(savedAt)}
        </p>
      </div>
      <div className="flex gap-1">
        <Button aria-label={`New run with ${file}`} {...ariaButtonProps(!isStarting, start)}>
          <Play size={16} aria-hidden="true" />
          New run
        </Button>
        <DeleteButton
          itemName={`the vectors from ${file}`}
          onDelete={() => void change(({ storage }) => storage.deleteImport(digest))}
        />
      </div>
    </li>
  );
}

interface StoredVectorsListProps {
  readonly imports: readonly StoredImport[];
  readonly change: Change;
}

/** Lists the imports that this browser has stored, to start a run with one or to delete it. */
export function StoredVectorsList({ imports, change }: StoredVectorsListProps) {
  if (imports.length === 0) return null;
  return (
    <Section title="Imported vectors">
      <p className="note">
        An import is kept while a saved run or lesson uses it. The last {MAX_UNUSED_IMPORTS} unused imports are kept
        too. If you delete an import, its runs will ask for the file again.
      </p>
      <ul className="border-above" aria-label="Imported vectors">
        {imports.map((stored) => (
          <ImportItem key={stored.digest} stored={stored} change={change} />
        ))}
      </ul>
    </Section>
  );
}
