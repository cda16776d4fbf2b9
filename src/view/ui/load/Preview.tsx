import { useEffect, useRef, useState } from "react";
import { fileSize } from "../../../data/fileSize.ts";
import { initialRows, type LoadedTable } from "../../../data/loaded.ts";
import { FEW_REPLICAS, memoryNeed, needsMuchMemory } from "../../../data/memoryNeed.ts";
import type { SearchIndexConfig } from "../../../model/protocol/config.ts";
import { count, plural } from "../../store/format.ts";
import { useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { SwitchField } from "../controls/SwitchField.tsx";
import { ColumnForm } from "./ColumnForm.tsx";
import type { Loading, ReadFile } from "./useLoading.ts";

/** Limits for the number of displayed rows, and of displayed numbers in each. */
const SHOWN = 5;
const NUMBERS_SHOWN = 3;

function lengthsText(norms: Float64Array): string {
  const sorted = norms.toSorted();
  const [shortest, middle, longest] = [0, sorted.length >> 1, -1].map((at) => (sorted.at(at) ?? 0).toPrecision(3));
  return shortest === longest ? `${middle} in every row` : `${shortest} / ${middle} / ${longest}`;
}

interface FactsProps extends Pick<ReadFile, "table" | "norms"> {
  readonly replicas: number;
  readonly index: SearchIndexConfig | undefined;
}

function Facts({ table, norms, replicas, index }: FactsProps) {
  const { rows, dimension } = table.data;
  const initial = initialRows(rows);
  const later = rows - initial;
  const facts: readonly (readonly [string, string])[] = [
    ["Rows", count(rows)],
    ["Numbers in each", count(dimension)],
    ["Length, least / median / most", lengthsText(norms)],
    ["On every replica from the start", `${count(initial)} (the first 90 %)`],
    ["Written by the clients", later === 0 ? "none: they only write rows again" : `${count(later)}, and rows again`],
    [
      `Memory with ${plural(replicas, "replica")}`,
      `about ${fileSize(memoryNeed(rows, dimension, replicas, index))}, for a moment twice as much`,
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
function numbersOf({ data, vectors }: LoadedTable, norm: number, row: number): string {
  const { dimension } = data;
  const first = vectors.slice(row * dimension, row * dimension + Math.min(NUMBERS_SHOWN, dimension));
  const numbers = Array.from(first, (value) => String(Number((value * norm).toPrecision(4))));
  return `${numbers.join("  ")}${dimension > NUMBERS_SHOWN ? " …" : ""}`;
}

function FirstRows({ table, norms }: Pick<ReadFile, "table" | "norms">) {
  const { ids, texts } = table;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
    <section className="scrolls" aria-label="The first rows" tabIndex={0}>
      <table className="facts wide">
        <caption className="only-read">The first rows</caption>
        <thead>
          <tr>
            <th scope="col">Id</th>
            <th scope="col">Text</th>
            <th scope="col">Numbers</th>
          </tr>
        </thead>
        <tbody>
          {ids.slice(0, SHOWN).map((id, row) => (
            <tr key={id}>
              <th scope="row" className="mono plain unbroken">
                {id}
              </th>
              <td>
                {texts[row] === "" ? <span className="note">none</span> : <p className="two-lines">{texts[row]}</p>}
              </td>
              <td className="digits">{numbersOf(table, norms[row] ?? 1, row)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface PreviewProps {
  readonly read: ReadFile;
  readonly loading: Loading;
  readonly stays: string;
  readonly onStart: (table: LoadedTable, replicaCount: number) => void;
}

/** The preview of a file with vectors: its first rows, their use in a run, and the memory that they need. */
export function Preview({ read, loading, stays, onStart }: PreviewProps) {
  const { table, norms, notes = [] } = read;
  const { file, rows, dimension } = table.data;
  const configured = useView(({ config }) => config?.cluster.replicaCount ?? FEW_REPLICAS);
  const index = useView(({ config }) => config?.cluster.searchIndex);
  const [keepsAll, setKeepsAll] = useState(false);
  const [showsColumns, setShowsColumns] = useState(false);
  const isLarge = needsMuchMemory(rows, dimension, configured);
  const replicas = isLarge && !keepsAll ? FEW_REPLICAS : configured;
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
        {file}, {fileSize(table.data.bytes)}
      </p>
      {read.taken === undefined ? null : <p>{read.taken}</p>}
      <Facts table={table} norms={norms} replicas={replicas} index={index} />
      {notes.length === 0 ? null : (
        <ul className="pad-x-4 rows gap-1" aria-label="What was guessed and left out">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      <FirstRows table={table} norms={norms} />
      {isLarge ? (
        <SwitchField
          label={`Keep all ${configured} replicas: about ${fileSize(memoryNeed(rows, dimension, configured, index))}`}
          on={keepsAll}
          onChange={setKeepsAll}
        />
      ) : null}
      {isLarge && !keepsAll ? (
        <p className="note">
          So many vectors start with {FEW_REPLICAS} replicas, unless you say that {configured} may take what they need.
        </p>
      ) : null}
      <p className="note">
        Search works by item: the model that made these vectors is not here, so words cannot be turned into one. {stays}
      </p>
      <div className="line wrap last">
        <Button onClick={() => setShowsColumns(true)}>Other columns …</Button>
        <Button onClick={loading.cancel}>Another file</Button>
        <Button kind="main" ref={button} onClick={() => onStart(table, replicas)}>
          Start the run
        </Button>
      </div>
    </>
  );
}
