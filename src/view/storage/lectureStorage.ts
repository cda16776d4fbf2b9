/** Stores a serialized lecture in localStorage, so that it can resume after its window is closed. */

import { readEntryField, writeEntry } from "./historyEntry.ts";
import { tryLocalStorage } from "./safeLocalStorage.ts";

const PREFIX = "replicascope-lecture-";

const HISTORY_STATE_KEY = "replicascope-lecture";

/** The stored state of a lecture as text; undefined when there is none. */
export function loadLectureText(id: string): string | undefined {
  return tryLocalStorage()?.getItem(PREFIX + id) ?? undefined;
}

/** Stores the state of a lecture as `text`, and removes lectures that are over. True if the browser has stored it. */
export function storeLecture(id: string, text: string, hasEnded: (text: string) => boolean): boolean {
  const storage = tryLocalStorage();
  if (storage === undefined) return false;
  try {
    const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? "");
    for (const key of keys) {
      if (key.startsWith(PREFIX) && hasEnded(storage.getItem(key) ?? "")) storage.removeItem(key);
    }
    storage.setItem(PREFIX + id, text);
    return true;
  } catch {
    return false;
  }
}

/** The id of the lecture in this entry of the browser's history; undefined if there was none, or if it was ended. */
export function getHistoryLectureId(): string | undefined {
  const id = readEntryField(HISTORY_STATE_KEY);
  return typeof id === "string" ? id : undefined;
}

/** Stores the id of a lecture in the current entry of the browser's history. Undefined removes it. */
export function setHistoryLectureId(id: string | undefined): void {
  writeEntry({ [HISTORY_STATE_KEY]: id });
}
