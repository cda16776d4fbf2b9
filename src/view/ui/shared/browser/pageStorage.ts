import { WorkStorage } from "../../../storage/workStorage.ts";
import type { ViewStore } from "../../../store/viewStore.ts";

const storages = new WeakMap<ViewStore, Promise<WorkStorage>>();

/** Returns the page's connection to the stored runs and imports, and opens it on the first call. */
export function getWorkStorage(store: ViewStore): Promise<WorkStorage> {
  let storage = storages.get(store);
  if (storage === undefined) {
    storage = WorkStorage.open(store.getState().notifyUntilDismissed);
    storages.set(store, storage);
    // Do not cache a failure, because the user may allow storage later.
    storage.catch(() => storages.delete(store));
  }
  return storage;
}
