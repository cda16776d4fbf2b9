/**
 * Stores runs and imports in one IndexedDB database. A save and its evictions are one transaction, so a save
 * that fails has deleted nothing.
 */
import { type DBSchema, deleteDB, type IDBPDatabase, type IDBPTransaction, openDB } from "idb";
import type { HashText } from "../../base/hash.ts";
import type { LoadedTable } from "../../data/datasets/loadedDatasets.ts";
import { ReconnectingDatabase } from "./databaseConnection.ts";
import { planEviction } from "./eviction.ts";
import { loadStoredLessons } from "./lessonStorage.ts";
import { isStorageFull } from "./safeLocalStorage.ts";
import { type DetailedRun, newestFirst, type StoredImport, type StoredRun } from "./storedWork.ts";
import { listOpenTabIds } from "./tabId.ts";
import { dropStoredTrials } from "./trialDatabase.ts";

interface StoredTable {
  readonly savedAt: number;
  readonly table: LoadedTable;
}

interface WorkSchema extends DBSchema {
  readonly runs: { readonly key: string; readonly value: StoredRun };
  readonly imports: { readonly key: HashText; readonly value: StoredImport };
  readonly tables: { readonly key: HashText; readonly value: LoadedTable };
}

const DATABASE_NAME = "replicascope";

/** Releases before 0.10.0 kept imports in this database. */
const FORMER_IMPORTS_NAME = "replicascope-vectors";

const STORE_NAMES = ["runs", "imports", "tables"] as const;

type Transaction = IDBPTransaction<WorkSchema, typeof STORE_NAMES, "readwrite">;

/** What one transaction writes, apart from its evictions. */
interface Change {
  readonly runs?: readonly StoredRun[];
  /** The id of a run that one of `runs` makes redundant. */
  readonly replacedId?: string | undefined;
  readonly tables?: readonly StoredTable[];
}

export class StorageFullError extends Error {
  override readonly name = "StorageFullError";

  constructor(cause: unknown) {
    super("This browser has no space left. You can delete runs and imports under “Save or open”.", { cause });
  }
}

/** The id of the autosave of a run that a tab has left. Equal runs share it. */
function idOfLeftRun({ id, savedAt, details }: StoredRun): string {
  return `left-${details?.digest ?? `${id}-${savedAt}`}`;
}

/** False if nothing is lost when `autosave` is overwritten: it is unchanged, continued or also stored by name. */
function holdsOtherWork({ details }: StoredRun, runs: readonly StoredRun[], continuedDigest?: HashText): boolean {
  if (details === undefined) return true;
  const isNamed = runs.some((run) => run.kind === "named" && run.details?.digest === details.digest);
  return details.isOwn && details.digest !== continuedDigest && !isNamed;
}

/** Runs `work` in a transaction, and takes back all of its writes if it throws. */
async function transact<Result>(
  database: IDBPDatabase<WorkSchema>,
  work: (transaction: Transaction) => Promise<Result>,
): Promise<Result> {
  const transaction = database.transaction(STORE_NAMES, "readwrite");
  const abort = (error: unknown): never => {
    // A failed request may have aborted the transaction already.
    if (transaction.error === null) transaction.abort();
    throw transaction.error ?? error;
  };
  const [outcome] = await Promise.allSettled([work(transaction).catch(abort), transaction.done]);
  if (outcome.status === "rejected") throw outcome.reason;
  // A browser may find out only at the commit that it has no space.
  await transaction.done;
  return outcome.value;
}

/** Every method may reject, because a browser can forbid storage. */
export class WorkStorage {
  readonly #connection: ReconnectingDatabase<WorkSchema>;
  /** Resolves to the imports of an earlier release for which this database has no space yet. */
  #unmovedTables: Promise<readonly StoredTable[]> | undefined;

  private constructor(connection: ReconnectingDatabase<WorkSchema>) {
    this.#connection = connection;
  }

  /** `notify` tells the user why opening has to wait, if it does. */
  static async open(notify: (text: string) => void): Promise<WorkStorage> {
    const connection = await ReconnectingDatabase.open(() =>
      openDB<WorkSchema>(DATABASE_NAME, 2, {
        upgrade: (database, version) => {
          if (version < 1) database.createObjectStore("runs", { keyPath: "id" });
          database.createObjectStore("imports", { keyPath: "digest" });
          database.createObjectStore("tables", { keyPath: "data.digest" });
        },
        blocked: () => notify("Another tab has an older Replicascope open. Close or reload it to save runs here."),
        // Close the connection so that another tab can upgrade or delete the database.
        blocking: (_current, _blocked, { target }) => target instanceof IDBDatabase && target.close(),
      }),
    );
    return new WorkStorage(connection);
  }

  listRuns(): Promise<readonly StoredRun[]> {
    return this.#connection.withDatabase((database) => database.getAll("runs"));
  }

  getRun(id: string): Promise<StoredRun | undefined> {
    return this.#connection.withDatabase((database) => database.get("runs", id));
  }

