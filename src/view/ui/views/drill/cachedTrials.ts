/** The page's runner of trials. It answers from memory or from the browser's storage, and starts workers only for the other tasks. */
import { LRUCache } from "lru-cache";
import type { OpenTrialPool, TrialPool, TrialResult, TrialTask } from "../../../../drill/drillTypes.ts";
import type { TrialStorage } from "../../../storage/trialStorage.ts";

/** Enough for a table of three clusters and a search of the longest kind for each. A result takes about 2 kB. */
const MAX_CACHED_TRIALS = 8_000;

export class CachedTrials {
  readonly #openPool: OpenTrialPool;
  readonly #storage: TrialStorage | undefined;
  /** Trials are deterministic, so the task's JSON identifies the result. */
  readonly #results = new LRUCache<string, TrialResult>({ max: MAX_CACHED_TRIALS });
  #pool: TrialPool | undefined;

  constructor(openPool: OpenTrialPool, storage: TrialStorage | undefined) {
    this.#storage = storage;
    this.#openPool = openPool;
  }

  async run(task: TrialTask, signal: AbortSignal): Promise<TrialResult> {
    signal.throwIfAborted();
    const key = JSON.stringify(task);
    const cached = this.#results.get(key) ?? (await this.#storage?.find(key));
    if (cached !== undefined) {
      this.#results.set(key, cached);
      return cached;
    }
    // The cached results go first. If a search finds its loss among them, it aborts this task before a worker starts.
    await new Promise((resolve) => setTimeout(resolve));
    signal.throwIfAborted();
    this.#pool ??= this.#openPool();
    const result = await this.#pool.run(task, signal);
    if (!this.#results.has(key)) void this.#storage?.save(key, result);
    this.#results.set(key, result);
    return result;
  }

  /** The next task that is not cached starts new workers. */
  endWorkers(): void {
    this.#pool?.close();
    this.#pool = undefined;
  }
}
