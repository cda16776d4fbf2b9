import { Pencil, Play, Save } from "lucide-react";
import { type FormEvent, useCallback, useEffect, useState } from "react";
import { errorMessage, plural } from "../../../../base/formatText.ts";
import { MAX_AUTOSAVES } from "../../../storage/eviction.ts";
import type { DetailedRun, StoredImport } from "../../../storage/storedWork.ts";
import { formatElapsed } from "../../../store/format.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { FileButton } from "../../shared/controls/FileButton.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { InputField } from "../../shared/controls/InputField.tsx";
import { RenameForm } from "../../shared/controls/RenameForm.tsx";
import { useCloseDialog, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { openFile } from "./openFile.ts";
import { openSavedRun } from "./openSavedRun.ts";
import { hasName, titleRun } from "./runDetails.ts";
import { describeStorageUnavailable, getRunSaver } from "./runSaver.ts";
import { type Change, formatSaveTime, StoredVectorsList } from "./StoredVectorsList.tsx";

const MAX_NAME_LENGTH = 60;

const AUTOSAVE_NOTE = `This browser saves each run that you change, and keeps the last ${MAX_AUTOSAVES}. A run with a name stays until you delete it. Nothing leaves this computer.`;

/** The stored runs, undefined until they are loaded, and the stored imports. */
function useSavedRuns() {
  const services = useServices();
  const [runs, setRuns] = useState<readonly DetailedRun[]>();
  const [imports, setImports] = useState<readonly StoredImport[]>([]);
  const [problem, setProblem] = useState<string>();
  /** Why browser storage is unavailable, if it is. */
  const [refusal, setRefusal] = useState<string>();
  const [saveError, setComplaint] = useState<string>();
  const refresh = useCallback(async () => {
    try {
      const saver = await getRunSaver(services);
      setRuns(await saver.listOtherRuns());
      setImports(await saver.storage.listImports());
      setComplaint(saver.saveError);
      setProblem(undefined);
      setRefusal(undefined);
    } catch (error) {
      setRefusal(describeStorageUnavailable(error));
    }
  }, [services]);
  useEffect(() => void refresh(), [refresh]);
  const change: Change = async (work) => {
    try {
      const saver = await getRunSaver(services);
      await work(saver);
      // A deletion may have made space for the open run.
      if (saver.saveError !== undefined) await saver.autosave();
      await refresh();
      return true;
    } catch (error) {
      setProblem(errorMessage(error));
      return false;
    }
  };
  return { runs, imports, problem, refusal, saveError, change };
}

function SaveForm({ change }: { readonly change: Change }) {
  const defaultName = useViewState(({ scenario, config }) => scenario?.title ?? `Seed ${config?.seed ?? 0}`);
  const [name, setName] = useState(defaultName);
  // A double click must not save a playing run twice.
  const [savedName, setSavedName] = useState<string>();
  const save = (event: FormEvent) => {
    event.preventDefault();
    const trimmedName = name.trim();
    if (trimmedName === "" || name === savedName) return;
    setSavedName(name);
    void change((saver) => saver.saveAs(trimmedName)).then((isDone) => isDone || setSavedName(undefined));
  };
  return (
    <form className="flex items-end" onSubmit={save}>
      <InputField label="Save the current run as" maxLength={MAX_NAME_LENGTH} value={name} onText={setName} />
      <Button type="submit" disabled={name.trim() === ""} aria-disabled={name === savedName}>
        <Save size={16} aria-hidden="true" />
        Save
      </Button>
    </form>
  );
}

function describeSave({ kind, seed, actions, at, savedAt }: DetailedRun): string {
  const verb = kind === "auto" ? "autosaved" : "saved";
  return `Seed ${seed}, ${plural(actions, "action")}, at ${formatElapsed(at)}, ${verb} ${formatSaveTime(savedAt)}`;
}

function namedFirst(a: DetailedRun, b: DetailedRun): number {
  return Number(b.kind === "named") - Number(a.kind === "named");
}

interface RunItemProps {
  readonly run: DetailedRun;
  readonly onOpen: () => void;
  readonly change: Change;
}

function RunItem({ run, onOpen, change }: RunItemProps) {
  const title = titleRun(run);
  const [isNaming, setNaming] = useState(false);
  const rename = (name: string | undefined) => {
    setNaming(false);
    if (name !== undefined) void change((saver) => saver.rename(run, name));
  };
  return (
    <li className="row wrap justify-between border-below pad-y-2">
      <div className="grow-wide min-w-0">
        {isNaming ? (
          <RenameForm name={run.name} label={`New name for ${title}`} className="flex items-end" onDone={rename} />
        ) : (
          <p className="strong wrap-anywhere">{title}</p>
        )}
        {hasName(run) ? <p className="wrap-anywhere">{run.details.description}</p> : null}
        <p className="note">{describeSave(run)}</p>
      </div>
      <div className="flex gap-1">
        <Button aria-label={`Open ${title}`} onClick={onOpen}>
          <Play size={16} aria-hidden="true" />
          Open
        </Button>
        <IconButton name={`Rename ${title}`} Icon={Pencil} size={16} onClick={() => setNaming(!isNaming)} />
        <DeleteButton itemName={title} onDelete={() => void change((saver) => saver.delete(run))} />
      </div>
    </li>
  );
}

/** The dialog with the runs that are stored in this browser, to open, rename or delete. */
export default function SavedRunsDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const { runs, imports, problem, refusal, saveError, change } = useSavedRuns();
  const [last] = runs ?? [];
  const openRun = (run: DetailedRun) => {
    close();
    void openSavedRun(services, run, true);
  };
  return (
    <DialogFrame title="Save or open" description={refusal ?? saveError ?? AUTOSAVE_NOTE} wide>
      {last === undefined ? null : (
        <Button kind="main" className="long-label" onClick={() => openRun(last)}>
          <Play size={16} aria-hidden="true" />
          Continue the last run: {titleRun(last)}
        </Button>
      )}
      {refusal === undefined ? <SaveForm change={change} /> : null}
      {problem === undefined ? null : <FieldError>{problem}</FieldError>}
      {(problem ?? refusal ?? saveError) === undefined ? null : (
        <Button onClick={() => services.store.getState().openDialog({ kind: "share" })}>Download this run…</Button>
      )}
      <FileButton
        label="Open a file…"
        onFile={(file) => {
          close();
          void openFile(services, file);
        }}
      />
      <p className="note">Choose a scenario or vector file, or drop one anywhere on the page.</p>
      {runs?.length === 0 ? <p className="note">No other runs yet.</p> : null}
      {runs === undefined || runs.length === 0 ? null : (
        <ul className="border-above" aria-label="Saved runs">
          {runs.toSorted(namedFirst).map((run) => (
            <RunItem key={run.id} run={run} onOpen={() => openRun(run)} change={change} />
          ))}
        </ul>
      )}
      <StoredVectorsList imports={imports} change={change} />
    </DialogFrame>
  );
}
