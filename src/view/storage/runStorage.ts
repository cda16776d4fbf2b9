/**
 * Stores runs in IndexedDB: one autosave for each tab, and the runs that a person saved under a name. Only autosaves
 * are deleted automatically, the oldest first, when there are too many or when no space is left.
 */
import { type DBSchema, openDB } from "idb";
import { Connection } from "./connection.ts";
import { isStorageFull } from "./storageHere.ts";
import type { StoredRun, StoredRunSummary } from "./storedRun.ts";

interface RunSchema extends DBSchema {
  readonly runs: { readonly key: string; readonly value: StoredRun };
}

/** Frees storage by deleting something that can be restored; false when there is nothing left to delete. */
type MakeRoom = () => Promise<boolean>;

/** Largest number of autosaves in this browser. */
export const AUTOSAVE_BOUND = 12;

const NAME = "replicascope";

/** Thrown when there is no space even after older autosaves were deleted. The message says what a person can do. */
export class StorageFullError extends Error {
  override readonly name = "StorageFullError";

  constructor(cause: unknown) {
    super("This browser gives no more room for runs. Delete some under Runs, or download this one as a file.", {
      cause,
    });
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
  readonly #connection: Connection<RunSchema>;
  readonly #makeRoom: MakeRoom;

  private constructor(connection: Connection<RunSchema>, makeRoom: MakeRoom) {
    this.#connection = connection;
    this.#makeRoom = makeRoom;
  }

  /** `makeRoom` is called before any run is deleted. */
  static async open(name: string = NAME, makeRoom: MakeRoom = () => Promise.resolve(false)): Promise<RunStorage> {
    const connection = await Connection.open(() =>
      openDB<RunSchema>(name, 1, {
        upgrade: (fresh) => {
          fresh.createObjectStore("runs", { keyPath: "id" });
        },
        // This tab closes its connection for one that deletes the database or has a newer version of the page.
        blocking: (_current, _blocked, { target }) => target instanceof IDBDatabase && target.close(),
      }),
    );
    return new RunStorage(connection, makeRoom);
  }

  /** All stored runs, the newest first, without their content. */
  async list(): Promise<readonly StoredRunSummary[]> {
    const runs = await this.#connection.use((database) => database.getAll("runs"));
    return runs.map(summaryOf).sort(oldestFirst).reverse();
  }

  get(id: string): Promise<StoredRun | undefined> {
    return this.#connection.use((database) => database.get("runs", id));
  }

  /** Stores a run. Without space it calls `makeRoom`, then deletes autosaves, then throws {@link StorageFullError}. */
  async put(run: StoredRun): Promise<void> {
    const others = (await this.#autosaves()).filter(({ id }) => id !== run.id);
    const most = run.kind === "auto" ? AUTOSAVE_BOUND - 1 : AUTOSAVE_BOUND;
    for (const { id } of others.splice(0, Math.max(0, others.length - most))) await this.delete(id);
    for (;;) {
      try {
        await this.#connection.use((database) => database.put("runs", run));
        return;
      } catch (error) {
        if (!isStorageFull(error)) throw error;
        if (await this.#makeRoom()) continue;
        const oldest = others.shift();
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
    await this.#connection.use((database) => database.delete("runs", id));
  }

  close(): void {
    this.#connection.close();
  }

  /** The autosaves in the order in which they are deleted: first those without a person's actions, then the oldest. */
  async #autosaves(): Promise<StoredRunSummary[]> {
    const runs = (await this.list()).filter(({ kind }) => kind === "auto").reverse();
    return [...runs.filter(({ actions }) => actions === 0), ...runs.filter(({ actions }) => actions > 0)];
  }
}
