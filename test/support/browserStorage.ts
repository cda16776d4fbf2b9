// A browser profile for tests of storage: empty databases, a quota, and tabs that hold locks.
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { vi } from "vitest";
import type { LoadedTable } from "../../src/data/datasets/loadedDatasets.ts";
import type { StoredRun } from "../../src/view/storage/storedWork.ts";
import type { RunSaverPlatform } from "../../src/view/ui/shell/share/runSaver.ts";

function createMemoryStorage() {
  const items = new Map<string, string>();
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
    key: (index: number) => [...items.keys()][index] ?? null,
    get length() {
      return items.size;
    },
  };
}

/** Counts the characters of runs and the bytes of vectors. A transaction that aborts gives its space back. */
function trackQuota() {
  let sizes = new Map<string, number>();
  const quota = { limit: Number.POSITIVE_INFINITY, measure: () => [...sizes.values()].reduce((a, b) => a + b, 0) };
  const seen = new WeakSet<IDBTransaction>();
  const change = ({ transaction, name }: IDBObjectStore, key: unknown, size: number) => {
    const before = new Map(sizes);
    if (!seen.has(transaction))
      transaction.addEventListener("abort", () => {
        sizes = before;
      });
    seen.add(transaction);
    sizes.set(`${transaction.db.name} ${name} ${key}`, size);
  };
  const { prototype } = IDBObjectStore;
  const { put, delete: remove } = prototype;
  vi.spyOn(prototype, "put").mockImplementation(function (
    this: IDBObjectStore,
    record: Partial<StoredRun & LoadedTable>,
  ) {
    change(this, record.id ?? record.data?.digest, record.text?.length ?? record.vectors?.byteLength ?? 0);
    if (quota.measure() > quota.limit) throw new DOMException("No space", "QuotaExceededError");
    return put.call(this, record);
  });
  vi.spyOn(prototype, "delete").mockImplementation(function (this: IDBObjectStore, key) {
    change(this, key, 0);
    return remove.call(this, key);
  });
  return quota;
}

/** Replaces the browser's storage with an empty one, until `close` is called. */
export function createProfile() {
  const held = new Set<string>();
  let idCount = 0;
  vi.stubGlobal("indexedDB", new IDBFactory());
  vi.stubGlobal("localStorage", createMemoryStorage());
  vi.stubGlobal("navigator", { locks: { query: async () => ({ held: [...held].map((name) => ({ name })) }) } });
  return {
    quota: trackQuota(),
    /** A reloaded tab passes its former `storage`. */
    openTab(storage = createMemoryStorage()) {
      const ownLocks: string[] = [];
      const request = async (name: string, _: unknown, hold: (lock: Lock | null) => Promise<void>) => {
        if (held.has(name)) return hold(null);
        held.add(name);
        ownLocks.push(name);
        return hold({ name, mode: "exclusive" });
      };
      const freshId = () => {
        idCount += 1;
        return `tab-${idCount}`;
      };
      const platform = { storage, locks: { request }, freshId, requestPersistence: async () => true };
      const close = () => {
        for (const name of ownLocks) held.delete(name);
      };
      return { ...(platform satisfies RunSaverPlatform), close };
    },
    close() {
      vi.restoreAllMocks();
      vi.unstubAllGlobals();
    },
  };
}

export type Profile = ReturnType<typeof createProfile>;
