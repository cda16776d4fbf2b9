/** Remembers which parts of the page a person has opened, so that they are open on the next visit. */
import { storageHere, storeHere } from "./storageHere.ts";

const KEY = "replicascope-opened";

/** The open parts of the page: all, the side panel, and the time panel at the foot. `keys`: letters are shortcuts. */
export interface Opened {
  readonly all: boolean;
  readonly panel: boolean;
  readonly foot: boolean;
  readonly keys: boolean;
}

/** The open parts of the page on a first visit. */
const NOTHING: Opened = { all: false, panel: false, foot: false, keys: true };

/** The parts of the page that were open at the last visit. The stored text lists their names. */
export function openedHere(): Opened {
  const text = storageHere()?.getItem(KEY) ?? undefined;
  if (text === undefined) return NOTHING;
  const on = new Set(text.split(" "));
  return { all: on.has("all"), panel: on.has("panel"), foot: on.has("foot"), keys: on.has("keys") };
}

/** True if this browser has stored open parts, or if it can store nothing: else every visit would seem the first. */
export function hasOpened(): boolean {
  const storage = storageHere();
  return storage === undefined || storage.getItem(KEY) !== null;
}

/** Stores which parts of the page are open. If the browser refuses, the next visit looks like the first one. */
export function storeOpened(now: Opened): void {
  const on = Object.entries(now).flatMap(([name, isOn]) => (isOn ? [name] : []));
  storeHere(KEY, on.join(" "));
}
