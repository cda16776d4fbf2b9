/** Deletes the drill's stored results. It is apart from `trialStorage.ts`, so that saving runs does not download that file. */

export const TRIAL_DATABASE_NAME = "replicascope-trials";

/** Returns false if there was nothing to delete, or if the database cannot be deleted now. */
export function dropStoredTrials(): Promise<boolean> {
  return new Promise((resolve) => {
    const request = indexedDB.deleteDatabase(TRIAL_DATABASE_NAME);
    request.onsuccess = (event) => resolve(event instanceof IDBVersionChangeEvent && event.oldVersion > 0);
    request.onerror = () => resolve(false);
    request.onblocked = () => resolve(false);
  });
}
