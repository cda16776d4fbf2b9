import { Pencil, Play, Save } from "lucide-react";
import { type FormEvent, useCallback, useEffect, useId, useState } from "react";
import { errorWords } from "../../../base/wording.ts";
import { attempt } from "../../page/attempt.ts";
import type { StoredRunSummary } from "../../storage/storedRun.ts";
import { clockWords, plural } from "../../store/format.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DeleteButton } from "../controls/DeleteButton.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { FieldProblem } from "../controls/Field.tsx";
import { FileButton } from "../controls/FileButton.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { InputField } from "../controls/InputField.tsx";
import { NameForm } from "../controls/NameForm.tsx";
import { openFile } from "./files.ts";
import { type Keeper, keeperOf, refusalWords } from "./keeper.ts";
import { openStored } from "./openStored.ts";
import { StoredVectorsList } from "./StoredVectors.tsx";

const NAME_LENGTH = 60;

const KEPT =
  "The run in progress is kept in this browser by itself, about once a second. Nothing leaves this computer.";

/** The stored runs, undefined until they are loaded. */
function useRuns() {
  const services = useServices();
  const [runs, setRuns] = useState<readonly StoredRunSummary[]>();
  const [problem, setProblem] = useState<string>();
  /** The reason why this browser stores no runs at all. */
  const [refusal, setRefusal] = useState<string>();
  const [complaint, setComplaint] = useState<string>();
  const refresh = useCallback(async () => {
    try {
      const keeper = await keeperOf(services);
      setRuns(await keeper.others());
      setComplaint(keeper.complaint);
      setProblem(undefined);
      setRefusal(undefined);
    } catch (error) {
      setRefusal(refusalWords(error));
    }
  }, [services]);
  useEffect(() => void refresh(), [refresh]);
  const change = async (work: (keeper: Keeper) => Promise<void>) => {
    try {
      await work(await keeperOf(services));
      await refresh();
    } catch (error) {
      setProblem(errorWords(error));
    }
  };
  return { runs, problem, refusal, complaint, change };
}

type Change = ReturnType<typeof useRuns>["change"];

function SaveForm({ change }: { readonly change: Change }) {
  const usual = useView(({ lesson, config }) => lesson?.title ?? `Seed ${config?.seed ?? 0}`);
  const [name, setName] = useState(usual);
  const save = (event: FormEvent) => {
    event.preventDefault();
    const said = name.trim();
    if (said !== "") void change((keeper) => keeper.saveAs(said));
  };
  return (
    <form className="line ends" onSubmit={save}>
      <InputField label="Save the open run as" maxLength={NAME_LENGTH} value={name} onText={setName} />
      <Button type="submit" disabled={name.trim() === ""}>
        <Save size={16} aria-hidden="true" />
        Save
      </Button>
    </form>
  );
}

function factsOf({ kind, name, seed, actions, at, savedAt }: StoredRunSummary): string {
  const when = new Date(savedAt).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
  const seeded = name === `Seed ${seed}` ? "" : `seed ${seed}, `;
  const kept = kind === "auto" ? "kept by itself" : "saved";
  return `${seeded}${plural(actions, "action")}, at ${clockWords(at)}, ${kept} ${when}`;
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
    if (name !== undefined) void change((keeper) => keeper.runs.rename(run.id, name));
  };
  return (
    <li className="row wrap apart line-below pad-y-2">
      <div className="spreads narrow">
        {isNaming ? (
          <NameForm name={run.name} label={`New name of ${run.name}`} className="line ends" onDone={rename} />
        ) : (
          <p className="strong breaks" id={nameId}>
            {run.name}
          </p>
        )}
        <p className="note">{factsOf(run)}</p>
      </div>
      <div className="line gap-1">
        <Button aria-label={`Open ${run.name}`} onClick={onOpen}>
          <Play size={16} aria-hidden="true" />
          Open
        </Button>
        <IconButton name={`Rename ${run.name}`} Icon={Pencil} size={16} onClick={() => setNaming(!isNaming)} />
        <DeleteButton what={run.name} onDelete={() => void change((keeper) => keeper.runs.delete(run.id))} />
      </div>
    </li>
  );
}

/** The dialog with the runs that are stored in this browser, to open, rename or delete. */
export default function RunsDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const { runs, problem, refusal, complaint, change } = useRuns();
  const last = runs?.find(({ kind }) => kind === "auto");
  const open = (run: StoredRunSummary) => {
    close();
    void attempt(services, async () => {
      const keeper = await keeperOf(services);
      await openStored(services, keeper, run, true);
    });
  };
  return (
    <DialogFrame title="Runs" description={refusal ?? complaint ?? KEPT} wide>
      {last === undefined ? null : (
        <Button kind="main" onClick={() => open(last)}>
          <Play size={16} aria-hidden="true" />
          Continue the last run: {last.name}, at {clockWords(last.at)}
        </Button>
      )}
      {refusal === undefined ? <SaveForm change={change} /> : null}
      {problem === undefined ? null : <FieldProblem>{problem}</FieldProblem>}
      {runs?.length === 0 ? <p className="note">No other runs yet.</p> : null}
      {runs === undefined || runs.length === 0 ? null : (
        <ul className="scrolls line-above" aria-label="Kept runs">
          {runs.map((run) => (
            <RunItem key={run.id} run={run} onOpen={() => open(run)} change={change} />
          ))}
        </ul>
      )}
      <StoredVectorsList />
      <FileButton
        label="Open a file …"
        onFile={(file) => {
          close();
          void openFile(services, file);
        }}
      />
      <p className="note">A scenario or a file of vectors; it can also be dropped anywhere on the page.</p>
    </DialogFrame>
  );
}
