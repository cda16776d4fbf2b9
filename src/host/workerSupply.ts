/** The page's side of the replicas' workers: it makes and terminates them, and hears their errors. */
import { transfer } from "comlink";
import { nameOf, type ReplicaId } from "../base/ids.ts";
import { type MachineId, machineName } from "../model/protocol/shards.ts";
import type { PortSupply, SuppliedPort } from "./portHost.ts";
import { MachineWorker, type RunWorker, runWorker } from "./runWorkers.ts";

export class WorkerSupply implements PortSupply {
  readonly #workers = new Map<number, RunWorker>();
  readonly #report: (worker: number, reason: string) => void;
  readonly #machines = new Map<MachineId, MachineWorker>();
  #made = 0;

  /** `report` is called when a worker breaks, with its number. */
  constructor(report: (worker: number, reason: string) => void) {
    this.#report = report;
  }

  get size(): number {
    return this.#workers.size;
  }

  /** Makes a worker for a replica. Returns at once; the worker's script may still be loading. */
  make(id: ReplicaId): SuppliedPort {
    return this.#supplied((...work) => runWorker(nameOf(id), ...work));
  }

  async spawn(id: ReplicaId): Promise<SuppliedPort> {
    return this.make(id);
  }

  /** Makes the port for a copy of a shard. All copies on one machine share a worker, which ends with the last. */
  async spawnOn(id: MachineId): Promise<SuppliedPort> {
    const machine = this.#machines.get(id) ?? this.#newMachine(id);
    return this.#supplied((...work) => machine.serve(...work));
  }

  #supplied(begin: MachineWorker["serve"]): SuppliedPort {
    this.#made += 1;
    const number = this.#made;
    const { port1, port2 } = new MessageChannel();
    const report = (reason: string) => this.#report(number, reason);
    this.#workers.set(number, begin({ part: "replica", port: port2 }, [port2], report));
    // When the event loop has asked for it, the port is transferred, not cloned.
    return transfer({ worker: number, port: port1 }, [port1]);
  }

  #newMachine(id: MachineId): MachineWorker {
    const machine = new MachineWorker(machineName(id), () => {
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
