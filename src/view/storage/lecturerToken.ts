/**
 * Stores the token that authorizes the lecturer of a class session. Tabs of the same origin share it. It is never
 * included in shared links or saved runs.
 */

import { dropFragment } from "./historyEntry.ts";
import { tryLocalStorage, trySetLocalItem } from "./safeLocalStorage.ts";

const STORAGE_KEY = "replicascope-class-key";

/** Tokens that a newer URL replaced, newest first. That URL may be an old bookmark, so they may still be valid. */
const FALLBACKS_STORAGE_KEY = "replicascope-class-key-fallbacks";
const MAX_FALLBACKS = 4;

function readFallbacks(): readonly string[] {
  return tryLocalStorage()?.getItem(FALLBACKS_STORAGE_KEY)?.split(" ").filter(Boolean) ?? [];
}

/** Holds the token when localStorage is unavailable. */
let inMemoryToken: string | undefined;

export function getLecturerToken(): string | undefined {
  return inMemoryToken ?? tryLocalStorage()?.getItem(STORAGE_KEY) ?? undefined;
}

/** Moves the token from the URL that `--share` printed into storage. */
export function importLecturerTokenFromUrl(): void {
  const key = /^#lead=([0-9a-f]{32})$/.exec(location.hash)?.[1];
  if (key === undefined) return;
  dropFragment();
  const fallbacks = [getLecturerToken(), ...readFallbacks()].filter((token) => token !== undefined && token !== key);
  trySetLocalItem(FALLBACKS_STORAGE_KEY, fallbacks.slice(0, MAX_FALLBACKS).join(" "));
  inMemoryToken = trySetLocalItem(STORAGE_KEY, key) ? undefined : key;
}

/** Replaces a rejected token with the previous token, unless another tab has stored a newer token meanwhile. */
export function discardLecturerToken(refused: string): void {
  if (getLecturerToken() !== refused) return;
  inMemoryToken = undefined;
  const [next, ...otherTokens] = readFallbacks();
  trySetLocalItem(FALLBACKS_STORAGE_KEY, otherTokens.join(" "));
  if (next === undefined) tryLocalStorage()?.removeItem(STORAGE_KEY);
  else trySetLocalItem(STORAGE_KEY, next);
}
