import { Pencil, Play, Save } from "lucide-react";
import { type FormEvent, useCallback, useEffect, useId, useState } from "react";
import { errorMessage, plural } from "../../../../base/formatText.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { StoredRunSummary } from "../../../storage/storedRun.ts";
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
import { describeStorageUnavailable, getRunSaver, type RunSaver } from "./runSaver.ts";
import { StoredVectorsList } from "./StoredVectorsList.tsx";

const MAX_NAME_LENGTH = 60;

const AUTOSAVE_NOTE =
  "The current run is saved automatically in this browser, about once a second. Nothing leaves this computer.";

/** The stored runs, undefined until they are loaded. */
function useSavedRuns() {
  const services = useServices();
  const [runs, setRuns] = useState<readonly StoredRunSummary[]>();
  const [problem, setProblem] = useState<string>();
  /** Why browser storage is unavailable, if it is. */
  const [refusal, setRefusal] = useState<string>();
  const [saveError, setComplaint] = useState<string>();
  const refresh = useCallback(async () => {
    try {
      const saver = await getRunSaver(services);
      setRuns(await saver.listOtherRuns());
      setComplaint(saver.saveError);
      setProblem(undefined);
      setRefusal(undefined);
    } catch (error) {
      setRefusal(describeStorageUnavailable(error));
    }
  }, [services]);
  useEffect(() => void refresh(), [refresh]);
  const change = async (work: (saver: RunSaver) => Promise<void>) => {
    try {
      await work(await getRunSaver(services));
      await refresh();
    } catch (error) {
      setProblem(errorMessage(error));
    }
  };
  return { runs, problem, refusal, saveError, change };
}

type Change = ReturnType<typeof useSavedRuns>["change"];

function SaveForm({ change }: { readonly change: Change }) {
  const defaultName = useViewState(({ scenario, config }) => scenario?.title ?? `Seed ${config?.seed ?? 0}`);
  const [name, setName] = useState(defaultName);
  const save = (event: FormEvent) => {
    event.preventDefault();
    const trimmedName = name.trim();
    if (trimmedName !== "") void change((saver) => saver.saveAs(trimmedName));
  };
  return (
    <form className="flex items-end" onSubmit={save}>
      <InputField label="Save the current run as" maxLength={MAX_NAME_LENGTH} value={name} onText={setName} />
      <Button type="submit" disabled={name.trim() === ""}>
        <Save size={16} aria-hidden="true" />
        Save
      </Button>
    </form>
  );
}

function describeRun({ kind, name, seed, actions, at, savedAt }: StoredRunSummary): string {
  const dateText = new Date(savedAt).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
  const seedText = name === `Seed ${seed}` ? "" : `seed ${seed}, `;
  const verb = kind === "auto" ? "autosaved" : "saved";
  return `${seedText}${plural(actions, "action")}, at ${formatElapsed(at)}, ${verb} ${dateText}`;
}

interface RunItemProps {
  readonly run: StoredRunSummary;
  readonly onOpen: () => void;
  readonly change: Change;
}

function RunItem({ run, onOpen, change }: RunItemProps) {
  const [isNaming, setNaming] = useState(false);
  const nameId = useId();
  const rename = (name: string | undefined) => {
    setNaming(false);
    if (name !== undefined) void change((saver) => saver.runs.rename(run.id, name));
  };
  return (
    <li className="row wrap justify-between border-below pad-y-2">
      <div className="grow-wide min-w-0">
        {isNaming ? (
          <RenameForm name={run.name} label={`New name for ${run.name}`} className="flex items-end" onDone={rename} />
        ) : (
          <p className="strong wrap-anywhere" id={nameId}>
            {run.name}
          </p>
        )}
        <p className="note">{describeRun(run)}</p>
      </div>
      <div className="flex gap-1">
        <Button aria-label={`Open ${run.name}`} onClick={onOpen}>
          <Play size={16} aria-hidden="true" />
          Open
        </Button>
        <IconButton name={`Rename ${run.name}`} Icon={Pencil} size={16} onClick={() => setNaming(!isNaming)} />
        <DeleteButton itemName={run.name} onDelete={() => void change((saver) => saver.runs.delete(run.id))} />
      </div>
    </li>
  );
}

/** The dialog with the runs that are stored in this browser, to open, rename or delete. */
export default function SavedRunsDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const { runs, problem, refusal, saveError, change } = useSavedRuns();
  const last = runs?.find(({ kind }) => kind === "auto");
  const openRun = (run: StoredRunSummary) => {
    close();
    void notifyOnError(services, async () => {
      const saver = await getRunSaver(services);
      await openSavedRun(services, saver, run, true);
    });
  };
  return (
    <DialogFrame title="Save or open" description={refusal ?? saveError ?? AUTOSAVE_NOTE} wide>
      {last === undefined ? null : (
        <Button kind="main" onClick={() => openRun(last)}>
          <Play size={16} aria-hidden="true" />
          Continue the last run: {last.name}, at {formatElapsed(last.at)}
        </Button>
      )}
      {refusal === undefined ? <SaveForm change={change} /> : null}
      {problem === undefined ? null : <FieldError>{problem}</FieldError>}
      {runs?.length === 0 ? <p className="note">No other runs yet.</p> : null}
      {runs === undefined || runs.length === 0 ? null : (
        <ul className="overflow-auto border-above" aria-label="Saved runs">
          {runs.map((run) => (
            <RunItem key={run.id} run={run} onOpen={() => openRun(run)} change={change} />
          ))}
        </ul>
      )}
      <StoredVectorsList />
      <FileButton
        label="Open a file…"
        onFile={(file) => {
          close();
          void openFile(services, file);
        }}
      />
      <p className="note">Choose a scenario or vector file, or drop one anywhere on the page.</p>
    </DialogFrame>
  );
}
