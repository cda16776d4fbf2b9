/** Replicas in the calling thread. Every other host must give the same answers. */
import { present } from "../../src/base/assert.ts";
import { nameOf, type ReplicaId } from "../../src/base/ids.ts";
import type { Looks, ReplicaHost } from "../../src/host/replicaHost.ts";
import { ReplicaMachine } from "../../src/host/replicaMachine.ts";
import type { AnyReplica, StartOrder } from "../../src/model/cluster/machines.ts";
import type { ClusterConfig } from "../../src/model/protocol/config.ts";
import type { Disk } from "../../src/model/protocol/log.ts";
import type { ReplicaStatus } from "../../src/model/protocol/step.ts";
import type { Work, WorkOutcome } from "../../src/model/protocol/work.ts";

// The methods are async so that an exception of a replica arrives as a rejection, as it does from a worker.
export class InlineHost implements ReplicaHost {
  readonly #machines = new Map<ReplicaId, ReplicaMachine>();

  running(): readonly ReplicaId[] {
    return [...this.#machines.keys()];
  }

  async start(order: StartOrder, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus> {
    const machine = new ReplicaMachine();
    this.#machines.set(order.id, machine);
    return machine.start(order, config, disk);
  }

  async load(state: AnyReplica): Promise<void> {
    const machine = new ReplicaMachine();
    this.#machines.set(state.id, machine);
    machine.load(state);
  }

  async stop(id: ReplicaId): Promise<void> {
    this.#machines.delete(id);
  }

  async run(id: ReplicaId, work: Work): Promise<WorkOutcome> {
    return this.#machine(id).run(work);
  }

  async look<Name extends keyof Looks>(id: ReplicaId, name: Name, ...about: Parameters<Looks[Name]>) {
    return this.#machine(id).look(name, ...about);
  }

  close(): void {
    this.#machines.clear();
  }

  #machine(id: ReplicaId): ReplicaMachine {
    return present(this.#machines.get(id), `a machine of ${nameOf(id)}`);
  }
}
