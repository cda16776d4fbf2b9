/** The lecturer's key to the room of a class. All tabs of this address share it; no link and no saved run has it. */
import { storageHere, storeHere } from "./storageHere.ts";

const NAME = "replicascope-class-key";

/** The key in a browser that stores nothing. */
let unstored: string | undefined;

export function classKey(): string | undefined {
  return unstored ?? storageHere()?.getItem(NAME) ?? undefined;
}

/** Moves a key from the address, where `--share` has put it, into the storage. */
export function takeClassKey(): void {
  const key = /^#lead=([0-9a-f]{32})$/.exec(location.hash)?.[1];
  if (key === undefined) return;
  history.replaceState(history.state, "", location.pathname + location.search);
  unstored = storeHere(NAME, key) ? undefined : key;
}

/** Forgets a key that the server has refused. A newer one, which another tab has stored meanwhile, stays. */
export function forgetClassKey(refused: string): void {
  if (classKey() !== refused) return;
  unstored = undefined;
  storageHere()?.removeItem(NAME);
}
