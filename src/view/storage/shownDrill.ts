/** Keeps the link to the drill whose table or run this tab shows, so that a reload can reopen the table. */
import { trySessionStorage } from "./tabId.ts";

const STORAGE_KEY = "replicascope-drill";

/** The link's fragment, or undefined if the tab showed no table. */
export function loadShownDrill(): string | undefined {
  return trySessionStorage()?.getItem(STORAGE_KEY) ?? undefined;
}

export function saveShownDrill(fragment: string | undefined): void {
  try {
    if (fragment === undefined) trySessionStorage()?.removeItem(STORAGE_KEY);
    else trySessionStorage()?.setItem(STORAGE_KEY, fragment);
  } catch {
    // If the storage is full or forbidden, a reload shows the stage, and the autosave reports the problem.
  }
}
