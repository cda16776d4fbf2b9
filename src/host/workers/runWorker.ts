/**
 * The script of every worker of the host. There is only one, so that browsers load the common parts once. Code for
 * anything but a replica is loaded on request. Only the worker in reserve (see `../runWorkers.ts`) does the work of
 * several orders, each until a message ends it.
 */
import { loadLateScripts } from "../../base/lateScripts.ts";
import { serveReplica } from "../portHost.ts";
import { HOLDS_LIFE, LOADED, type WorkerMessage, type WorkerOrder } from "../workerOrders.ts";

const loop = () => import("../loop.ts");
const comparison = () => import("../compare.ts");
const plan = () => import("../plan.ts");
const reader = () => import("../reader.ts");

/** Milliseconds of real time before scripts are loaded ahead, so that the first frame comes first. */
const PAUSE = 3_000;

/** For each order, by its number, a function that ends its work. */
const served = new Map<number, Promise<() => void>>();

async function serve(order: WorkerOrder): Promise<() => void> {
  switch (order.part) {
    case "replica":
      return serveReplica(order.port);
    case "loop": {
      const end = (await loop()).bootLoop(order.order);
      // Scripts that are needed later have to be here before the network fails.
      setTimeout(loadLateScripts, PAUSE);
      return end;
    }
    case "comparison":
      return (await comparison()).bootComparison(order.start);
    case "plan":
      return (await plan()).bootPlan(order.start);
    case "reader":
      return (await reader()).bootReader(order.port);
  }
}

async function load(part: WorkerOrder["part"] | "all"): Promise<void> {
  const isAll = part === "all";
  if (isAll || part === "loop") await loop();
  if (isAll || part === "comparison") await comparison();
  if (isAll || part === "plan") await plan();
  if (isAll || part === "reader") await reader();
  if (isAll && !(await loadLateScripts())) throw new Error("Some scripts are missing.");
  postMessage(LOADED);
}

/**
 * Holds the lock with this name as long as the worker lives. The page waits for the same lock, and so notices when the
 * browser has ended this worker.
 */
async function holdForLife(lock: string): Promise<void> {
  await navigator.locks.request(lock, () => {
    postMessage(HOLDS_LIFE);
    return new Promise(() => undefined);
  });
}

// If the code for an order cannot be loaded, the page hears of it as an error of the worker.
addEventListener("message", ({ data }: MessageEvent<WorkerMessage>) => {
  if (data.kind === "live") {
    // Browsers without storage refuse locks too: then the end of this worker is noticed by its silence.
    holdForLife(data.lock).catch(() => undefined);
  } else if (data.kind === "load") {
    load(data.part).catch(reportError);
  } else if (data.kind === "serve") {
    const end = serve(data.order);
    end.catch(reportError);
    served.set(data.number, end);
  } else {
    served.get(data.number)?.then(
      (end) => end(),
      () => undefined,
    );
    served.delete(data.number);
  }
});
