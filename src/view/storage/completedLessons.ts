/** Stores which lessons the user has completed and what they guessed, but not whether the guesses were correct. */
import { tryLocalStorage, trySetLocalItem } from "./safeLocalStorage.ts";

const STORAGE_KEY = "replicascope-course";

/** The user's guesses as text, keyed by lesson name. */
type CompletedLessons = Readonly<Record<string, readonly string[]>>;

function isProgress(value: unknown): value is CompletedLessons {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  return Object.values(value).every(
    (answers) => Array.isArray(answers) && answers.every((answer) => typeof answer === "string"),
  );
}

/** Returns an empty record if storage is unavailable or its content is invalid. */
export function loadCompletedLessons(): CompletedLessons {
  try {
    const stored: unknown = JSON.parse(tryLocalStorage()?.getItem(STORAGE_KEY) ?? "{}");
    return isProgress(stored) ? stored : {};
  } catch {
    return {};
  }
}

/** Marks a lesson as completed. Returns false if that could not be stored. */
export function saveCompletedLesson(name: string, guesses: readonly string[]): boolean {
  return trySetLocalItem(STORAGE_KEY, JSON.stringify({ ...loadCompletedLessons(), [name]: guesses }));
}
