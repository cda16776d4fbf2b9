/**
 * The dialog for importing vectors: choose a file, read it, name its columns if necessary, preview it and start a run.
 * If an existing run needs the file, the dialog resumes that run instead.
 */
import { type FormEvent, useEffect, useRef, useState } from "react";
import { formatFileSize } from "../../../../data/fileSize.ts";
import type { LoadedTable } from "../../../../data/loadedDatasets.ts";
import { MAX_DIMENSION, MAX_ROWS } from "../../../../data/readers/vectorTable.ts";
import { describeParsingChange } from "../../../../data/scenarios/requiredDataFile.ts";
import type { RequiredDataset } from "../../../../model/protocol/dataset.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { startRun } from "../../../controllers/runLifecycle.ts";
import { formatCount } from "../../../store/format.ts";
import { configForNewRun } from "../../../store/membership/membershipView.ts";
import { createPatchedRun, INITIAL_PLAYHEAD_TIME } from "../../../store/runInputs.ts";
import type { RequiredVectors, VectorImportRequest } from "../../../store/uiState.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { FileButton } from "../../shared/controls/FileButton.tsx";
import { InputField } from "../../shared/controls/InputField.tsx";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";
import { ColumnForm } from "./ColumnForm.tsx";
import { Preview } from "./Preview.tsx";
import { storeVectors } from "./storedVectors.ts";
import { type FileImport, type ImportPhase, useFileImport } from "./useFileImport.ts";
import { withVectors } from "./vectorsInUse.ts";

const PRIVACY_NOTE =
  "Your file is never uploaded. It is read in this browser, which keeps the last two files so that they survive a reload.";

function describeMissingFile({ by, data }: RequiredVectors): string {
  const size = data.bytes === undefined ? "" : ` (${formatFileSize(data.bytes)})`;
  return `${by} was made with ${data.file}${size}. Open that file to continue.`;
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
        label="Or load a file from this site"
        spellCheck={false}
        placeholder="files/items.jsonl"
        value={address}
        onText={setAddress}
      />
      <Button type="submit" disabled={address.trim() === ""}>
        Load
      </Button>
    </form>
  );
}

interface ChooseFileStepProps {
  readonly loading: FileImport;
  readonly phase: Extract<ImportPhase, { kind: "choose" }>;
}

function ChooseFileStep({ loading, phase: { problem, remedies = [] } }: ChooseFileStepProps) {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (problem !== undefined) input.current?.focus();
  }, [problem]);
  return (
    <>
      {problem === undefined ? null : <FieldError>{problem}</FieldError>}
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
        label={problem === undefined ? "Choose a file…" : "Choose another file…"}
        isMain
        ref={input}
        onFile={loading.openFile}
      />
      <AddressForm onAddress={loading.openAddress} />
      <p className="note">
        Supports delimited text, JSON, SQL dumps, NumPy, Parquet, Arrow, .fvecs and .fbin, optionally gzipped. The limit
        is {formatCount(MAX_ROWS)} rows of 384 dimensions, or fewer rows of up to {formatCount(MAX_DIMENSION)}. You can
        also drop a file anywhere on the page. {PRIVACY_NOTE}
      </p>
    </>
  );
}

interface ReadingBarProps extends Pick<Extract<ImportPhase, { kind: "reading" }>, "name" | "share"> {
  readonly onCancel: () => void;
}

function ReadingBar({ name, share, onCancel }: ReadingBarProps) {
  const done = share === undefined ? "" : `${Math.floor(share * 100)}%`;
  const cancel = useRef<HTMLButtonElement>(null);
  useEffect(() => cancel.current?.focus(), []);
  return (
    <div className="rows gap-3">
      {/* Screen readers announce only that the file is being read, not each step of the progress. */}
      <p role="status">Reading {name}…</p>
      <progress className="wide" max={1} value={share} aria-label={`Progress reading ${name}`} />
      <p aria-hidden="true">{done}</p>
      <Button className="at-start" ref={cancel} onClick={onCancel}>
        Cancel
      </Button>
    </div>
  );
}

/**
 * Gives the table the digest that the run expects. The digests differ only if this version parses the same file
 * differently, because a different file has already been rejected.
 */
function withExpectedDigest(table: LoadedTable, { digest }: RequiredDataset): LoadedTable {
  return digest === undefined ? table : { ...table, data: { ...table.data, digest } };
}

function useResumeRun(wanted: RequiredVectors | undefined, phase: ImportPhase): void {
  const services = useServices();
  const close = useCloseDialog();
  const isDone = useRef(false);
  const table = phase.kind === "preview" ? phase.read.table : undefined;
  useEffect(() => {
    if (wanted === undefined || table === undefined || isDone.current) return;
    isDone.current = true;
    close();
    const asked = withExpectedDigest(table, wanted.data);
    void notifyOnError(services, async () => {
      await withVectors(services, asked, () => wanted.goOn(asked.data));
      const note = describeParsingChange(wanted.data, table.data);
      if (note !== undefined) services.store.getState().notify(note);
    });
    void storeVectors(asked);
  }, [services, wanted, table, close]);
}

function useStartRun() {
  const services = useServices();
  const close = useCloseDialog();
  return (table: LoadedTable, replicaCount: number) => {
    const config = configForNewRun(services.store.getState());
    if (config === undefined) return;
    close();
    const { data } = table;
    const run = services.store.getState().sharded === undefined ? "a run" : "an unsharded run";
    const inputs = createPatchedRun(config, { dataset: data, replicaCount });
    void notifyOnError(services, () =>
      withVectors(services, table, () =>
        startRun(
          services,
          inputs,
          INITIAL_PLAYHEAD_TIME,
          `Started ${run} with ${data.file}. Your previous run is kept.`,
        ),
      ),
    );
    void storeVectors(table);
  };
}

interface ImportDialogProps {
  readonly request: VectorImportRequest | undefined;
}

export default function ImportDialog({ request }: ImportDialogProps) {
  const loading = useFileImport(request);
  const { phase, choices } = loading;
  const wanted = request?.wanted;
  const start = useStartRun();
  useResumeRun(wanted, phase);
  return (
    <DialogFrame
      title={wanted === undefined ? "Import vectors" : "A file is missing"}
      description={
        wanted === undefined
          ? "Start a new run with your own embeddings as its dataset. Undo restores the current run."
          : describeMissingFile(wanted)
      }
      wide
    >
      {phase.kind === "choose" ? <ChooseFileStep loading={loading} phase={phase} /> : null}
      {phase.kind === "reading" ? <ReadingBar name={phase.name} share={phase.share} onCancel={loading.cancel} /> : null}
      {phase.kind === "columns" ? (
        <ColumnForm
          problem={phase.problem}
          file={phase.file}
          columns={phase.columns}
          choices={choices}
          backLabel="Change file"
          onRead={loading.readAgain}
          onBack={loading.cancel}
        />
      ) : null}
      {phase.kind === "preview" && wanted === undefined ? (
        <Preview read={phase.read} loading={loading} stays={PRIVACY_NOTE} onStart={start} />
      ) : null}
    </DialogFrame>
  );
}
