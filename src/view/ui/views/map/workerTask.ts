/** A protocol for one-shot workers: the worker receives a task, reports progress, then sends its result. */
type WorkerMessage<Result> =
  /** `share` is the part of the work that is done, from 0 to 1. */
  { readonly kind: "progress"; readonly share: number } | { readonly kind: "result"; readonly result: Result };

/** Vectors to project onto the map, concatenated in `rows`. */
export interface ProjectionTask {
  readonly rows: Float32Array;
  readonly dimension: number;
}

/** The error when the script of a worker could not be loaded, or has failed. */
export class WorkerFailedError extends Error {}

/** The worker's side: waits for the task and runs `work`, which yields its progress from 0 to 1. */
export function serveWorkerTask<Result>(work: (order: ProjectionTask) => Generator<number, Result>): void {
  const tell = (news: WorkerMessage<Result>) => postMessage(news);
  const begin = ({ data }: MessageEvent<ProjectionTask>) => {
    const steps = work(data);
    let step = steps.next();
    while (step.done !== true) {
      tell({ kind: "progress", share: step.value });
      step = steps.next();
    }
    tell({ kind: "result", result: step.value });
  };
  addEventListener("message", begin, { once: true });
}

/**
 * Runs a task and then terminates the worker. The task's buffer is transferred, not copied. Rejects if `end` aborts.
 */
export function runWorkerTask<Result>(
  worker: Worker,
  order: ProjectionTask,
  onProgress: (share: number) => void,
  end: AbortSignal,
): Promise<Result> {
  const found = new Promise<Result>((resolve, reject) => {
    worker.addEventListener("message", ({ data }: MessageEvent<WorkerMessage<Result>>) => {
      if (data.kind === "progress") onProgress(data.share);
      else resolve(data.result);
    });
    worker.addEventListener("error", ({ message }) => {
      reject(new WorkerFailedError(message || "the worker script could not be loaded"));
    });
    end.addEventListener("abort", () => reject(end.reason), { once: true });
    // `postMessage` throws when there is not enough memory. The promise is then rejected.
    worker.postMessage(order, [order.rows.buffer]);
  });
  return found.finally(() => worker.terminate());
}
