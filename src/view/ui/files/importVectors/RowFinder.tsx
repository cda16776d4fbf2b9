/** An autocomplete field that finds imported rows by part of their id or text. */
import { type KeyboardEvent, useDeferredValue, useId, useMemo, useRef, useState } from "react";
import { type FoundRows, findRows } from "../../../../data/datasets/findRows.ts";
import { getLoadedDataset, isDatasetInMemory } from "../../../../data/datasets/loadedDatasets.ts";
import type { DatasetItem, ImportedDataset } from "../../../../model/protocol/dataset.ts";
import { joinLines } from "../../../narration/search/importedText.ts";
import { useSearchFocus } from "../../shared/controls/useSearchFocus.ts";

const MAX_SUGGESTIONS = 8;

interface RowFinderProps {
  readonly data: ImportedDataset;
  readonly label: string;
  /** True to offer rows before anything was typed. */
  readonly showsInitialRows: boolean;
  /** A counter of focus requests. The field takes focus whenever it changes. */
  readonly focusRequests?: number;
  readonly onChoose: (row: DatasetItem) => void;
}

/** Arrow keys move the focus between the field and the rows, without scrolling the page. */
function moveInRows(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined) return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("input, .row-finder-row")];
  const index = stops.findIndex((stop) => stop.matches(":focus"));
  event.preventDefault();
  stops[Math.min(Math.max(0, index + step), stops.length - 1)]?.focus();
}

/** Enter selects the best match. */
export function RowFinder({ data, label, showsInitialRows, focusRequests = 0, onChoose }: RowFinderProps) {
  const id = useId();
  const [text, setText] = useState("");
  const query = useDeferredValue(text);
  const shouldSearch = showsInitialRows || query.trim() !== "";
  const matches = useMemo(
    () =>
      shouldSearch && isDatasetInMemory(data) ? findRows(getLoadedDataset(data), query, MAX_SUGGESTIONS) : undefined,
    [data, query, shouldSearch],
  );
  const field = useRef<HTMLInputElement>(null);
  const holder = useSearchFocus<HTMLDivElement>(focusRequests, (buffered) => setText(buffered.text));
  const choose = (row: DatasetItem, viaKeyboard: boolean) => {
    setText("");
    // After a key press the field gets the focus, because the list may disappear. After a click it does not, because it
    // would then catch the page's shortcuts.
    if (viaKeyboard) field.current?.focus();
    onChoose(row);
  };
  const chooseLikeliest = () => {
    const likeliest =
      text.trim() !== "" && isDatasetInMemory(data) ? findRows(getLoadedDataset(data), text, 1).rows[0] : undefined;
    if (likeliest !== undefined) choose(likeliest, true);
  };
  return (
    <div ref={holder} role="search" className="stack gap-1 one-column" onKeyDown={moveInRows}>
      <label className="small muted" htmlFor={id}>
        {label}
      </label>
      <input
        ref={field}
        id={id}
        className="field-input"
        type="text"
        autoComplete="off"
        spellCheck={false}
        placeholder="Filter by text or id"
        value={text}
        onChange={({ target }) => setText(target.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter") return;
          // Enter must not submit a form around the field.
          event.preventDefault();
          chooseLikeliest();
        }}
      />
      {matches === undefined ? null : <Suggestions matches={matches} onChoose={choose} />}
    </div>
  );
}

interface SuggestionsProps {
  readonly matches: FoundRows;
  readonly onChoose: (row: DatasetItem, viaKeyboard: boolean) => void;
}

function Suggestions({ matches, onChoose }: SuggestionsProps) {
  const { rows, hasMore } = matches;
  return (
    <>
      <ul className="stack gap-0 one-column" aria-label="Matching items">
        {rows.map((row) => (
          <li key={row.id}>
            <button
              type="button"
              className="row-finder-row column full-width rounded pad-y-1 pad-x-2"
              onClick={({ detail }) => onChoose(row, detail === 0)}
            >
              <span className="truncate small mono">{row.id}</span>
              <span className="truncate muted">{joinLines(row.drafts[0]?.text ?? "")}</span>
            </button>
          </li>
        ))}
      </ul>
      <p className="note" role="status">
        {rows.length === 0
          ? "No item’s text or id matches."
          : hasMore
            ? "More items match. Type to narrow the list."
            : ""}
      </p>
    </>
  );
}
