/** Control messages between the main thread and its workers. Once started, a task communicates over its own ports. */
import type { CompareStart } from "./compareService.ts";
import type { FileReaderStart } from "./fileReaderService.ts";
import type { PlanStart } from "./planService.ts";
import type { SimulationStart } from "./simulationService.ts";

/** A task for a worker. Its ports are transferred. */
export type WorkerTask =
  | { readonly part: "replica"; readonly port: MessagePort }
  | { readonly part: "loop"; readonly task: SimulationStart }
  | { readonly part: "comparison"; readonly start: CompareStart }
  | { readonly part: "plan"; readonly start: PlanStart }
  | ({ readonly part: "reader" } & FileReaderStart);

/** A message from the page to a worker. */
export type WorkerMessage =
  /** Asks the worker to hold this lock for its lifetime and to confirm once it has it. */
  | { readonly kind: "live"; readonly lock: string }
  /** Asks the worker to load the scripts for one kind of task, or for all, and to confirm. */
  | { readonly kind: "load"; readonly part: WorkerTask["part"] | "all" }
  /** Asks a simulation worker to load its lazy modules, in case the network fails later. */
  | { readonly kind: "preload" }
  | { readonly kind: "serve"; readonly taskNumber: number; readonly task: WorkerTask }
  | { readonly kind: "end"; readonly taskNumber: number };

/** The reply to a "live" message. */
export const LOCK_ACQUIRED = "lives";

/** The reply to a "load" message. */
export const SCRIPTS_LOADED = "loaded";
