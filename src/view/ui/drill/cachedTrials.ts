/** The page's runner of trials. It answers from a cache, and starts workers only for the other tasks. */
import { LruCache } from "../../../base/lruCache.ts";
import type { OpenTrialPool, TrialPool, TrialResult, TrialTask } from "../../../data/drill/drillTypes.ts";

/** Enough for a table of three clusters and a search of the longest kind for each. A result takes about 2 kB. */
const MAX_CACHED_TRIALS = 8_000;

export class CachedTrials {
  readonly #openPool: OpenTrialPool;
  /** Trials are deterministic, so the task's JSON identifies the result. */
  readonly #results = new LruCache<string, TrialResult>(MAX_CACHED_TRIALS);
  #pool: TrialPool | undefined;

  constructor(openPool: OpenTrialPool) {
    this.#openPool = openPool;
  }

  async run(task: TrialTask, signal: AbortSignal): Promise<TrialResult> {
    signal.throwIfAborted();
    const key = JSON.stringify(task);
    const cached = this.#results.find(key);
    if (cached !== undefined) return cached;
    this.#pool ??= this.#openPool();
    const result = await this.#pool.run(task, signal);
    return this.#results.get(key, () => result);
  }

  /** The next task that is not cached starts new workers. */
  endWorkers(): void {
    this.#pool?.close();
    this.#pool = undefined;
  }
}
