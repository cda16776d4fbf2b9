/** Stores a person's lessons in localStorage. IndexedDB has only runs, so that older pages can still read it. */
import { isStorageFull, storageHere } from "./storageHere.ts";

const PREFIX = "replicascope-lesson-";

export type LessonStorage = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

export interface StoredLesson {
  readonly id: string;
  /** The text of the lesson's scenario file. */
  readonly text: string;
}

export function storedLessons(storage: LessonStorage | undefined = storageHere()): readonly StoredLesson[] {
  if (storage === undefined) return [];
  const keys = Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? "");
  return keys
    .filter((key) => key.startsWith(PREFIX))
    .toSorted()
    .map((key) => ({ id: key.slice(PREFIX.length), text: storage.getItem(key) ?? "" }));
}

/** Stores a lesson in place of that with its id. Returns undefined on success, otherwise the reason and what to do. */
export function storeLesson(
  { id, text }: StoredLesson,
  storage: LessonStorage | undefined = storageHere(),
): string | undefined {
  const rescue = "It is here until this page is closed: download its file.";
  if (storage === undefined) return `This browser keeps no lessons. ${rescue}`;
  try {
    storage.setItem(PREFIX + id, text);
    return undefined;
  } catch (error) {
    const isFull = isStorageFull(error);
    const why = isFull ? "This browser has no more room for lessons." : "This browser does not keep this lesson.";
    return `${why} ${rescue}${isFull ? " Then delete others under Lessons." : ""}`;
  }
}

export function dropLesson(id: string, storage: LessonStorage | undefined = storageHere()): void {
  storage?.removeItem(PREFIX + id);
}
