/** Stores custom lessons in localStorage. */
import { isStorageFull, tryLocalStorage } from "./safeLocalStorage.ts";

const PREFIX = "replicascope-lesson-";

export type LessonStorage = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

export interface StoredLesson {
  readonly id: string;
  /** The text of the lesson's scenario file. */
  readonly text: string;
}

export function loadStoredLessons(storage: LessonStorage | undefined = tryLocalStorage()): readonly StoredLesson[] {
  if (storage === undefined) return [];
  const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? "");
  return keys
    .filter((key) => key.startsWith(PREFIX))
    .toSorted()
    .map((key) => ({ id: key.slice(PREFIX.length), text: storage.getItem(key) ?? "" }));
}

/** Saves a lesson, overwriting any with the same id. Returns an error message, or undefined on success. */
export function storeLesson(
  { id, text }: StoredLesson,
  storage: LessonStorage | undefined = tryLocalStorage(),
): string | undefined {
  const advice = "Download its file, or it will be lost when you close this page or edit another lesson.";
  if (storage === undefined) return `This browser cannot save lessons. ${advice}`;
  try {
    storage.setItem(PREFIX + id, text);
    return undefined;
  } catch (error) {
    const isFull = isStorageFull(error);
    const reason = isFull ? "This browser has no space left for lessons." : "This browser could not save this lesson.";
    return `${reason} ${advice}${isFull ? " Then delete others under Lessons." : ""}`;
  }
}

export function deleteStoredLesson(id: string, storage: LessonStorage | undefined = tryLocalStorage()): void {
  storage?.removeItem(PREFIX + id);
}
