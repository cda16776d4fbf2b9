/** Remembers which of the stored lessons the user is writing. A new tab takes the one that was edited last. */
import { loadStoredLessons, type StoredLesson } from "./lessonStorage.ts";
import { tryLocalStorage } from "./safeLocalStorage.ts";
import { trySessionStorage } from "./tabId.ts";

const STORAGE_KEY = "replicascope-unfinished-lesson";

export function loadUnfinishedLesson(): StoredLesson | undefined {
  const id = trySessionStorage()?.getItem(STORAGE_KEY) ?? tryLocalStorage()?.getItem(STORAGE_KEY);
  return loadStoredLessons().find((lesson) => lesson.id === id);
}

export function markUnfinishedLesson(id: string | undefined): void {
  try {
    for (const storage of [trySessionStorage(), tryLocalStorage()]) storage?.setItem(STORAGE_KEY, id ?? "");
  } catch (error) {
    // The lesson itself reports whether it is saved, and it can still be continued from the catalog.
    console.warn(`This browser could not save “${STORAGE_KEY}”.`, error);
  }
}
