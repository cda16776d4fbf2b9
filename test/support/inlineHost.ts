/** A `ReplicaHost` that runs replicas in the calling thread. It is the reference that other hosts must match. */
import { assertDefined } from "../../src/base/assert.ts";
import { nameOf, type ReplicaId } from "../../src/base/ids.ts";
import type { ReplicaHost, ReplicaQueries } from "../../src/host/replicaHost.ts";
import { ReplicaRunner } from "../../src/host/replicaRunner.ts";
import type { AnyReplica, ReplicaStartParams } from "../../src/model/cluster/replicaRuntime.ts";
import type { ClusterConfig } from "../../src/model/protocol/config/config.ts";
import type { Disk } from "../../src/model/protocol/replication/log.ts";
import type { ReplicaWork, WorkOutcome } from "../../src/model/protocol/replication/replicaWork.ts";
import type { ReplicaStatus } from "../../src/model/protocol/replication/step.ts";

// The methods are async so that an exception of a replica arrives as a rejection, as it does from a worker.
export class InlineHost implements ReplicaHost {
  readonly #machines = new Map<ReplicaId, ReplicaRunner>();

  running(): readonly ReplicaId[] {
    return [...this.#machines.keys()];
  }

  async start(order: ReplicaStartParams, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus> {
    const machine = new ReplicaRunner();
    this.#machines.set(order.id, machine);
    return machine.start(order, config, disk);
  }

  async load(state: AnyReplica): Promise<void> {
    const machine = new ReplicaRunner();
    this.#machines.set(state.id, machine);
    machine.load(state);
  }

  async stop(id: ReplicaId): Promise<void> {
    this.#machines.delete(id);
  }

  async run(id: ReplicaId, work: ReplicaWork): Promise<WorkOutcome> {
    return this.#machine(id).run(work);
  }

  async query<Name extends keyof ReplicaQueries>(
    id: ReplicaId,
    name: Name,
    ...about: Parameters<ReplicaQueries[Name]>
  ) {
    return this.#machine(id).query(name, ...about);
  }

  close(): void {
    this.#machines.clear();
  }

  #machine(id: ReplicaId): ReplicaRunner {
    return assertDefined(this.#machines.get(id), `a machine of ${nameOf(id)}`);
  }
}
