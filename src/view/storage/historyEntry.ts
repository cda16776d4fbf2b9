/**
 * Reads and writes the current entry of the browser's history. Every write must go through this file, because the page
 * needs the latest content of an entry after the browser has left it.
 */

type EntryFields = Readonly<Record<string, unknown>>;

export interface HistoryEntry {
  readonly fields: EntryFields;
  readonly url: string;
}

let lastWritten: HistoryEntry | undefined;

export function readEntryField(key: string): unknown {
  return globalThis.history?.state?.[key];
}

/** Changes the current entry, or with "pushState" adds a changed copy of it. */
export function writeEntry(
  changes: EntryFields,
  url: string = location.href,
  method: "replaceState" | "pushState" = "replaceState",
): void {
  const fields = { ...history.state, ...changes };
  history[method](fields, "", url);
  lastWritten = { fields, url };
}

export function getLastWrittenEntry(): HistoryEntry | undefined {
  return lastWritten;
}

export function dropFragment(): void {
  writeEntry({}, location.pathname + location.search);
}
