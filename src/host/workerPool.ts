/** A queue of tasks for a bounded number of workers, which may be Web Workers, child processes or this thread. */

/**
 * How long a worker may continue a task that nobody waits for. Most tasks end sooner, and a new worker would have to
 * load and warm up the simulation again. Only ending its worker can interrupt a longer task.
 */
export const ABANDONED_TASK_TIMEOUT_MS = 1_000;

export interface PoolWorker<Task, Result> {
  /** Rejects if the worker dies or is ended. */
  run(task: Task): Promise<Result>;
  isAlive(): boolean;
  end(): void;
}

interface Request<Result> {
  readonly signal: AbortSignal;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

interface Job<Task, Result> {
  readonly key: string;
  readonly task: Task;
  requests: readonly Request<Result>[];
  isStarted: boolean;
  worker?: PoolWorker<Task, Result> | undefined;
  abandonTimer?: ReturnType<typeof setTimeout>;
}

/** Tasks must be plain data that determines the result, because equal tasks that overlap in time run only once. */
export class WorkerPool<Task, Result> {
  readonly capacity: number;
  readonly #startWorker: () => PoolWorker<Task, Result>;
  /** The waiting and running jobs, by their task's JSON. */
  readonly #jobs = new Map<string, Job<Task, Result>>();
  /** The first queue is served next, and then moves to the end. A job that several signals want is in each one's queue. */
  readonly #queues = new Map<AbortSignal, Job<Task, Result>[]>();
  readonly #idleWorkers: PoolWorker<Task, Result>[] = [];
  readonly #closeController = new AbortController();
  #busyWorkers = 0;

  constructor(capacity: number, startWorker: () => PoolWorker<Task, Result>) {
    this.capacity = capacity;
    this.#startWorker = startWorker;
  }

  /** Tasks with the same signal start in order, and different signals take turns. Aborting rejects at once. */
  run(task: Task, signal: AbortSignal = this.#closeController.signal): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#closeController.signal.throwIfAborted();
      signal.throwIfAborted();
      signal.addEventListener("abort", this.#dropAborted);
      const key = JSON.stringify(task);
      const job: Job<Task, Result> = this.#jobs.get(key) ?? { key, task, requests: [], isStarted: false };
      job.requests = [...job.requests, { signal, resolve, reject }];
      clearTimeout(job.abandonTimer);
      this.#jobs.set(key, job);
      const queue = this.#queues.get(signal) ?? [];
      queue.push(job);
      this.#queues.set(signal, queue);
      this.#dispatch();
    });
  }

  /** Ends the workers at once, and rejects all unfinished and later tasks. */
  close(): void {
    this.#closeController.abort(new Error("The worker pool is closed."));
    this.#queues.clear();
    for (const worker of this.#idleWorkers.splice(0)) worker.end();
    for (const job of this.#jobs.values()) this.#fail(job, this.#closeController.signal.reason);
  }

  readonly #dropAborted = (): void => {
    for (const signal of this.#queues.keys()) if (signal.aborted) this.#queues.delete(signal);
    for (const job of this.#jobs.values()) {
      if (job.requests.length === 0) continue;
      for (const { signal, reject } of job.requests) if (signal.aborted) reject(signal.reason);
      job.requests = job.requests.filter(({ signal }) => !signal.aborted);
      if (job.requests.length > 0) continue;
      if (job.isStarted) job.abandonTimer = setTimeout(() => this.#fail(job), ABANDONED_TASK_TIMEOUT_MS);
      else this.#forget(job);
    }
  };

  #dispatch(): void {
    for (const [signal, queue] of this.#queues) {
      if (this.#busyWorkers >= this.capacity) return;
      let job = queue.shift();
      while (job?.isStarted === true) job = queue.shift();
      this.#queues.delete(signal);
      if (queue.length > 0) this.#queues.set(signal, queue);
      if (job !== undefined) void this.#execute(job);
    }
  }

  async #execute(job: Job<Task, Result>): Promise<void> {
    job.isStarted = true;
    this.#busyWorkers += 1;
    try {
      job.worker = this.#idleWorkers.pop();
      while (job.worker?.isAlive() === false) job.worker = this.#idleWorkers.pop();
      job.worker ??= this.#startWorker();
      const result = await job.worker.run(job.task);
      if (this.#forget(job)) this.#idleWorkers.push(job.worker);
      for (const { resolve } of job.requests) resolve(result);
    } catch (error) {
      this.#fail(job, error);
    }
    // The callers react first, because this outcome may make them abort the next task.
    await Promise.resolve();
    this.#busyWorkers -= 1;
    this.#dispatch();
  }

  /** A worker whose task has failed may be in any state, so it is never used again. */
  #fail(job: Job<Task, Result>, error?: unknown): void {
    if (this.#forget(job)) job.worker?.end();
    for (const { reject } of job.requests) reject(error);
  }

  /** Returns false if the job had already ended. */
  #forget(job: Job<Task, Result>): boolean {
    clearTimeout(job.abandonTimer);
    return this.#jobs.get(job.key) === job && this.#jobs.delete(job.key);
  }
}

/** Runs one task at a time in the calling thread, so that aborting still drops the tasks that have not started. */
export function createInThreadPool<Task, Result>(run: (task: Task) => Result): WorkerPool<Task, Result> {
  return new WorkerPool(1, () => ({ run: async (task) => run(task), isAlive: () => true, end: () => undefined }));
}
