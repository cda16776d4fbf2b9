/** The browser's localStorage; undefined when it is forbidden. Callers then have to say what cannot be stored. */
export function storageHere(): Storage | undefined {
  try {
    return globalThis.localStorage;
  } catch {
    return undefined;
  }
}

/** True if the browser refused to store something because it has no more room. */
export function isStorageFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === "QuotaExceededError";
}
