/**
 * Stores runs in IndexedDB: one autosave per tab, plus the runs that the user saved by name. Only autosaves are
 * evicted, when there are too many or storage is full.
 */
import { type DBSchema, openDB } from "idb";
import { ReconnectingDatabase } from "./databaseConnection.ts";
import { isStorageFull } from "./safeLocalStorage.ts";
import type { StoredRun, StoredRunSummary } from "./storedRun.ts";

interface RunSchema extends DBSchema {
  readonly runs: { readonly key: string; readonly value: StoredRun };
}

/** Frees storage by deleting something that can be restored; false when there is nothing left to delete. */
type FreeSpace = () => Promise<boolean>;

export const MAX_AUTOSAVES = 12;

const DATABASE_NAME = "replicascope";

/** Thrown when storage is still full after evicting autosaves. The message tells the user what to do. */
export class StorageFullError extends Error {
  override readonly name = "StorageFullError";

  constructor(cause: unknown) {
    super(
      "This browser has no space left for runs. Delete some under “Save or open”, or download this run as a file.",
      {
        cause,
      },
    );
  }
}

function oldestFirst(a: StoredRunSummary, b: StoredRunSummary): number {
  return a.savedAt - b.savedAt;
}

function summaryOf({ text: _, ...summary }: StoredRun): StoredRunSummary {
  return summary;
}

/** The storage of runs. Every method may reject, because a browser can forbid storage. */
export class RunStorage {
  readonly #connection: ReconnectingDatabase<RunSchema>;
  readonly #freeSpace: FreeSpace;

  private constructor(connection: ReconnectingDatabase<RunSchema>, freeSpace: FreeSpace) {
    this.#connection = connection;
    this.#freeSpace = freeSpace;
  }

  /** When storage is full, `freeSpace` is tried before any run is evicted. */
  static async open(
    name: string = DATABASE_NAME,
    freeSpace: FreeSpace = () => Promise.resolve(false),
  ): Promise<RunStorage> {
    const connection = await ReconnectingDatabase.open(() =>
      openDB<RunSchema>(name, 1, {
        upgrade: (newDatabase) => {
          newDatabase.createObjectStore("runs", { keyPath: "id" });
        },
        // Close the connection so that another tab can upgrade or delete the database.
        blocking: (_current, _blocked, { target }) => target instanceof IDBDatabase && target.close(),
      }),
    );
    return new RunStorage(connection, freeSpace);
  }

  /** All stored runs, the newest first, without their content. */
  async list(): Promise<readonly StoredRunSummary[]> {
    const runs = await this.#connection.withDatabase((database) => database.getAll("runs"));
    return runs.map(summaryOf).sort(oldestFirst).reverse();
  }

  get(id: string): Promise<StoredRun | undefined> {
    return this.#connection.withDatabase((database) => database.get("runs", id));
  }

  /**
   * Stores a run. If storage is full, calls `freeSpace`, then evicts autosaves, then throws {@link StorageFullError}.
   */
  async put(run: StoredRun): Promise<void> {
    const otherAutosaves = (await this.#autosaves()).filter(({ id }) => id !== run.id);
    const maxAutosaves = run.kind === "auto" ? MAX_AUTOSAVES - 1 : MAX_AUTOSAVES;
    for (const { id } of otherAutosaves.splice(0, Math.max(0, otherAutosaves.length - maxAutosaves)))
      await this.delete(id);
    for (;;) {
      try {
        await this.#connection.withDatabase((database) => database.put("runs", run));
        return;
      } catch (error) {
        if (!isStorageFull(error)) throw error;
        if (await this.#freeSpace()) continue;
        const oldest = otherAutosaves.shift();
        if (oldest === undefined) throw new StorageFullError(error);
        await this.delete(oldest.id);
      }
    }
  }

  async rename(id: string, name: string): Promise<void> {
    const run = await this.get(id);
    if (run !== undefined) await this.put({ ...run, name });
  }

  async delete(id: string): Promise<void> {
    await this.#connection.withDatabase((database) => database.delete("runs", id));
  }

  close(): void {
    this.#connection.close();
  }

  /** Lists autosaves in eviction order: those without user actions first, and oldest first within each group. */
  async #autosaves(): Promise<StoredRunSummary[]> {
    const runs = (await this.list()).filter(({ kind }) => kind === "auto").reverse();
    return [...runs.filter(({ actions }) => actions === 0), ...runs.filter(({ actions }) => actions > 0)];
  }
}
