/** Remembers the chapters that a person finished in this browser, and the guesses, but never if a guess was right. */
import { storageHere, storeHere } from "./storageHere.ts";

const KEY = "replicascope-course";

/** The guesses of a person in each finished chapter, as texts, by the name of the chapter. */
type CourseProgress = Readonly<Record<string, readonly string[]>>;

function isProgress(value: unknown): value is CourseProgress {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  return Object.values(value).every((said) => Array.isArray(said) && said.every((one) => typeof one === "string"));
}

/** The finished chapters; empty when the browser stores nothing, or when the stored text is invalid. */
export function chaptersDone(): CourseProgress {
  try {
    const known: unknown = JSON.parse(storageHere()?.getItem(KEY) ?? "{}");
    return isProgress(known) ? known : {};
  } catch {
    return {};
  }
}

/**
 * Remembers that the chapter `name` was finished, with the `guesses` of the person. Returns true if the browser has
 * stored it.
 */
export function noteChapter(name: string, guesses: readonly string[]): boolean {
  return storeHere(KEY, JSON.stringify({ ...chaptersDone(), [name]: guesses }));
}
