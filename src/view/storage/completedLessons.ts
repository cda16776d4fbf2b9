/** Stores which lessons the user has completed and what they guessed, but not whether the guesses were correct. */
import * as z from "zod/mini";
import { trySetLocalItem } from "./safeLocalStorage.ts";
import { loadStoredJson } from "./storedJson.ts";

const STORAGE_KEY = "replicascope-course";

/** The user's guesses as text, keyed by lesson name. Empty if storage is unavailable or its content is invalid. */
export function loadCompletedLessons(): Readonly<Record<string, readonly string[]>> {
  return loadStoredJson(STORAGE_KEY, z.record(z.string(), z.array(z.string()))) ?? {};
}

/** Marks a lesson as completed. Returns false if that could not be stored. */
export function saveCompletedLesson(name: string, guesses: readonly string[]): boolean {
  return trySetLocalItem(STORAGE_KEY, JSON.stringify({ ...loadCompletedLessons(), [name]: guesses }));
}
