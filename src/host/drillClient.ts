/** The main-thread pool of workers that run the drill's trials. They are the workers that also plan lessons. */
import type { TrialPool, TrialResult, TrialTask } from "../data/drill/drillTypes.ts";
import { connectPlanWorker } from "./planClient.ts";
import type { PlanApi } from "./planService.ts";
import type { RpcConnection } from "./rpcConnection.ts";

/** Each worker holds a whole run in memory, so many cores do not get a worker each. */
const MAX_WORKERS = 8;

type Worker = RpcConnection<PlanApi>;

/** Starts workers as they are needed, up to one for each core. */
export function openTrialPool(): TrialPool {
  const capacity = Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1);
  const workers: Worker[] = [];
  const idle: Worker[] = [];
  const waiting: ((worker: Worker) => void)[] = [];
  let isClosed = false;
  const acquire = (): Worker | Promise<Worker> => {
    if (idle.length === 0 && workers.length < capacity) {
      const worker = connectPlanWorker("drill", "the drill");
      workers.push(worker);
      return worker;
    }
    return idle.pop() ?? new Promise((resolve) => waiting.push(resolve));
  };
  const run = async (task: TrialTask): Promise<TrialResult> => {
    if (isClosed) throw new Error("The drill was cancelled.");
    const worker = await acquire();
    try {
      return await worker.call((thread) => thread.trial(task));
    } finally {
      // An ended connection rejects every call, so the waiting trials fail in turn.
      const next = waiting.shift();
      if (next === undefined) idle.push(worker);
      else next(worker);
    }
  };
  const close = (): void => {
    isClosed = true;
    for (const worker of workers) worker.end("closed", "it was cancelled");
  };
  return { capacity, run, close };
}
