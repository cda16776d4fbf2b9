/** Creates and terminates replica workers on the main thread, and reports their failures. */
import { transfer } from "comlink";
import { nameOf, type ReplicaId } from "../base/ids.ts";
import { type MachineId, machineName } from "../model/protocol/shards/shards.ts";
import type { WorkerPort, WorkerProvider } from "./portHost.ts";
import { launchWorker, RetryingWorker, type WorkerHandle } from "./workerLauncher.ts";

export class ReplicaWorkers implements WorkerProvider {
  readonly #workers = new Map<number, WorkerHandle>();
  readonly #report: (worker: number, reason: string) => void;
  readonly #machines = new Map<MachineId, RetryingWorker>();
  #lastId = 0;

  /** `report` is called when a worker breaks, with its number. */
  constructor(report: (worker: number, reason: string) => void) {
    this.#report = report;
  }

  get size(): number {
    return this.#workers.size;
  }

  /** Makes a worker for a replica. Returns at once; the worker's script may still be loading. */
  make(id: ReplicaId): WorkerPort {
    return this.#connect((...args) => launchWorker(nameOf(id), ...args));
  }

  async spawn(id: ReplicaId): Promise<WorkerPort> {
    return this.make(id);
  }

  /**
   * Creates a port for a shard's replica. A machine's replicas share one worker, which terminates with the last of
   * them.
   */
  async spawnOn(id: MachineId): Promise<WorkerPort> {
    const machine = this.#machines.get(id) ?? this.#newMachine(id);
    return this.#connect((...args) => machine.serve(...args));
  }

  #connect(begin: RetryingWorker["serve"]): WorkerPort {
    this.#lastId += 1;
    const workerId = this.#lastId;
    const { port1, port2 } = new MessageChannel();
    const report = (reason: string) => this.#report(workerId, reason);
    this.#workers.set(workerId, begin({ part: "replica", port: port2 }, [port2], report));
    // Tell Comlink to transfer the port, which cannot be cloned.
    return transfer({ worker: workerId, port: port1 }, [port1]);
  }

  #newMachine(id: MachineId): RetryingWorker {
    const machine = new RetryingWorker(machineName(id), () => {
      if (this.#machines.get(id) === machine) this.#machines.delete(id);
    });
    this.#machines.set(id, machine);
    return machine;
  }

  async runs(): Promise<void> {
    // An answered call proves that the page's thread runs.
  }

  async terminate(worker: number): Promise<void> {
    this.#workers.get(worker)?.terminate();
    this.#workers.delete(worker);
  }

  close(): void {
    for (const worker of this.#workers.values()) worker.terminate();
    this.#workers.clear();
  }
}
