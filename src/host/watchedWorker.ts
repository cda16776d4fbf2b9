/**
 * Detects a worker's death immediately. Browsers fire no event when they kill a worker, for example for lack of memory,
 * so the worker holds a Web Lock for its lifetime and the main thread waits for that lock.
 */
import { WORKER_ENDED } from "../model/protocol/frame.ts";
import { LOCK_ACQUIRED, type WorkerMessage } from "./workerMessages.ts";

export type WorkerFailureHandler = (reason: string) => void;

export class WatchedWorker {
  readonly #worker: Worker;
  /** Aborted when the page itself ends the worker. */
  readonly #watch = new AbortController();

  constructor(name: string, onBroken: WorkerFailureHandler) {
    this.#worker = new Worker(new URL("./workers/runWorker.ts", import.meta.url), { type: "module", name });
    this.#worker.addEventListener("error", ({ message }) => onBroken(message || "its script could not be run"));
    this.#worker.addEventListener("messageerror", () => onBroken("a message could not be read"));
    this.#watchLivenessLock(onBroken);
  }

  /** Where Web Locks are unavailable (plain HTTP, or storage disabled), only an RPC timeout detects a dead worker. */
  #watchLivenessLock(onBroken: WorkerFailureHandler): void {
    const locks = globalThis.navigator?.locks;
    if (locks === undefined) return;
    const lock = `replicascope-worker-${crypto.randomUUID()}`;
    const { signal } = this.#watch;
    this.hear(LOCK_ACQUIRED, () => {
      // The request is rejected when the page ends the worker itself.
      locks.request(lock, { signal }, () => signal.aborted || onBroken(WORKER_ENDED)).catch(() => undefined);
    });
    this.post({ kind: "live", lock });
  }

  post(message: WorkerMessage, transferables: Transferable[] = []): void {
    this.#worker.postMessage(message, transferables);
  }

  /** Calls `callback` when the worker sends the message `word`. */
  hear(word: string, callback: () => void): void {
    this.#worker.addEventListener("message", ({ data }: MessageEvent<unknown>) => {
      if (data === word) callback();
    });
  }

  terminate(): void {
    this.#watch.abort();
    this.#worker.terminate();
  }
}
