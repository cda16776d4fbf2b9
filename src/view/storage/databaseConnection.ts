/** Opens a database connection again after the browser closed it, as Safari does for tabs in the background. */
import type { DBSchema, IDBPDatabase } from "idb";

/** Names of the errors of a closed connection: in the specification, and in Safari after its database process ended. */
const CLOSED_ERROR_NAMES: ReadonlySet<string> = new Set(["InvalidStateError", "UnknownError"]);

function isClosed(error: unknown): boolean {
  return error instanceof DOMException && CLOSED_ERROR_NAMES.has(error.name);
}

/** A database connection that opens again when it is used after the browser has closed it. */
export class ReconnectingDatabase<Schema extends DBSchema> {
  readonly #open: () => Promise<IDBPDatabase<Schema>>;
  #database: IDBPDatabase<Schema>;
  #isEnded = false;

  private constructor(open: () => Promise<IDBPDatabase<Schema>>, database: IDBPDatabase<Schema>) {
    this.#open = open;
    this.#database = database;
  }

  /** Opens a connection. `open` is called now, and again for each new connection. */
  static async open<Schema extends DBSchema>(
    open: () => Promise<IDBPDatabase<Schema>>,
  ): Promise<ReconnectingDatabase<Schema>> {
    return new ReconnectingDatabase(open, await open());
  }

  /** Runs `work`, and retries once on a new connection if the old one was closed. `work` must be idempotent. */
  async withDatabase<Result>(work: (database: IDBPDatabase<Schema>) => Promise<Result>): Promise<Result> {
    try {
      return await work(this.#database);
    } catch (error) {
      if (this.#isEnded || !isClosed(error)) throw error;
      this.#database.close();
      this.#database = await this.#open();
      return await work(this.#database);
    }
  }

  close(): void {
    this.#isEnded = true;
    this.#database.close();
  }
}
