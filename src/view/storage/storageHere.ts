/** The browser's localStorage; undefined when it is forbidden. Callers then have to say what cannot be stored. */
export function storageHere(): Storage | undefined {
  try {
    return globalThis.localStorage;
  } catch {
    return undefined;
  }
}

/** Stores `text` in localStorage. Returns false if the browser forbids that, or has no room. */
export function storeHere(key: string, text: string): boolean {
  const storage = storageHere();
  try {
    storage?.setItem(key, text);
    return storage !== undefined;
  } catch (error) {
    console.warn(`This browser does not keep “${key}”.`, error);
    return false;
  }
}

/** True if the browser refused to store something because it has no more room. */
export function isStorageFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === "QuotaExceededError";
}
