/** Runs one projection in a worker of its own, through Comlink. */
import { expose, proxy, releaseProxy, transfer, wrap } from "comlink";

/** Vectors to project onto the map, concatenated in `rows`. */
export interface ProjectionTask {
  readonly rows: Float32Array;
  readonly dimension: number;
}

/** `progress` is the part of the work that is done, from 0 to 1. */
export type OnProgress = (progress: number) => void;

type Projection<Result> = (task: ProjectionTask, onProgress: OnProgress) => Result;

/** The error when the script of a worker could not be loaded or started. */
export class WorkerFailedError extends Error {}

/** The worker's side: offers `work`, which yields its progress from 0 to 1. */
export function serveWorkerTask<Result>(work: (task: ProjectionTask) => Generator<number, Result>): void {
  const project: Projection<Result> = (task, onProgress) => {
    const steps = work(task);
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) onProgress(step.value);
    return step.value;
  };
  expose(project);
}

/**
 * Runs a task and then terminates the worker. The task's buffer is transferred, not copied. Rejects if `end` aborts.
 */
export async function runWorkerTask<Result>(
  worker: Worker,
  task: ProjectionTask,
  onProgress: OnProgress,
  end: AbortSignal,
) {
  const project = wrap<Projection<Result>>(worker);
  // Comlink never settles a call that gets no answer.
  const workerFailure = new Promise<never>((_, reject) => {
    worker.addEventListener("error", ({ message }) => {
      reject(new WorkerFailedError(message || "the worker script could not be loaded"));
    });
    end.addEventListener("abort", () => reject(end.reason), { once: true });
  });
  // Progress has a channel of its own, so it can arrive after the result.
  let isRunning = true;
  const reportProgress: OnProgress = (progress) => {
    if (isRunning) onProgress(progress);
  };
  try {
    return await Promise.race([project(transfer(task, [task.rows.buffer]), proxy(reportProgress)), workerFailure]);
  } finally {
    isRunning = false;
    project[releaseProxy]();
    worker.terminate();
  }
}
