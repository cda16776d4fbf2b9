/** Replicas behind ports: each in a worker, or at the other end of a bare MessageChannel. */
import { expose } from "comlink";
import { present } from "../base/assert.ts";
import { nameOf, type ReplicaId } from "../base/ids.ts";
import type { AnyReplica, StartOrder } from "../model/cluster/machines.ts";
import type { ClusterConfig } from "../model/protocol/config.ts";
import type { Disk } from "../model/protocol/log.ts";
import type { MachineId } from "../model/protocol/shards.ts";
import type { ReplicaStatus } from "../model/protocol/step.ts";
import type { Work, WorkOutcome } from "../model/protocol/work.ts";
import { EmbeddingTable } from "../model/vector/embedding.ts";
import { dropOtherGraphs } from "../model/vector/graphs.ts";
import { internArrived } from "./arrival.ts";
import { installFastestKernel } from "./kernel.ts";
import { Line, PATIENCE } from "./line.ts";
import type { Looks, ReplicaHost } from "./replicaHost.ts";
import { ReplicaMachine } from "./replicaMachine.ts";

/** The methods of a replica's thread that the host calls: plain data in, a promise of plain data out. */
interface ReplicaApi {
  start(order: StartOrder, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus>;
  load(state: AnyReplica): Promise<void>;
  run(work: Work): Promise<WorkOutcome>;
  look<Name extends keyof Looks>(name: Name, ...about: Parameters<Looks[Name]>): Promise<ReturnType<Looks[Name]>>;
}

/** The replicas that run in this thread: one, or copies of several shards that share a machine. */
const served = new Set<ReplicaMachine>();

/** Runs one replica in this thread and answers the host at `port`. Returns a function that ends the replica. */
export function serveReplica(port: MessagePort): () => void {
  installFastestKernel();
  const table = new EmbeddingTable();
  const machine = new ReplicaMachine();
  served.add(machine);
  const api: ReplicaApi = {
    start: async (order, config, disk) => machine.start(order, config, internArrived(table, disk)),
    load: async (state) => {
      // The replica that was here before is gone, so its vectors are not needed any more.
      table.clear();
      machine.load(internArrived(table, state));
      // Search indexes over items that no replica of this thread has would only take memory.
      dropOtherGraphs([...served].flatMap(({ searched }) => searched ?? []));
    },
    run: async (work) => machine.run(internArrived(table, work)),
    look: async (name, ...about) => machine.look(name, ...about),
  };
  expose(api, port);
  return () => {
    served.delete(machine);
    port.close();
  };
}

/** The port to a replica's machine, and the number by which its supplier knows the worker. */
export interface SuppliedPort {
  readonly worker: number;
  readonly port: MessagePort;
}

/** A supplier of workers for replicas, each with its port. */
export interface PortSupply {
  /** Resolves once the page's thread runs. While that stands still, the silence of a worker says nothing. */
  runs(): Promise<void>;
  spawn(id: ReplicaId): Promise<SuppliedPort>;
  /** Makes the port for a copy of a shard. All copies on one machine may share a worker. */
  spawnOn?(machine: MachineId): Promise<SuppliedPort>;
  /** Ends the worker with this number; resolves when it is gone. */
  terminate(worker: number): Promise<void>;
}

interface Connection {
  readonly worker: number;
  readonly line: Line<ReplicaApi>;
}

/** Largest number of workers that are remembered because they broke before their port arrived. */
const EARLY_BREAKS_LIMIT = 64;

export class PortHost implements ReplicaHost {
  readonly #supply: PortSupply;
  readonly #patience: number;
  readonly #table = new EmbeddingTable();
  readonly #connections = new Map<ReplicaId, Connection>();
  readonly #brokenEarly = new Map<number, string>();

  /** `ready` are workers that were made ahead, each for one replica. */
  constructor(
    supply: PortSupply,
    ready: Iterable<readonly [ReplicaId, SuppliedPort]> = [],
    patience: number = PATIENCE,
  ) {
    this.#supply = supply;
    this.#patience = patience;
    for (const [id, supplied] of ready) this.#connect(id, supplied);
  }

  running(): readonly ReplicaId[] {
    return [...this.#connections.keys()];
  }

  get inFlight(): number {
    return [...this.#connections.values()].reduce((calls, { line }) => calls + line.inFlight, 0);
  }

  async start(order: StartOrder, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus> {
    await this.stop(order.id);
    const line = await this.#open(order.id);
    return await line.call((api) => api.start(order, config, disk));
  }

  async load(state: AnyReplica): Promise<void> {
    const current = this.#connections.get(state.id);
    if (current?.line.ended !== undefined) await this.stop(state.id);
    const line = this.#connections.get(state.id)?.line ?? (await this.#open(state.id));
    await line.call((api) => api.load(state));
  }

  async stop(id: ReplicaId): Promise<void> {
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    this.#connections.delete(id);
    connection.line.end("closed", "the replica was stopped");
    await this.#supply.terminate(connection.worker);
  }

  async run(id: ReplicaId, work: Work): Promise<WorkOutcome> {
    return internArrived(this.#table, await this.#line(id).call((api) => api.run(work)));
  }

  async look<Name extends keyof Looks>(id: ReplicaId, name: Name, ...about: Parameters<Looks[Name]>) {
    return internArrived(this.#table, await this.#line(id).call((api) => api.look(name, ...about)));
  }

  /** Keeps only these vectors. An arriving vector with the same bits is then replaced by the kept object. */
  adopt(vectors: Iterable<Float32Array>): void {
    this.#table.clear();
    for (const values of vectors) this.#table.intern(values);
  }

  /** Called when a worker raised an error outside any call: it will not answer any more. */
  workerBroke(worker: number, reason: string): void {
    const connection = [...this.#connections.values()].find((candidate) => candidate.worker === worker);
    if (connection !== undefined) {
      connection.line.end("broken", reason);
      return;
    }
    if (this.#brokenEarly.size >= EARLY_BREAKS_LIMIT) this.#brokenEarly.clear();
    this.#brokenEarly.set(worker, reason);
  }

  close(): void {
    for (const { line, worker } of this.#connections.values()) {
      line.end("closed", "the host was closed");
      // Closing the host does not wait until the workers are gone.
      this.#supply.terminate(worker).catch(() => undefined);
    }
    this.#connections.clear();
  }

  async #open(id: ReplicaId): Promise<Line<ReplicaApi>> {
    return this.#connect(id, await this.#supply.spawn(id));
  }

  #connect(id: ReplicaId, { worker, port }: SuppliedPort): Line<ReplicaApi> {
    const line = new Line<ReplicaApi>(nameOf(id), port, () => port.close(), {
      patience: this.#patience,
      pageRuns: () => this.#supply.runs(),
    });
    this.#connections.set(id, { worker, line });
    const broken = this.#brokenEarly.get(worker);
    if (broken !== undefined) line.end("broken", broken);
    return line;
  }

  #line(id: ReplicaId): Line<ReplicaApi> {
    return present(this.#connections.get(id), `a machine of ${nameOf(id)}`).line;
  }
}
