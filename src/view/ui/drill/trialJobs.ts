/** Shares one pool of workers and one cache of results among the table and the searches, each of which can be cancelled. */
import { LruCache } from "../../../base/lruCache.ts";
import type { OpenTrialPool, TrialPool, TrialResult, TrialRunner, TrialTask } from "../../../data/drill/drillTypes.ts";

/** Enough for a table of three clusters and a search of the longest kind for each. A result takes about 2 kB. */
const MAX_CACHED_TRIALS = 8_000;

/** The trials of one table or search. After `end`, all of its unfinished and later trials reject. */
export interface TrialJob extends TrialRunner {
  readonly isEnded: boolean;
  end(): void;
}

export class TrialJobs {
  readonly #openPool: OpenTrialPool;
  /** Trials are deterministic, so the task's JSON identifies the result. */
  readonly #results = new LruCache<string, TrialResult>(MAX_CACHED_TRIALS);
  #pool: TrialPool | undefined;
  #activeJobs = 0;

  constructor(openPool: OpenTrialPool) {
    this.#openPool = openPool;
  }

  /**
   * Starts a job that accepts `capacity` trials at once, by default as many as there are workers. Cached trials resolve
   * at once. The job queues the others itself, so that cancelling it drops them and other jobs get their turns.
   */
  start(capacity?: number): TrialJob {
    this.#pool ??= this.#openPool();
    this.#activeJobs += 1;
    const pool = this.#pool;
    const ending = new AbortController();
    const waiting: (() => void)[] = [];
    let freeWorkers = pool.capacity;
    const compute = async (task: TrialTask, key: string): Promise<TrialResult> => {
      if (freeWorkers > 0) freeWorkers -= 1;
      else await new Promise<void>((resolve) => waiting.push(resolve));
      try {
        ending.signal.throwIfAborted();
        const result = await pool.run(task);
        return this.#results.get(key, () => result);
      } finally {
        const next = waiting.shift();
        if (next === undefined) freeWorkers += 1;
        else next();
      }
    };
    return {
      capacity: capacity ?? pool.capacity,
      get isEnded() {
        return ending.signal.aborted;
      },
      run: async (task) => {
        const key = JSON.stringify(task);
        const result = this.#results.find(key) ?? (await compute(task, key));
        ending.signal.throwIfAborted();
        return result;
      },
      end: () => {
        if (ending.signal.aborted) return;
        ending.abort();
        this.#activeJobs -= 1;
        if (this.#activeJobs > 0) return;
        this.#pool = undefined;
        pool.close();
      },
    };
  }
}
