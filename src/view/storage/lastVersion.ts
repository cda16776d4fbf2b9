/** Remembers the version of the page that this browser opened last, by the address of the page's first script. */
import { storageHere, storeHere } from "./storageHere.ts";

/** The key contains the page's folder, because another folder on the same host may have another version. */
function keyOf(script: string): string {
  return `replicascope-version ${new URL(".", script).pathname}`;
}

/**
 * True if this browser last opened another version of the page. `script` is the address of the page's first script,
 * which is different in each version. False on a first visit.
 */
export function isOtherVersion(script: string): boolean {
  const last = storageHere()?.getItem(keyOf(script)) ?? script;
  return last !== script;
}

/** Remembers this version of the page, by the address of its first `script`. */
export function rememberVersion(script: string): void {
  storeHere(keyOf(script), script);
}
