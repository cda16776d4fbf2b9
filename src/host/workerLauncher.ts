/**
 * Launches workers. Their scripts can become unavailable when the network fails or a new version is deployed, so a
 * spare worker preloads all of them and takes over the tasks of any worker that cannot load.
 */
import { WatchedWorker, type WorkerFailureHandler } from "./watchedWorker.ts";
import { SCRIPTS_LOADED, type WorkerTask } from "./workerMessages.ts";

export interface WorkerHandle {
  terminate(): void;
}

let resolvePreloading: (() => void) | undefined;
const preloadingAllowed = new Promise<void>((resolve) => {
  resolvePreloading = resolve;
});

/** Lets simulation workers preload their lazy modules. Until then, the download would compete with the controls. */
export function allowWorkerPreloading(): void {
  resolvePreloading?.();
}

class MultiTaskWorker {
  readonly worker: WatchedWorker;
  readonly #failureHandlers = new Map<number, WorkerFailureHandler>();
  #taskCount = 0;

  /** If the worker fails, `onGone` is called before each task's `onBroken`. */
  constructor(name: string, onGone: (reason: string) => void) {
    this.worker = new WatchedWorker(name, (reason) => {
      this.worker.terminate();
      onGone(reason);
      for (const onBroken of this.#failureHandlers.values()) onBroken(reason);
    });
  }

  serve(task: WorkerTask, transferables: Transferable[], onBroken: WorkerFailureHandler): WorkerHandle {
    this.#taskCount += 1;
    const taskNumber = this.#taskCount;
    this.#failureHandlers.set(taskNumber, onBroken);
    this.worker.post({ kind: "serve", taskNumber, task }, transferables);
    if (task.part === "loop") void preloadingAllowed.then(() => this.worker.post({ kind: "preload" }));
    return {
      terminate: () => {
        this.#failureHandlers.delete(taskNumber);
        this.worker.post({ kind: "end", taskNumber });
      },
    };
  }
}

/** Preloads every script. */
class SpareWorker extends MultiTaskWorker {
  isReady = false;

  constructor(onReady: () => void, onGone: () => void) {
    super("reserve", onGone);
    this.worker.hear(SCRIPTS_LOADED, () => {
      this.isReady = true;
      onReady();
    });
    this.worker.post({ kind: "load", part: "all" });
  }
}

let spare: SpareWorker | undefined;

/**
 * Resolves to true once the spare worker has loaded every script, or to false if it fails. If it has already been
 * started, resolves immediately with whether it is ready.
 */
export function startSpareWorker(): Promise<boolean> {
  return new Promise((resolve) => {
    if (spare !== undefined) return resolve(spare.isReady);
    spare = new SpareWorker(
      () => resolve(true),
      () => {
        spare = undefined;
        resolve(false);
      },
    );
    return undefined;
  });
}

/** The delay before each retry of a worker script that failed to load. */
export const WORKER_RETRY_DELAYS_MS = [100, 500, 2_000];

interface PendingTask {
  readonly task: WorkerTask;
  readonly handedOver: Transferable[];
  readonly onBroken: WorkerFailureHandler;
  /** Undefined until a worker has started the task. */
  handle?: WorkerHandle;
}

/**
 * A worker that is replaced if its script fails to load, and terminates with its last task. Tasks wait until the script
 * has loaded, because ports transferred to a failed worker are lost.
 */
export class RetryingWorker {
  readonly #name: string;
  readonly #part: WorkerTask["part"];
  readonly #onGone: () => void;
  readonly #retryDelays = [...WORKER_RETRY_DELAYS_MS];
  readonly #tasks = new Set<PendingTask>();
  /** The most recently created worker. */
  #ownWorker: MultiTaskWorker | undefined;
  /** Either `#ownWorker` or the spare worker. Undefined while the script is loading. */
  #servingWorker: MultiTaskWorker | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  /**
   * `onGone` is called when the worker ends for any reason, before each task's `onBroken`. `isUrgent` sends tasks
   * without waiting for the script, which rules out retries.
   */
  constructor(name: string, onGone: () => void, part: WorkerTask["part"] = "replica", isUrgent = false) {
    this.#name = name;
    this.#part = part;
    this.#onGone = onGone;
    this.#start(isUrgent);
  }

  serve(task: WorkerTask, transferables: Transferable[], onBroken: WorkerFailureHandler): WorkerHandle {
    const pendingTask: PendingTask = { task, handedOver: transferables, onBroken };
    this.#tasks.add(pendingTask);
    if (this.#servingWorker !== undefined) this.#begin(this.#servingWorker, pendingTask);
    return { terminate: () => this.#end(pendingTask) };
  }

  #start(isUrgent = false): void {
    const ownWorker = new MultiTaskWorker(this.#name, (reason) => this.#broke(ownWorker, reason));
    this.#ownWorker = ownWorker;
    if (isUrgent) this.#serveWith(ownWorker);
    else {
      ownWorker.worker.hear(SCRIPTS_LOADED, () => this.#serveWith(ownWorker));
      ownWorker.worker.post({ kind: "load", part: this.#part });
    }
  }

  #serveWith(worker: MultiTaskWorker): void {
    this.#servingWorker = worker;
    for (const pendingTask of this.#tasks) this.#begin(worker, pendingTask);
  }

  #begin(worker: MultiTaskWorker, pendingTask: PendingTask): void {
    const onBroken: WorkerFailureHandler = (reason) => {
      // This object learns that the spare worker has failed only through its tasks.
      this.#onGone();
      pendingTask.onBroken(reason);
    };
    pendingTask.handle = worker.serve(pendingTask.task, pendingTask.handedOver, onBroken);
  }

  #broke(ownWorker: MultiTaskWorker, reason: string): void {
    // A worker that was already serving notifies its tasks itself.
    const isTriedAgain = this.#servingWorker !== ownWorker && this.#retry();
    if (isTriedAgain) return;
    this.#onGone();
    if (this.#servingWorker !== ownWorker) for (const { onBroken } of this.#tasks) onBroken(reason);
  }

  /** Falls back to the spare worker or schedules a retry. Returns false when no retries remain. */
  #retry(): boolean {
    const pause = this.#retryDelays.shift();
    if (spare?.isReady === true) this.#serveWith(spare);
    else if (pause === undefined) return false;
    else this.#retryTimer = setTimeout(() => this.#start(), pause);
    return true;
  }

  #end(pendingTask: PendingTask): void {
    if (!this.#tasks.delete(pendingTask)) return;
    pendingTask.handle?.terminate();
    if (this.#tasks.size > 0) return;
    clearTimeout(this.#retryTimer);
    this.#ownWorker?.worker.terminate();
    this.#onGone();
  }
}

/**
 * Launches a worker for one task. Until the spare is ready, a simulation worker starts without retries, because
 * `openSession` retries it.
 */
export function launchWorker(
  name: string,
  task: WorkerTask,
  transferables: Transferable[],
  onBroken: WorkerFailureHandler,
): WorkerHandle {
  const isUrgent = task.part === "loop" && spare?.isReady !== true;
  return new RetryingWorker(name, () => undefined, task.part, isUrgent).serve(task, transferables, onBroken);
}
