import { type FormEvent, useEffect, useRef, useState } from "react";
import { fileSize } from "../../../data/fileSize.ts";
import type { LoadedTable } from "../../../data/loaded.ts";
import { MAX_DIMENSION, MAX_ROWS } from "../../../data/readers/table.ts";
import { readOtherwiseNote } from "../../../data/scenarios/wantedData.ts";
import type { WantedData } from "../../../model/protocol/dataset.ts";
import { attempt } from "../../page/attempt.ts";
import { startRun } from "../../page/runChanges.ts";
import { count } from "../../store/format.ts";
import type { LoadRequest, WantedVectors } from "../../store/interfaceState.ts";
import { configForNewRun } from "../../store/roster.ts";
import { OPENING_INSTANT, patchedRun } from "../../store/runChange.ts";
import { useCloseDialog, useServices } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { FieldProblem } from "../controls/Field.tsx";
import { FileButton } from "../controls/FileButton.tsx";
import { InputField } from "../controls/InputField.tsx";
import { ColumnForm } from "./ColumnForm.tsx";
import { Preview } from "./Preview.tsx";
import { storeVectors } from "./storedVectors.ts";
import { type Loading, type Phase, useLoading } from "./useLoading.ts";
import { withVectors } from "./vectorsInUse.ts";

const STAYS =
  "The file stays on this machine: it is read in this browser, which keeps the last two for a reload, and nothing of it is sent anywhere.";

function wantedWords({ by, data }: WantedVectors): string {
  const size = data.bytes === undefined ? "" : ` (${fileSize(data.bytes)})`;
  return `${by} was made with ${data.file}${size}. Open it here to go on.`;
}

function AddressForm({ onAddress }: { readonly onAddress: (address: string) => void }) {
  const [address, setAddress] = useState("");
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const said = address.trim();
    if (said !== "") onAddress(said);
  };
  return (
    <form className="line ends" onSubmit={submit}>
      <InputField
        label="Or a file on this site"
        spellCheck={false}
        placeholder="files/items.jsonl"
        value={address}
        onText={setAddress}
      />
      <Button type="submit" disabled={address.trim() === ""}>
        Fetch it
      </Button>
    </form>
  );
}

interface ChoosingProps {
  readonly loading: Loading;
  readonly phase: Extract<Phase, { kind: "choose" }>;
}

function Choosing({ loading, phase: { problem, remedies = [] } }: ChoosingProps) {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (problem !== undefined) input.current?.focus();
  }, [problem]);
  return (
    <>
      {problem === undefined ? null : <FieldProblem>{problem}</FieldProblem>}
      {remedies.length === 0 ? null : (
        <div className="line wrap last">
          {remedies.map(({ label, choices }) => (
            <Button key={label} onClick={() => loading.readAgain(choices)}>
              {label}
            </Button>
          ))}
        </div>
      )}
      <FileButton
        label={problem === undefined ? "Choose a file …" : "Choose another file …"}
        isMain
        ref={input}
        onFile={loading.openFile}
      />
      <AddressForm onAddress={loading.openAddress} />
      <p className="note">
        Tables of text, JSON, dumps of SQL, NumPy, Parquet, Arrow, .fvecs or .fbin, also in gzip: up to{" "}
        {count(MAX_ROWS)} rows of 384 numbers, or fewer of up to {count(MAX_DIMENSION)}. A file can also be dropped
        anywhere on the page. {STAYS}
      </p>
    </>
  );
}

interface ReadingBarProps extends Pick<Extract<Phase, { kind: "reading" }>, "name" | "share"> {
  readonly onCancel: () => void;
}

function ReadingBar({ name, share, onCancel }: ReadingBarProps) {
  const done = share === undefined ? "" : `${Math.floor(share * 100)} %`;
  const cancel = useRef<HTMLButtonElement>(null);
  useEffect(() => cancel.current?.focus(), []);
  return (
    <div className="rows gap-3">
      {/* Screen readers announce only that the file is being read, not each step of the progress. */}
      <p role="status">Reading {name} …</p>
      <progress className="wide" max={1} value={share} aria-label={`Share of ${name} that is read`} />
      <p aria-hidden="true">{done}</p>
      <Button className="at-start" ref={cancel} onClick={onCancel}>
        Cancel
      </Button>
    </div>
  );
}

/**
 * The table under the digest by which the run looks for its vectors. Its own digest is another one only if this version
 * reads the same file in another way: a different file was refused before.
 */
function asWanted(table: LoadedTable, { digest }: WantedData): LoadedTable {
  return digest === undefined ? table : { ...table, data: { ...table.data, digest } };
}

function useGoOn(wanted: WantedVectors | undefined, phase: Phase): void {
  const services = useServices();
  const close = useCloseDialog();
  const isDone = useRef(false);
  const table = phase.kind === "preview" ? phase.read.table : undefined;
  useEffect(() => {
    if (wanted === undefined || table === undefined || isDone.current) return;
    isDone.current = true;
    close();
    const asked = asWanted(table, wanted.data);
    void attempt(services, async () => {
      await withVectors(services, asked, () => wanted.goOn(asked.data));
      const note = readOtherwiseNote(wanted.data, table.data);
      if (note !== undefined) services.store.getState().notify(note);
    });
    void storeVectors(asked);
  }, [services, wanted, table, close]);
}

function useStart() {
  const services = useServices();
  const close = useCloseDialog();
  return (table: LoadedTable, replicaCount: number) => {
    const config = configForNewRun(services.store.getState());
    if (config === undefined) return;
    close();
    const { data } = table;
    const inputs = patchedRun(config, { dataset: data, replicaCount });
    void attempt(services, () =>
      withVectors(services, table, () =>
        startRun(services, inputs, OPENING_INSTANT, `A run of ${data.file} started. Your run is kept.`),
      ),
    );
    void storeVectors(table);
  };
}

interface LoadDialogProps {
  readonly request: LoadRequest | undefined;
}

/** The dialog that loads a file with vectors in steps: choosing, reading, naming columns, preview. */
export default function LoadDialog({ request }: LoadDialogProps) {
  const loading = useLoading(request);
  const { phase, choices } = loading;
  const wanted = request?.wanted;
  const start = useStart();
  useGoOn(wanted, phase);
  return (
    <DialogFrame
      title={wanted === undefined ? "Your own vectors" : "One file is missing"}
      description={
        wanted === undefined
          ? "A file of embeddings becomes the data set of a new run; the open one is kept, and Undo brings it back."
          : wantedWords(wanted)
      }
      wide
    >
      {phase.kind === "choose" ? <Choosing loading={loading} phase={phase} /> : null}
      {phase.kind === "reading" ? <ReadingBar name={phase.name} share={phase.share} onCancel={loading.cancel} /> : null}
      {phase.kind === "columns" ? (
        <ColumnForm
          problem={phase.problem}
          file={phase.file}
          columns={phase.columns}
          choices={choices}
          backLabel="Another file"
          onRead={loading.readAgain}
          onBack={loading.cancel}
        />
      ) : null}
      {phase.kind === "preview" && wanted === undefined ? (
        <Preview read={phase.read} loading={loading} stays={STAYS} onStart={start} />
      ) : null}
    </DialogFrame>
  );
}
