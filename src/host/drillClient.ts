/** The main-thread pool of workers that run the drill's trials. They are the workers that also plan lessons. */
import type { TrialResult, TrialTask } from "../drill/drillTypes.ts";
import { connectPlanWorker } from "./planClient.ts";
import { WorkerPool } from "./workerPool.ts";

/** Each worker holds a whole run in memory, so many cores do not get a worker each. */
const MAX_WORKERS = 8;

/** Starts workers as they are needed, up to one for each core. */
export function openTrialPool(): WorkerPool<TrialTask, TrialResult> {
  return new WorkerPool(Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1), () => {
    const connection = connectPlanWorker("drill", "the drill");
    return {
      run: (task) => connection.call((thread) => thread.trial(task)),
      isAlive: () => connection.endError === undefined,
      end: () => connection.end("closed", "it was cancelled"),
    };
  });
}
