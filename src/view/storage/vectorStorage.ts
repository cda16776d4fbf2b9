/**
 * Caches the most recently imported vector tables in their own IndexedDB database. When storage is full, vectors are
 * evicted before runs, because the user still has the source file.
 */
import { type DBSchema, type IDBPDatabase, openDB } from "idb";
import type { LoadedTable } from "../../data/datasets/loadedDatasets.ts";
import type { ImportedDataset } from "../../model/protocol/dataset.ts";

interface StoredTable {
  readonly digest: ImportedDataset["digest"];
  /** Time of storing in wall-clock milliseconds since 1970. */
  readonly savedAt: number;
  readonly table: LoadedTable;
}

/** Can be read without loading the vectors themselves. */
export interface VectorTableMetadata {
  readonly digest: ImportedDataset["digest"];
  readonly savedAt: number;
  readonly file: string;
  readonly rows: number;
  readonly dimension: number;
}

interface VectorSchema extends DBSchema {
  readonly tables: {
    readonly key: ImportedDataset["digest"];
    readonly value: StoredTable;
    readonly indexes: { readonly savedAt: number };
  };
  readonly facts: { readonly key: ImportedDataset["digest"]; readonly value: VectorTableMetadata };
}

/** Maximum number of stored tables, each of which may take a hundred megabytes. */
export const MAX_STORED_TABLES = 2;

const DATABASE_NAME = "replicascope-vectors";

function extractMetadata({ digest, savedAt, table: { data } }: StoredTable): VectorTableMetadata {
  return { digest, savedAt, file: data.file, rows: data.rows, dimension: data.dimension };
}

/** The storage of loaded vectors. Every method may reject, because storage can be forbidden or full. */
export class VectorStorage {
  readonly #database: IDBPDatabase<VectorSchema>;

  private constructor(database: IDBPDatabase<VectorSchema>) {
    this.#database = database;
  }

  static async open(name: string = DATABASE_NAME): Promise<VectorStorage> {
    const database = await openDB<VectorSchema>(name, 2, {
      upgrade: async (database, from, _to, transaction) => {
        if (from < 1) database.createObjectStore("tables", { keyPath: "digest" }).createIndex("savedAt", "savedAt");
        const facts = database.createObjectStore("facts", { keyPath: "digest" });
        const tables = transaction.objectStore("tables");
        for (const digest of await tables.getAllKeys()) {
          const storedTable = await tables.get(digest);
          if (storedTable !== undefined) await facts.put(extractMetadata(storedTable));
        }
      },
      // Close the connection so that another tab can upgrade the database.
      blocking: () => database.close(),
    });
    return new VectorStorage(database);
  }

  /** Lists the metadata of all tables, newest first. */
  async list(): Promise<readonly VectorTableMetadata[]> {
    return (await this.#database.getAll("facts")).sort((a, b) => b.savedAt - a.savedAt);
  }

  async get(digest: ImportedDataset["digest"]): Promise<LoadedTable | undefined> {
    return (await this.#database.get("tables", digest))?.table;
  }

  /**
   * Stores a table and evicts the oldest beyond {@link MAX_STORED_TABLES}. `savedAt` is in Unix milliseconds. Changes
   * nothing if storage is full.
   */
  async put(table: LoadedTable, savedAt: number): Promise<void> {
    const record = { digest: table.data.digest, savedAt, table };
    const transaction = this.#database.transaction(["tables", "facts"], "readwrite");
    const [tables, facts] = [transaction.objectStore("tables"), transaction.objectStore("facts")];
    const work = async () => {
      await tables.put(record);
      await facts.put(extractMetadata(record));
      const otherDigests = (await tables.index("savedAt").getAllKeys()).filter((digest) => digest !== record.digest);
      for (const oldDigest of otherDigests.slice(0, Math.max(0, otherDigests.length + 1 - MAX_STORED_TABLES))) {
        await tables.delete(oldDigest);
        await facts.delete(oldDigest);
      }
    };
    await Promise.all([work(), transaction.done]);
  }

  async delete(digest: ImportedDataset["digest"]): Promise<void> {
    const transaction = this.#database.transaction(["tables", "facts"], "readwrite");
    await Promise.all([
      transaction.objectStore("tables").delete(digest),
      transaction.objectStore("facts").delete(digest),
      transaction.done,
    ]);
  }

  /** Deletes the oldest table; false when there was none. */
  async deleteOldest(): Promise<boolean> {
    const oldest = (await this.list()).at(-1);
    if (oldest !== undefined) await this.delete(oldest.digest);
    return oldest !== undefined;
  }

  close(): void {
    this.#database.close();
  }
}
