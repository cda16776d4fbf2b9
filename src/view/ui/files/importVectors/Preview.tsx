/** The last import step: shows the file's first rows, how a run will use them, and how much memory they need. */

import { useEffect, useRef, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { initialRowCount, type LoadedTable } from "../../../../data/datasets/loadedDatasets.ts";
import {
  estimateMemoryBytes,
  MAX_REPLICAS_WITHOUT_WARNING,
  needsMuchMemory,
} from "../../../../data/datasets/memoryEstimate.ts";
import { formatFileSize } from "../../../../data/formats/fileSize.ts";
import { findEmbedderDimension } from "../../../../data/texts/textEmbedder.ts";
import type { EmbeddedFile } from "../../../../data/texts/textFile.ts";
import type { SearchIndexConfig } from "../../../../model/protocol/config/config.ts";
import { joinLines } from "../../../narration/search/importedText.ts";
import { formatCount } from "../../../store/format.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { SwitchField } from "../../shared/controls/SwitchField.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { ColumnForm } from "./ColumnForm.tsx";
import { QueryEmbedderFields, TextEmbedderFields } from "./EmbedderFields.tsx";
import type { FileImport, ImportPhase, ParsedFile } from "./useFileImport.ts";

const PREVIEW_ROWS = 5;
const PREVIEW_TEXTS = 3;
const PREVIEW_DIMENSIONS = 3;

function formatNorms(norms: Float64Array): string {
  const sorted = norms.toSorted();
  const [shortest, middle, longest] = [0, sorted.length >> 1, -1].map((index) =>
    (sorted.at(index) ?? 0).toPrecision(3),
  );
  return shortest === longest ? `${middle} in every row` : `${shortest} / ${middle} / ${longest}`;
}

interface FileSummaryProps {
  readonly rowCount: number;
  readonly dimension: number;
  /** Undefined for texts. */
  readonly norms: Float64Array | undefined;
  readonly isSearchableByText: boolean;
  readonly replicaCount: number;
  readonly index: SearchIndexConfig | undefined;
}

function FileSummary({ rowCount, dimension, norms, isSearchableByText, replicaCount, index }: FileSummaryProps) {
  const initial = initialRowCount(rowCount);
  const laterRows = rowCount - initial;
  const writes = [
    ["Preloaded on every replica", `${formatCount(initial)} (the first 90%)`],
    ["Written by the clients", laterRows === 0 ? "none (updates only)" : `${formatCount(laterRows)}, plus updates`],
  ] as const;
  const facts: readonly (readonly [string, string])[] = [
    ["Rows", formatCount(rowCount)],
    ["Dimensions", formatCount(dimension)],
    ...(norms === undefined ? [] : [["Norm (min / median / max)", formatNorms(norms)] as const]),
    ...(isSearchableByText ? [["Other traffic", "off, so that only you change the rows"] as const] : writes),
    [
      `Memory with ${plural(replicaCount, "replica")}`,
      `about ${formatFileSize(estimateMemoryBytes(rowCount, dimension, replicaCount, index))}, briefly twice that`,
    ],
  ];
  return (
    <dl className="stack gap-0">
      {facts.map(([name, value]) => (
        <div key={name} className="gap-1 flex wrap justify-between border-below pad-y-1">
          <dt className="muted">{name}</dt>
          <dd className="tabular-nums">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The first numbers of a row as they are in the file, rounded. */
function formatVectorStart({ data, vectors }: LoadedTable, norm: number, row: number): string {
  const { dimension } = data;
  const first = vectors.slice(row * dimension, row * dimension + Math.min(PREVIEW_DIMENSIONS, dimension));
  const numbers = Array.from(first, (value) => String(Number((value * norm).toPrecision(4))));
  return `${numbers.join("  ")}${dimension > PREVIEW_DIMENSIONS ? " …" : ""}`;
}

function FirstRows({ parsedFile }: { readonly parsedFile: ParsedFile }) {
  const { ids, texts } = "table" in parsedFile ? parsedFile.table : parsedFile.textFile;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
    <section className="overflow-auto flex-none" aria-label="First rows" tabIndex={0}>
      <table className="data-table full-width">
        <caption className="sr-only">First rows</caption>
        <thead>
          <tr>
            <th scope="col">Id</th>
            <th scope="col">{"table" in parsedFile ? "Text" : "Text to embed"}</th>
            {"table" in parsedFile ? <th scope="col">Vector</th> : null}
          </tr>
        </thead>
        <tbody>
          {ids.slice(0, "table" in parsedFile ? PREVIEW_ROWS : PREVIEW_TEXTS).map((id, row) => (
            <tr key={id}>
              <th scope="row" className="mono regular nowrap">
                {id}
              </th>
              <td>
                {texts[row] === "" ? (
                  <span className="note">none</span>
                ) : (
                  <p className="two-lines">{joinLines(texts[row] ?? "")}</p>
                )}
              </td>
              {"table" in parsedFile ? (
                <td className="tabular-nums">{formatVectorStart(parsedFile.table, parsedFile.norms[row] ?? 1, row)}</td>
              ) : null}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function withModelQueries(table: LoadedTable): LoadedTable {
  return { ...table, data: { ...table.data, queryEmbedder: "minilm" } };
}

interface PreviewProps {
  readonly phase: Extract<ImportPhase, { kind: "preview" }>;
  readonly fileImport: FileImport;
  readonly storageNote: string;
  readonly onStart: (embeddedFile: EmbeddedFile, replicaCount: number) => void;
}

export function Preview({
  phase: { parsedFile, problem, recognition },
  fileImport,
  storageNote,
  onStart,
}: PreviewProps) {
  const hasVectors = "table" in parsedFile;
  const embedder = fileImport.usesModel ? "minilm" : "lexical";
  const { columnSummary, columns = [], notes = [] } = hasVectors ? parsedFile : parsedFile.textFile;
  const { file, bytes, rows, dimension, textColumn } = hasVectors
    ? parsedFile.table.data
    : {
        ...parsedFile.textFile.source,
        rows: parsedFile.textFile.ids.length,
        dimension: findEmbedderDimension(embedder, parsedFile.textFile.source),
      };
  const configuredCount = useViewState(({ config }) => config?.cluster.replicaCount ?? MAX_REPLICAS_WITHOUT_WARNING);
  const index = useViewState(({ config }) => config?.cluster.searchIndex);
  const [keepsAllReplicas, setKeepsAllReplicas] = useState(false);
  const [showsColumns, setShowsColumns] = useState(false);
  const isLarge = needsMuchMemory(rows, dimension, configuredCount);
  const replicas = isLarge && !keepsAllReplicas ? MAX_REPLICAS_WITHOUT_WARNING : configuredCount;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!showsColumns) button.current?.focus();
  }, [showsColumns]);
  const start = (): void => {
    if (hasVectors)
      onStart(
        { table: fileImport.usesModel ? withModelQueries(parsedFile.table) : parsedFile.table, truncatedCount: 0 },
        replicas,
      );
    else fileImport.embed(parsedFile.textFile, embedder, (embeddedFile) => onStart(embeddedFile, replicas));
  };
  if (showsColumns) {
    const { parseOptions, rereadFile } = fileImport;
    const goBack = () => setShowsColumns(false);
    return (
      <ColumnForm
        problem={undefined}
        file={file}
        columns={columns}
        parseOptions={{ ...parseOptions, textColumn, content: hasVectors ? "vectors" : "texts" }}
        backLabel="Back"
        onRead={rereadFile}
        onBack={goBack}
      />
    );
  }
  return (
    <>
      <p className="strong wrap-anywhere">
        {file}, {formatFileSize(bytes)}
      </p>
      <FileSummary
        rowCount={rows}
        dimension={dimension}
        norms={hasVectors ? parsedFile.norms : undefined}
        isSearchableByText={!hasVectors || fileImport.usesModel || parsedFile.table.data.queryEmbedder !== undefined}
        replicaCount={replicas}
        index={index}
      />
      {columnSummary === undefined ? null : <p>{columnSummary}</p>}
      {hasVectors && parsedFile.doubt !== undefined ? <p className="strong">{parsedFile.doubt.message}</p> : null}
      {notes.length === 0 ? null : (
        <ul className="pad-x-4 stack gap-1" aria-label="Assumptions and skipped data">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      <FirstRows parsedFile={parsedFile} />
      {isLarge ? (
        <SwitchField
          label={`Keep all ${configuredCount} replicas: about ${formatFileSize(estimateMemoryBytes(rows, dimension, configuredCount, index))}`}
          isOn={keepsAllReplicas}
          onChange={setKeepsAllReplicas}
        />
      ) : null}
      {isLarge && !keepsAllReplicas ? (
        <p className="note">
          A dataset this large starts with {MAX_REPLICAS_WITHOUT_WARNING} replicas to save memory, unless you choose to
          keep all {configuredCount}.
        </p>
      ) : null}
      {hasVectors ? (
        <QueryEmbedderFields
          table={parsedFile.table}
          otherColumns={parsedFile.columnSamples}
          recognition={recognition}
          fileImport={fileImport}
          failure={problem}
        />
      ) : (
        <TextEmbedderFields file={parsedFile.textFile} fileImport={fileImport} failure={problem} />
      )}
      {problem === undefined ? null : <FieldError id="import-problem">{problem}</FieldError>}
      <p className="note">{storageNote}</p>
      <div className="flex wrap push-right">
        {fileImport.hasFile ? <Button onClick={() => setShowsColumns(true)}>Choose columns…</Button> : null}
        <Button onClick={fileImport.changeFile}>Change file</Button>
        <Button
          kind="main"
          ref={button}
          aria-describedby={problem === undefined ? recognition && "recognition" : "import-problem"}
          onClick={start}
        >
          Start the run
        </Button>
      </div>
    </>
  );
}
