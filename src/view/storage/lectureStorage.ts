/** Stores the state of a lecture as the text of `keptLecture.ts`, so that it continues after its window was closed. */
import { storageHere } from "./storageHere.ts";

const PREFIX = "replicascope-lecture-";

/** Key for the id of a lecture in the state of an entry in the browser's history. */
const MARK = "replicascope-lecture";

/** The stored state of a lecture as text; undefined when there is none. */
export function lectureText(id: string): string | undefined {
  return storageHere()?.getItem(PREFIX + id) ?? undefined;
}

/** Stores the state of a lecture as `text`, and removes lectures that are over. True if the browser has stored it. */
export function storeLecture(id: string, text: string, isOver: (text: string) => boolean): boolean {
  const storage = storageHere();
  if (storage === undefined) return false;
  try {
    const keys = Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? "");
    for (const key of keys) {
      if (key.startsWith(PREFIX) && isOver(storage.getItem(key) ?? "")) storage.removeItem(key);
    }
    storage.setItem(PREFIX + id, text);
    return true;
  } catch {
    return false;
  }
}

/** The id of the lecture in this entry of the browser's history; undefined if there was none, or if it was ended. */
export function markedLecture(): string | undefined {
  const state: unknown = globalThis.history?.state;
  if (typeof state !== "object" || state === null || !(MARK in state)) return undefined;
  const id = state[MARK];
  return typeof id === "string" ? id : undefined;
}

/** Stores the id of a lecture in the present entry of the browser's history. Undefined removes it. */
export function markLecture(id: string | undefined): void {
  history.replaceState({ ...history.state, [MARK]: id }, "");
}
