/**
 * The dialog for importing vectors or texts: choose a file, name its columns if necessary, preview it and start a run.
 * If an existing run needs the file, the dialog resumes that run instead.
 */

import { type FormEvent, useEffect, useRef, useState } from "react";
import type { LoadedTable } from "../../../../data/datasets/loadedDatasets.ts";
import { formatFileSize } from "../../../../data/formats/fileSize.ts";
import { MAX_DIMENSION, MAX_ROWS } from "../../../../data/readers/vectorTable.ts";
import { describeParsingChange } from "../../../../data/scenarios/requiredDataFile.ts";
import { EMBEDDERS } from "../../../../data/texts/textEmbedder.ts";
import { describeTruncatedTexts, type EmbeddedFile } from "../../../../data/texts/textFile.ts";
import type { RequiredDataset } from "../../../../model/protocol/dataset.ts";
import type { Intention } from "../../../controllers/intentions/intention.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { setTextQuery } from "../../../controllers/search/search.ts";
import { formatCount } from "../../../store/format.ts";
import type { RequiredVectors, VectorImportRequest } from "../../../store/layout/dialogs.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { FileButton } from "../../shared/controls/FileButton.tsx";
import { InputField } from "../../shared/controls/InputField.tsx";
import { type AppServices, useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";
import { ColumnForm } from "./ColumnForm.tsx";
import { EncodingQuestion } from "./EncodingQuestion.tsx";
import { ImportProgress } from "./ImportProgress.tsx";
import { Preview } from "./Preview.tsx";
import { storeVectors } from "./storedVectors.ts";
import { type FileImport, type ImportPhase, useFileImport } from "./useFileImport.ts";
import { withVectors } from "./vectorsInUse.ts";

const PRIVACY_NOTE =
  "Your file is never uploaded. It is read in this browser, which keeps it for as long as a saved run or lesson uses it.";

function describeMissingFile({ sourceName, data }: RequiredVectors): string {
  const size = data.bytes === undefined ? "" : ` (${formatFileSize(data.bytes)})`;
  const model =
    data.embedder === "minilm"
      ? ` The page then loads ${EMBEDDERS.minilm.label} to embed the texts. A copy from “Save with vectors” needs no model.`
      : "";
  return `${sourceName} was made with ${data.file}${size}. Open that file to continue.${model}`;
}

function AddressForm({ onAddress }: { readonly onAddress: (address: string) => void }) {
  const [address, setAddress] = useState("");
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const url = address.trim();
    if (url !== "") onAddress(url);
  };
  return (
    <form className="flex items-end" onSubmit={submit}>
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
  readonly fileImport: FileImport;
  readonly phase: Extract<ImportPhase, { kind: "choose" }>;
}

function ChooseFileStep({ fileImport, phase: { problem, remedies = [] } }: ChooseFileStepProps) {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (problem !== undefined) input.current?.focus();
  }, [problem]);
  return (
    <>
      {problem === undefined ? null : <FieldError>{problem}</FieldError>}
      {remedies.length === 0 ? null : (
        <div className="flex wrap push-right">
          {remedies.map(({ label, parseOptions }) => (
            <Button key={label} onClick={() => fileImport.rereadFile(parseOptions)}>
              {label}
            </Button>
          ))}
        </div>
      )}
      <FileButton
        label={problem === undefined ? "Choose a file…" : "Choose another file…"}
        isPrimary
        ref={input}
        onFile={fileImport.openFile}
      />
      <AddressForm onAddress={fileImport.openAddress} />
      <p className="note">
        Supports FAQs in Markdown or plain text, lists with one item on each line, delimited text, JSON, SQL dumps,
        NumPy, Parquet, Arrow, .fvecs and .fbin, optionally gzipped. The limit is {formatCount(MAX_ROWS)} texts or
        vectors of 384 dimensions, or fewer vectors of up to {formatCount(MAX_DIMENSION)}. You can also drop a file
        anywhere on the page. {PRIVACY_NOTE}
      </p>
    </>
  );
}

/**
 * Gives the table the digest that the run expects. The digests differ only if this version parses the same file
 * differently, because a different file has already been rejected.
 */
function withExpectedDigest(table: LoadedTable, { digest }: RequiredDataset): LoadedTable {
  return digest === undefined ? table : { ...table, data: { ...table.data, digest } };
}

function resumeRun(services: AppServices, required: RequiredVectors, table: LoadedTable): void {
  const checked = withExpectedDigest(table, required.data);
  void notifyOnError(services, async () => {
    await storeVectors(services, checked);
    await withVectors(services, checked, () => required.resume(checked.data));
    const note = describeParsingChange(required.data, table.data);
    if (note !== undefined) services.store.getState().notify(note);
  });
}

/** Asks the present query again in the next run, so that the user sees what the other embedder finds. */
function keepQuery(services: AppServices): void {
  const { query, runId } = services.store.getState();
  if (query.text === "") return;
  const stop = services.store.subscribe((state) => {
    if (state.runId === runId) return;
    stop();
    void setTextQuery(services, query.text);
  });
}

interface ImportDialogProps {
  readonly request: VectorImportRequest | undefined;
  /** Starts a run with the import and closes the dialog. `warning` is shown once the run is open. */
  readonly startRun: Intention<[table: LoadedTable, replicaCount: number, warning?: string]>;
}

export default function ImportDialog({ request, startRun }: ImportDialogProps) {
  const services = useServices();
  const close = useCloseDialog();
  const required = request?.required;
  const fileImport = useFileImport(request, (table) => {
    close();
    if (required !== undefined) resumeRun(services, required, table);
  });
  const [isStarting, setStarting] = useState(false);
  const start = async ({ table, truncatedCount }: EmbeddedFile, replicaCount: number): Promise<void> => {
    setStarting(true);
    if (!fileImport.hasFile) keepQuery(services);
    await storeVectors(services, table);
    await startRun(services, table, replicaCount, describeTruncatedTexts(truncatedCount));
    setStarting(false);
  };
  const { task, parseOptions } = fileImport;
  const phase = task === undefined && !isStarting ? fileImport.phase : undefined;
  return (
    <DialogFrame
      title={required === undefined ? "Import vectors or texts" : "A file is missing"}
      description={
        required === undefined
          ? "Start a new run with your own texts or embeddings as its dataset. Undo restores the current run."
          : describeMissingFile(required)
      }
      wide
    >
      {phase?.kind === "choose" ? <ChooseFileStep fileImport={fileImport} phase={phase} /> : null}
      {task === undefined ? null : <ImportProgress task={task} onCancel={fileImport.cancel} />}
      {isStarting ? <p role="status">Saving the import…</p> : null}
      {phase?.kind === "encoding" ? (
        <EncodingQuestion
          problem={phase.problem}
          onRead={(encoding) => fileImport.rereadFile({ ...parseOptions, encoding })}
          onBack={fileImport.changeFile}
        />
      ) : null}
      {phase?.kind === "columns" ? (
        <ColumnForm
          problem={phase.problem}
          file={phase.file}
          columns={phase.columns}
          parseOptions={parseOptions}
          backLabel="Change file"
          onRead={fileImport.rereadFile}
          onBack={fileImport.changeFile}
        />
      ) : null}
      {phase?.kind === "preview" ? (
        <Preview
          phase={phase}
          fileImport={fileImport}
          storageNote={PRIVACY_NOTE}
          onStart={(file, count) => void start(file, count)}
        />
      ) : null}
    </DialogFrame>
  );
}
