/** Keeps the results of the drill's trials across reloads. It is only a cache, so a failure means a miss and never rejects. */
import { type DBSchema, type IDBPDatabase, openDB } from "idb";
import { createHash, feedText, type HashText, hashText } from "../../base/hash.ts";
import type { TrialResult } from "../../drill/drillTypes.ts";
import { ReconnectingDatabase } from "./databaseConnection.ts";
import { dropStoredTrials, TRIAL_DATABASE_NAME } from "./trialDatabase.ts";

/** Enough for a table of three clusters and a search of the longest kind for each. */
const MAX_STORED_CHARACTERS = 20_000_000;

/** A browser may never answer, for example while another tab blocks the database. */
export const LOOKUP_TIMEOUT_MS = 3_000;

interface StoredTrial {
  /** The build's id and the task's key. */
  readonly id: string;
  readonly json: string;
  /** Covers `id` and `json`. A result that this build wrote and that is unchanged needs no other validation. */
  readonly checksum: HashText;
}

interface TrialSchema extends DBSchema {
  /** A record's key is the number of characters written up to its end, so a range of keys has a known size. */
  readonly trials: { readonly key: number; readonly value: StoredTrial; readonly indexes: { readonly id: string } };
}

type Database = IDBPDatabase<TrialSchema>;
type Results = ReadonlyMap<string, TrialResult>;

function computeChecksum(id: string, json: string): HashText {
  const hash = createHash();
  feedText(hash, id);
  feedText(hash, json);
  return hashText(hash);
}

function isIntact({ id, json, checksum }: StoredTrial): boolean {
  return typeof json === "string" && checksum === computeChecksum(id, json);
}

function openTrialDatabase(): Promise<Database> {
  return openDB<TrialSchema>(TRIAL_DATABASE_NAME, 1, {
    upgrade: (newDatabase) => void newDatabase.createObjectStore("trials").createIndex("id", "id"),
    // Close the connection so that `dropStoredTrials` can delete the database.
    blocking: (_current, _blocked, { target }) => target instanceof IDBDatabase && target.close(),
  });
}

async function readTrials(database: Database, ids: readonly string[]): Promise<Results> {
  const index = database.transaction("trials").store.index("id");
  const records = await Promise.all(ids.map((id) => index.getAll(id)));
  return new Map(
    records
      .flat()
      .filter(isIntact)
      .map(({ id, json }) => [id, JSON.parse(json)]),
  );
}

/** Deletes the oldest records beyond `maxCharacters`, whichever build wrote them. */
async function appendTrials(database: Database, records: readonly StoredTrial[], maxCharacters: number): Promise<void> {
  const { store, done } = database.transaction("trials", "readwrite", { durability: "relaxed" });
  const append = async (): Promise<void> => {
    let end = (await store.openKeyCursor(null, "prev"))?.key ?? 0;
    await Promise.all(
      records.map(async (record) => {
        end += record.id.length + record.json.length;
        await store.add(record, end);
      }),
    );
    // The first record that ends after the limit may start before it.
    const oldest = end > maxCharacters ? await store.getKey(IDBKeyRange.lowerBound(end - maxCharacters)) : undefined;
    if (oldest !== undefined) await store.delete(IDBKeyRange.upperBound(oldest));
  };
  await Promise.all([append(), done]);
}

/** Lookups that are made together share one transaction, and so do the results that arrive during a write. */
export class TrialStorage {
  readonly #buildId: string;
  readonly #maxCharacters: number;
  #connection: Promise<ReconnectingDatabase<TrialSchema>> | undefined;
  #lookup: { readonly ids: string[]; readonly results: Promise<Results | undefined> } | undefined;
  readonly #unsavedTrials: StoredTrial[] = [];
  #pendingSave: Promise<void> = Promise.resolve();
  /** True while a lookup is overdue, so that later lookups do not wait as well. */
  #isStalled = false;
  #hasFailed = false;

  constructor(buildId: string, maxCharacters: number = MAX_STORED_CHARACTERS) {
    this.#buildId = buildId;
    this.#maxCharacters = maxCharacters;
  }

  /** Lookups that are made together resolve in their order. */
  async find(key: string): Promise<TrialResult | undefined> {
    if (this.#lookup === undefined) {
      const ids: string[] = [];
      this.#lookup = { ids, results: Promise.resolve().then(() => this.#read(ids)) };
    }
    const id = `${this.#buildId} ${key}`;
    this.#lookup.ids.push(id);
    return (await this.#lookup.results)?.get(id);
  }

  /** Resolves once the result is stored, or cannot be. */
  save(key: string, result: TrialResult): Promise<void> {
    if (this.#isStalled || this.#hasFailed) return Promise.resolve();
    const [id, json] = [`${this.#buildId} ${key}`, JSON.stringify(result)];
    this.#unsavedTrials.push({ id, json, checksum: computeChecksum(id, json) });
    if (this.#unsavedTrials.length === 1) {
      this.#pendingSave = this.#pendingSave.then(() => {
        const records = this.#unsavedTrials.splice(0);
        return this.#withDatabase((database) => appendTrials(database, records, this.#maxCharacters));
      });
    }
    return this.#pendingSave;
  }

  #read(ids: readonly string[]): Promise<Results | undefined> {
    this.#lookup = undefined;
    return new Promise((resolve) => {
      if (this.#isStalled) return resolve(undefined);
      const timer = setTimeout(() => {
        this.#isStalled = true;
        resolve(undefined);
      }, LOOKUP_TIMEOUT_MS);
      void this.#withDatabase((database) => readTrials(database, ids)).then((results) => {
        clearTimeout(timer);
        this.#isStalled = false;
        resolve(results);
      });
    });
  }

  /** After a failure, this page stores nothing more. Deleting the database frees a full disk and repairs any damage. */
  async #withDatabase<Result>(work: (database: Database) => Promise<Result>): Promise<Result | undefined> {
    if (this.#hasFailed) return undefined;
    try {
      this.#connection ??= ReconnectingDatabase.open(openTrialDatabase);
      return await (await this.#connection).withDatabase(work);
    } catch (error) {
      this.#hasFailed = true;
      console.warn("This browser cannot keep the drill’s results, so a reload will compute them again.", error);
      dropStoredTrials().catch((cause: unknown) =>
        console.warn("The drill’s stored results cannot be deleted.", cause),
      );
      return undefined;
    }
  }
}

/** Undefined in the dev server, where the code that computes a result can change at any time. */
export function createTrialStorage(): TrialStorage | undefined {
  const buildId: unknown = import.meta.env.REPLICASCOPE_BUILD_ID;
  return typeof buildId === "string" ? new TrialStorage(buildId) : undefined;
}