  /**
   * Stores the open run of a tab. `continuedDigest` names the earlier state that `run` continues. If the tab's autosave
   * holds any other work, that stays as an autosave of its own.
   */
  putAutosave(run: DetailedRun, continuedDigest?: HashText): Promise<void> {
    return this.#write((runs) => {
      const former = runs.find(({ id }) => id === run.id);
      const replacedId = idOfLeftRun(run);
      // After a reload, the page no longer knows what the run was opened as.
      if (former?.details?.digest === run.details.digest)
        return { runs: [{ ...run, details: { ...run.details, isOwn: former.details.isOwn } }], replacedId };
      const isLeft = former !== undefined && holdsOtherWork(former, runs, continuedDigest);
      return { runs: isLeft ? [{ ...former, id: idOfLeftRun(former) }, run] : [run], replacedId };
    });
  }

  /** Stores a run that is never evicted. It replaces an identical run of the same name. */
  putNamedRun(run: StoredRun): Promise<void> {
    const isEqual = ({ kind, name, text }: StoredRun): boolean =>
      kind === "named" && name === run.name && text === run.text;
    return this.#write((runs) => ({ runs: [run], replacedId: runs.find(isEqual)?.id }));
  }

  deleteRun(id: string): Promise<void> {
    return this.#connection.withDatabase((database) => database.delete("runs", id));
  }

  /** The newest first. */
  async listImports(): Promise<readonly StoredImport[]> {
    await this.#moveFormerImports();
    return (await this.#connection.withDatabase((database) => database.getAll("imports"))).sort(newestFirst);
  }

  async getTable(digest: HashText): Promise<LoadedTable | undefined> {
    const unmoved = (await this.#moveFormerImports()).find(({ table }) => table.data.digest === digest);
    return unmoved?.table ?? this.#connection.withDatabase((database) => database.get("tables", digest));
  }

  /** `savedAt` is in wall-clock milliseconds since 1970. */
  putImport(table: LoadedTable, savedAt: number): Promise<void> {
    return this.#write(() => ({ tables: [{ table, savedAt }] }));
  }

  deleteImport(digest: HashText): Promise<void> {
    return this.#transact((transaction) => deleteImport(transaction, digest));
  }

  close(): void {
    this.#connection.close();
  }

  #transact<Result>(work: (transaction: Transaction) => Promise<Result>): Promise<Result> {
    return this.#connection.withDatabase((database) => transact(database, work));
  }

  /** Writes the change that `decide` derives from the stored runs. Throws {@link StorageFullError} if it cannot fit. */
  async #write(decide: (runs: readonly StoredRun[]) => Change, isRetry = false): Promise<void> {
    const openIds = await listOpenTabIds();
    try {
      await this.#transact((transaction) => applyChange(transaction, decide, openIds));
    } catch (error) {
      if (!isStorageFull(error)) throw error;
      // The drill can compute its results again.
      if (isRetry || !(await dropStoredTrials())) throw new StorageFullError(error);
      await this.#write(decide, true);
    }
  }

  /** The former database is deleted only after its imports are here. The move evicts nothing. */
  #moveFormerImports(): Promise<readonly StoredTable[]> {
    const move = async (): Promise<readonly StoredTable[]> => {
      const former = await openDB(FORMER_IMPORTS_NAME);
      const tables: StoredTable[] = former.objectStoreNames.contains("tables") ? await former.getAll("tables") : [];
      former.close();
      try {
        await this.#transact((transaction) => putTables(transaction, tables));
      } catch (error) {
        if (isStorageFull(error)) return tables;
        throw error;
      }
      await deleteDB(FORMER_IMPORTS_NAME);
      return [];
    };
    this.#unmovedTables ??= move().catch((error: unknown) => {
      this.#unmovedTables = undefined;
      throw error;
    });
    return this.#unmovedTables;
  }
}

async function putTables(transaction: Transaction, tables: readonly StoredTable[]): Promise<void> {
  for (const { table, savedAt } of tables) {
    const { digest, file, rows, dimension } = table.data;
    await transaction.objectStore("tables").put(table);
    await transaction.objectStore("imports").put({ digest, savedAt, file, rows, dimension });
  }
}

async function deleteImport(transaction: Transaction, digest: HashText): Promise<void> {
  await transaction.objectStore("tables").delete(digest);
  await transaction.objectStore("imports").delete(digest);
}

async function applyChange(
  transaction: Transaction,
  decide: (runs: readonly StoredRun[]) => Change,
  openIds: readonly string[],
): Promise<void> {
  const runStore = transaction.objectStore("runs");
  const [stored, storedImports] = await Promise.all([runStore.getAll(), transaction.objectStore("imports").getAll()]);
  const { runs: added = [], replacedId, tables = [] } = decide(stored);
  const addedIds = added.map(({ id }) => id);
  const runs = [...stored.filter(({ id }) => id !== replacedId && !addedIds.includes(id)), ...added];
  const imports = storedImports.filter(({ digest }) => !tables.some(({ table }) => table.data.digest === digest));
  const lessonTexts = loadStoredLessons().map(({ text }) => text);
  const evicted = planEviction({ runs, imports, keptIds: new Set([...openIds, ...addedIds]), lessonTexts });
  if (replacedId !== undefined) await runStore.delete(replacedId);
  for (const { id } of evicted.runs) await runStore.delete(id);
  for (const { digest } of evicted.imports) await deleteImport(transaction, digest);
  for (const run of added) await runStore.put(run);
  await putTables(transaction, tables);
}
