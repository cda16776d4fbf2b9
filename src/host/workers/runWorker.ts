/**
 * The entry point of every worker, so that browsers download shared code once. Everything except the replica code is
 * loaded on demand. Keep logic out of this file, whose coverage cannot be measured. Avoid top-level await: in the
 * single-file build, a message that arrives during one is lost.
 */
import { preloadLazyModules } from "../../base/lazyModules.ts";
import { serveReplica } from "../portHost.ts";
import { LOCK_ACQUIRED, SCRIPTS_LOADED, type WorkerMessage, type WorkerTask } from "../workerMessages.ts";

const loadSimulationService = () => import("../simulationService.ts");
const comparison = () => import("../compareService.ts");
const plan = () => import("../planService.ts");
const reader = () => import("../fileReaderService.ts");

/** The stop function of each task, by task number. */
const stopFunctions = new Map<number, Promise<() => void>>();

async function serve(task: WorkerTask): Promise<() => void> {
  switch (task.part) {
    case "replica":
      return serveReplica(task.port);
    case "loop":
      return (await loadSimulationService()).serveSimulation(task.task);
    case "comparison":
      return (await comparison()).serveComparison(task.start);
    case "plan":
      return (await plan()).servePlanning(task.start);
    case "reader":
      return (await reader()).serveFileReader(task);
  }
}

async function load(part: WorkerTask["part"] | "all"): Promise<void> {
  const loadsAllParts = part === "all";
  if (loadsAllParts || part === "loop") await loadSimulationService();
  if (loadsAllParts || part === "comparison") await comparison();
  if (loadsAllParts || part === "plan") await plan();
  if (loadsAllParts || part === "reader") await reader();
  if (loadsAllParts && !(await preloadLazyModules())) throw new Error("Some scripts are missing.");
  postMessage(SCRIPTS_LOADED);
}

/**
 * Holds the lock with this name as long as the worker lives. The page waits for the same lock, and so notices when the
 * browser has ended this worker.
 */
async function holdLivenessLock(lock: string): Promise<void> {
  await navigator.locks.request(lock, () => {
    postMessage(LOCK_ACQUIRED);
    return new Promise(() => undefined);
  });
}

// A task whose code fails to load is reported to the main thread as a worker error.
addEventListener("message", ({ data }: MessageEvent<WorkerMessage>) => {
  if (data.kind === "live") {
    // Browsers with storage disabled also refuse locks. An RPC timeout then detects this worker's death.
    holdLivenessLock(data.lock).catch(() => undefined);
  } else if (data.kind === "load") {
    load(data.part).catch(reportError);
  } else if (data.kind === "preload") {
    loadSimulationService().then(preloadLazyModules, () => undefined);
  } else if (data.kind === "serve") {
    const end = serve(data.task);
    end.catch(reportError);
    stopFunctions.set(data.taskNumber, end);
  } else {
    stopFunctions.get(data.taskNumber)?.then(
      (end) => end(),
      () => undefined,
    );
    stopFunctions.delete(data.taskNumber);
  }
});
