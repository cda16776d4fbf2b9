/** The last import step: shows the file's first rows, how a run will use them, and how much memory they need. */

import { useEffect, useRef, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { formatFileSize } from "../../../../data/fileSize.ts";
import { initialRowCount, type LoadedTable } from "../../../../data/loadedDatasets.ts";
import { estimateMemoryBytes, MAX_REPLICAS_WITHOUT_WARNING, needsMuchMemory } from "../../../../data/memoryEstimate.ts";
import type { SearchIndexConfig } from "../../../../model/protocol/config/config.ts";
import { formatCount } from "../../../store/format.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { SwitchField } from "../../shared/controls/SwitchField.tsx";
import { useView } from "../../shared/hooks/appContext.ts";
import { ColumnForm } from "./ColumnForm.tsx";
import type { FileImport, ParsedVectorFile } from "./useFileImport.ts";

const PREVIEW_ROWS = 5;
const PREVIEW_DIMENSIONS = 3;

function formatNorms(norms: Float64Array): string {
  const sorted = norms.toSorted();
  const [shortest, middle, longest] = [0, sorted.length >> 1, -1].map((at) => (sorted.at(at) ?? 0).toPrecision(3));
  return shortest === longest ? `${middle} in every row` : `${shortest} / ${middle} / ${longest}`;
}

interface FileSummaryProps extends Pick<ParsedVectorFile, "table" | "norms"> {
  readonly replicas: number;
  readonly index: SearchIndexConfig | undefined;
}

function FileSummary({ table, norms, replicas, index }: FileSummaryProps) {
  const { rows, dimension } = table.data;
  const initial = initialRowCount(rows);
  const later = rows - initial;
  const facts: readonly (readonly [string, string])[] = [
    ["Rows", formatCount(rows)],
    ["Dimensions", formatCount(dimension)],
    ["Norm (min / median / max)", formatNorms(norms)],
    ["Preloaded on every replica", `${formatCount(initial)} (the first 90%)`],
    ["Written by the clients", later === 0 ? "none (updates only)" : `${formatCount(later)}, plus updates`],
    [
      `Memory with ${plural(replicas, "replica")}`,
      `about ${formatFileSize(estimateMemoryBytes(rows, dimension, replicas, index))}, briefly twice that`,
    ],
  ];
  return (
    <dl className="rows gap-0">
      {facts.map(([name, value]) => (
        <div key={name} className="gap-1 line wrap apart line-below pad-y-1">
          <dt className="quiet">{name}</dt>
          <dd className="digits">{value}</dd>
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

function FirstRows({ table, norms }: Pick<ParsedVectorFile, "table" | "norms">) {
  const { ids, texts } = table;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
    <section className="scrolls" aria-label="First rows" tabIndex={0}>
      <table className="facts wide">
        <caption className="only-read">First rows</caption>
        <thead>
          <tr>
            <th scope="col">Id</th>
            <th scope="col">Text</th>
            <th scope="col">Vector</th>
          </tr>
        </thead>
        <tbody>
          {ids.slice(0, PREVIEW_ROWS).map((id, row) => (
            <tr key={id}>
              <th scope="row" className="mono plain unbroken">
                {id}
              </th>
              <td>
                {texts[row] === "" ? <span className="note">none</span> : <p className="two-lines">{texts[row]}</p>}
              </td>
              <td className="digits">{formatVectorStart(table, norms[row] ?? 1, row)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface PreviewProps {
  readonly read: ParsedVectorFile;
  readonly loading: FileImport;
  readonly stays: string;
  readonly onStart: (table: LoadedTable, replicaCount: number) => void;
}

export function Preview({ read, loading, stays, onStart }: PreviewProps) {
  const { table, norms, notes = [] } = read;
  const { file, rows, dimension } = table.data;
  const configured = useView(({ config }) => config?.cluster.replicaCount ?? MAX_REPLICAS_WITHOUT_WARNING);
  const index = useView(({ config }) => config?.cluster.searchIndex);
  const [keepsAll, setKeepsAll] = useState(false);
  const [showsColumns, setShowsColumns] = useState(false);
  const isLarge = needsMuchMemory(rows, dimension, configured);
  const replicas = isLarge && !keepsAll ? MAX_REPLICAS_WITHOUT_WARNING : configured;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!showsColumns) button.current?.focus();
  }, [showsColumns]);
  if (showsColumns) {
    const { choices, readAgain } = loading;
    const back = () => setShowsColumns(false);
    return (
      <ColumnForm
        problem={undefined}
        file={file}
        columns={read.columns ?? []}
        choices={choices}
        backLabel="Back"
        onRead={readAgain}
        onBack={back}
      />
    );
  }
  return (
    <>
      <p className="strong breaks">
        {file}, {formatFileSize(table.data.bytes)}
      </p>
      {read.taken === undefined ? null : <p>{read.taken}</p>}
      <FileSummary table={table} norms={norms} replicas={replicas} index={index} />
      {notes.length === 0 ? null : (
        <ul className="pad-x-4 rows gap-1" aria-label="Assumptions and skipped data">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      <FirstRows table={table} norms={norms} />
      {isLarge ? (
        <SwitchField
          label={`Keep all ${configured} replicas: about ${formatFileSize(estimateMemoryBytes(rows, dimension, configured, index))}`}
          on={keepsAll}
          onChange={setKeepsAll}
        />
      ) : null}
      {isLarge && !keepsAll ? (
        <p className="note">
          A dataset this large starts with {MAX_REPLICAS_WITHOUT_WARNING} replicas to save memory, unless you choose to
          keep all {configured}.
        </p>
      ) : null}
      <p className="note">
        You can search by item but not by text, because the model that made these vectors is not available. {stays}
      </p>
      <div className="line wrap last">
        <Button onClick={() => setShowsColumns(true)}>Choose columns…</Button>
        <Button onClick={loading.cancel}>Change file</Button>
        <Button kind="main" ref={button} onClick={() => onStart(table, replicas)}>
          Start the run
        </Button>
      </div>
    </>
  );
}
