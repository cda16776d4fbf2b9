// Replaces the global `Worker` with one that serves its tasks in this thread, so that the page's real session runs in Node.

import { onTestFinished, vi } from "vitest";
import { serveReplica } from "../../src/host/portHost.ts";
import { serveSimulation } from "../../src/host/simulationService.ts";
import { SCRIPTS_LOADED, type WorkerMessage } from "../../src/host/workerMessages.ts";

export function installInlineWorkers() {
  let simulationWorker: EventTarget | undefined;
  class InlineWorker extends EventTarget {
    readonly #stops = new Map<number, () => void>();

    postMessage(message: WorkerMessage): void {
      if (message.kind === "load")
        queueMicrotask(() => this.dispatchEvent(new MessageEvent("message", { data: SCRIPTS_LOADED })));
      if (message.kind === "end") this.#stop(message.taskNumber);
      if (message.kind !== "serve") return;
      const { task, taskNumber } = message;
      if (task.part === "replica") this.#stops.set(taskNumber, serveReplica(task.port));
      else if (task.part === "loop") {
        this.#stops.set(taskNumber, serveSimulation(task.task));
        simulationWorker = this;
      } else throw new Error(`No inline worker serves "${task.part}".`);
    }

    terminate(): void {
      for (const taskNumber of this.#stops.keys()) this.#stop(taskNumber);
    }

    #stop(taskNumber: number): void {
      this.#stops.get(taskNumber)?.();
      this.#stops.delete(taskNumber);
    }
  }
  vi.stubGlobal("Worker", InlineWorker);
  onTestFinished(() => void vi.unstubAllGlobals());
  return {
    killSimulation: () =>
      simulationWorker?.dispatchEvent(Object.assign(new Event("error"), { message: "out of memory" })),
  };
}
