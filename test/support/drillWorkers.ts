/** A pool for the drill's page, whose trials the test releases one by one. */
import type { OpenTrialPool, TrialResult, TrialTask } from "../../src/drill/drillTypes.ts";
import { runTrial } from "../../src/drill/runTrial.ts";
import { WorkerPool } from "../../src/host/workerPool.ts";

const results = new Map<string, TrialResult>();

/** One real run of an asynchronous cluster stands for all seeds and sizes, which keeps the tests quick. */
function computeTrial(task: TrialTask): TrialResult {
  const simple: TrialTask =
    task.kind === "failure" ? { ...task, seed: 1, setup: { cluster: { mode: "async" } } } : task;
  const key = JSON.stringify(task.kind === "failure" ? task.failure : task);
  const result = results.get(key) ?? runTrial(simple);
  results.set(key, result);
  return task.kind === "failure" && result.kind === "failure" && task.setup.shards !== undefined
    ? { ...result, scenario: { ...result.scenario, ...task.setup } }
    : result;
}

/** Workers that finish `allowed` trials and then wait. */
export function createWorkers(allowed: number = Number.POSITIVE_INFINITY) {
  const changes = new EventTarget();
  const announce = () => changes.dispatchEvent(new Event("change"));
  const state = {
    allowed,
    openPools: 0,
    started: 0,
    finished: [] as string[],
    failure: undefined as string | undefined,
  };
  // A test releases a waiting trial by assigning to `allowed` or `failure`.
  const workers = new Proxy(state, { set: (...assignment) => Reflect.set(...assignment) && announce() });
  const open: OpenTrialPool = () => {
    workers.openPools += 1;
    const pool = new WorkerPool<TrialTask, TrialResult>(1, () => {
      let isAlive = true;
      workers.started += 1;
      return {
        run: async (task) => {
          // A trial takes one turn of the event loop, as a message to a worker does, so that other tasks can queue up.
          await new Promise((resolve) => setTimeout(resolve));
          while (isAlive && workers.finished.length >= workers.allowed && workers.failure === undefined)
            await new Promise((resolve) => changes.addEventListener("change", resolve, { once: true }));
          if (!isAlive || workers.failure !== undefined) throw new Error(workers.failure ?? "Ended.");
          workers.finished.push(JSON.stringify(task));
          return computeTrial(task);
        },
        isAlive: () => isAlive,
        end: () => {
          isAlive = false;
          announce();
        },
      };
    });
    return {
      run: (task, signal) => pool.run(task, signal),
      close: () => {
        pool.close();
        workers.openPools -= 1;
      },
    };
  };
  return { workers, open };
}
