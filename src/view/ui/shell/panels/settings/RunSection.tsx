/** Settings that start a new run: the cluster's description, the dataset and the seed. */

import { FileUp } from "lucide-react";
import { type FormEvent, useEffect, useState } from "react";
import { kindOfCluster, type RunConfig } from "../../../../../model/protocol/config/config.ts";
import { type BuiltInDataset, type DatasetName, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import { proposeNewRun, redoRun, undoRun } from "../../../../controllers/runLifecycle.ts";
import { CLUSTER_KIND_TEXT } from "../../../../store/clusterKindText.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { useAction } from "../../../shared/controls/ActionButton.tsx";
import { ariaButtonProps } from "../../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { InputField } from "../../../shared/controls/InputField.tsx";
import { parseSeed } from "../../../shared/controls/parseNumber.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { SettingsSection } from "./SettingsSection.tsx";

const IMPORTED_CHOICE = "own";

const builtIn: readonly { readonly value: BuiltInDataset | typeof IMPORTED_CHOICE; readonly label: string }[] = [
  { value: "products", label: "Products" },
  { value: "colours", label: "Colours" },
];

function DatasetField({ dataset }: { readonly dataset: DatasetName }) {
  const services = useServices();
  const importedChoices = isImportedDataset(dataset) ? [{ value: IMPORTED_CHOICE, label: dataset.file } as const] : [];
  return (
    <SelectField
      label="Dataset"
      isInline
      value={isImportedDataset(dataset) ? IMPORTED_CHOICE : dataset}
      choices={[...builtIn, ...importedChoices]}
      onChoose={(choice) => choice === IMPORTED_CHOICE || void proposeNewRun(services, { dataset: choice })}
    />
  );
}

export function SeedForm({ seed, onSeed }: { readonly seed: number; readonly onSeed: (seed: number) => void }) {
  const [text, setText] = useState(String(seed));
  const [problem, setProblem] = useState<string>();
  useEffect(() => setText(String(seed)), [seed]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const parsed = parseSeed(text);
    setProblem(parsed.ok ? undefined : parsed.message);
    if (parsed.ok) onSeed(parsed.value);
  };
  return (
    <form className="flex items-end" onSubmit={submit} noValidate>
      <InputField label="Seed" problem={problem} inputMode="numeric" value={text} onText={setText} />
      <Button type="submit">Start</Button>
    </form>
  );
}

export function RunSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const openDialog = useViewState((state) => state.openDialog);
  const canUndo = useViewState((state) => state.undoRuns.length > 0);
  const canRedo = useViewState((state) => state.redoRuns.length > 0);
  const canResize = useViewState((state) => selectSupports(state, "manualMembership"));
  const { dataset } = config.workload;
  const describe = useAction("cluster");
  return (
    <SettingsSection
      title="Run"
      summary={`seed ${config.seed}, ${isImportedDataset(dataset) ? dataset.file : dataset}`}
    >
      <Button aria-haspopup="dialog" onClick={describe.perform}>
        {describe.name}
      </Button>
      <p className="note">{CLUSTER_KIND_TEXT[kindOfCluster(config.cluster)].describeTolerance(config.cluster)}</p>
      <SeedForm seed={config.seed} onSeed={(seed) => void proposeNewRun(services, { seed })} />
      <DatasetField dataset={dataset} />
      <Button onClick={() => openDialog({ kind: "load" })}>
        <FileUp size={16} aria-hidden="true" />
        Import vectors or texts…
      </Button>
      <p className="note">
        Changing any of these starts a new run, and Undo restores this one.
        {canResize ? " You can also add or remove replicas mid-run." : null}
      </p>
      {canUndo || canRedo ? (
        <div className="buttons">
          <Button {...ariaButtonProps(canUndo, () => void undoRun(services))}>Undo</Button>
          <Button {...ariaButtonProps(canRedo, () => void redoRun(services))}>Redo</Button>
        </div>
      ) : null}
    </SettingsSection>
  );
}
