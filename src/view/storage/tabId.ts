/**
 * Determines the id of this tab, so that two tabs never write the same autosave. The id survives a reload. Each tab
 * holds a lock on its id, so a duplicated tab notices that the original has it, and takes a new one. Each entry of the
 * browser's history has the id too, so that back and forward find the run that was open there.
 */

import { readEntryField, writeEntry } from "./historyEntry.ts";

export const TAB_ID_KEY = "replicascope-tab";

const LOCK_PREFIX = "replicascope-";

/** What a tab needs of the browser's lock manager. `holdLock` gets null at once if another tab has the lock. */
interface TabLocks {
  readonly request: (
    name: string,
    options: { readonly ifAvailable: true },
    holdLock: (lock: Lock | null) => Promise<void>,
  ) => Promise<unknown>;
}

/** The parts of the browser that a tab needs; undefined when the browser lacks or forbids them. */
export interface TabPlatform {
  readonly storage: Pick<Storage, "getItem" | "setItem"> | undefined;
  readonly locks: TabLocks | undefined;
  readonly freshId: () => string;
}

/** A random id. `crypto.randomUUID` does not exist on pages that come over plain http from another computer. */
export function createRandomId(): string {
  return Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join("-");
}

/** The id of this tab from before a reload; undefined in a new tab. */
export function readTabId(storage: TabPlatform["storage"]): string | undefined {
  try {
    return storage?.getItem(TAB_ID_KEY) ?? undefined;
  } catch {
    return undefined;
  }
}

/** The id of the autosave that this tab wrote before a reload; undefined in a new tab. */
export function getPreviousAutosaveId(): string | undefined {
  return readTabId(createTabIdStorage());
}

/** The id of the autosave for the current entry of the browser's history; undefined if the entry has none. */
export function getHistoryAutosaveId(): string | undefined {
  const id = readEntryField(TAB_ID_KEY);
  return typeof id === "string" ? id : undefined;
}

/** The browser's sessionStorage, which lasts as long as this tab; undefined when the browser forbids it. */
export function trySessionStorage(): Storage | undefined {
  try {
    return globalThis.sessionStorage;
  } catch {
    return undefined;
  }
}

/** A storage for the id of this tab: the current entry of the browser's history, and sessionStorage for new entries. */
export function createTabIdStorage(): TabPlatform["storage"] {
  const session = trySessionStorage();
  return {
    getItem: (key) => getHistoryAutosaveId() ?? session?.getItem(key) ?? null,
    setItem: (key, id) => {
      writeEntry({ [key]: id });
      session?.setItem(key, id);
    },
  };
}

/** True when no other tab has `id`. This tab then holds a lock on the id until it closes. */
export function tryLockId(id: string, locks: TabPlatform["locks"]): Promise<boolean> {
  if (!locks) return Promise.resolve(true);
  return new Promise((resolve) => {
    const holdLock = (lock: Lock | null): Promise<void> => {
      resolve(lock !== null);
      // The promise never resolves, so the lock is held as long as the tab exists.
      return lock === null ? Promise.resolve() : new Promise(() => undefined);
    };
    locks.request(LOCK_PREFIX + id, { ifAvailable: true }, holdLock).catch(() => resolve(true));
  });
}

/** The ids that open tabs hold. A page that comes over plain HTTP has no locks, and a frame may be refused them. */
export async function listOpenTabIds(): Promise<readonly string[]> {
  const locks = await globalThis.navigator?.locks?.query().catch(() => undefined);
  return (locks?.held ?? []).map(({ name = "" }) => name.replace(LOCK_PREFIX, ""));
}

/** Returns this tab's previous id if `shouldReuseId` is set and no other tab holds it. Otherwise claims a new id. */
export async function claimTabId({ storage, locks, freshId }: TabPlatform, shouldReuseId: boolean): Promise<string> {
  const formerId = shouldReuseId ? readTabId(storage) : undefined;
  const id = formerId !== undefined && (await tryLockId(formerId, locks)) ? formerId : freshId();
  // A new id must be stored before its lock is taken: a moment later the browser may be at another entry of its history.
  storeTabId(storage, id);
  if (id !== formerId) await tryLockId(id, locks);
  return id;
}

/** Stores the id of this tab. A browser that forbids storage ignores it. */
export function storeTabId(storage: TabPlatform["storage"], id: string): void {
  try {
    storage?.setItem(TAB_ID_KEY, id);
  } catch {
    // If the browser forbids storage, there is also no autosave to find again.
  }
}
