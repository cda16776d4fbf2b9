/**
 * A `ReplicaHost` that reaches each replica through a message port, whether it runs in a worker or in the same thread.
 */
import { expose } from "comlink";
import { assertDefined } from "../base/assert.ts";
import { nameOf, type ReplicaId } from "../base/ids.ts";
import type { AnyReplica, ReplicaStartParams } from "../model/cluster/replicaRuntime.ts";
import type { ClusterConfig } from "../model/protocol/config/config.ts";
import type { Disk } from "../model/protocol/replication/log.ts";
import type { ReplicaWork, WorkOutcome } from "../model/protocol/replication/replicaWork.ts";
import type { ReplicaStatus } from "../model/protocol/replication/step.ts";
import type { MachineId } from "../model/protocol/shards/shards.ts";
import { EmbeddingTable } from "../model/vector/embedding.ts";
import { dropOtherGraphs } from "../model/vector/hnswCache.ts";
import { internEmbeddings } from "./internEmbeddings.ts";
import { installFastestKernel } from "./kernel.ts";
import type { ReplicaHost, ReplicaQueries } from "./replicaHost.ts";
import { ReplicaRunner } from "./replicaRunner.ts";
import { RPC_TIMEOUT_MS, RpcConnection } from "./rpcConnection.ts";

/** The methods of a replica's thread that the host calls: plain data in, a promise of plain data out. */
interface ReplicaApi {
  start(startParams: ReplicaStartParams, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus>;
  load(state: AnyReplica): Promise<void>;
  run(work: ReplicaWork): Promise<WorkOutcome>;
  query<Name extends keyof ReplicaQueries>(
    name: Name,
    ...args: Parameters<ReplicaQueries[Name]>
  ): Promise<ReturnType<ReplicaQueries[Name]>>;
}

/** The replicas in this thread. There are several when shards share a machine. */
const servedRunners = new Set<ReplicaRunner>();

/** Runs one replica in this thread and answers the host at `port`. Returns a function that ends the replica. */
export function serveReplica(port: MessagePort): () => void {
  installFastestKernel();
  const table = new EmbeddingTable();
  const machine = new ReplicaRunner();
  servedRunners.add(machine);
  const api: ReplicaApi = {
    start: async (startParams, config, disk) => machine.start(startParams, config, internEmbeddings(table, disk)),
    load: async (state) => {
      // The replica that was here before is gone, so its vectors are not needed any more.
      table.clear();
      machine.load(internEmbeddings(table, state));
      // Search indexes over items that no replica of this thread has would only take memory.
      dropOtherGraphs([...servedRunners].flatMap(({ searchableItems }) => searchableItems ?? []));
    },
    run: async (work) => machine.run(internEmbeddings(table, work)),
    query: async (name, ...args) => machine.query(name, ...args),
  };
  expose(api, port);
  return () => {
    servedRunners.delete(machine);
    port.close();
  };
}

export interface WorkerPort {
  readonly worker: number;
  readonly port: MessagePort;
}

export interface WorkerProvider {
  /** A ping that resolves once the main thread responds. Worker timeouts prove nothing while it is blocked. */
  runs(): Promise<void>;
  spawn(id: ReplicaId): Promise<WorkerPort>;
  /** Creates a port for a shard's replica. Replicas on the same machine may share a worker. */
  spawnOn?(machine: MachineId): Promise<WorkerPort>;
  /** Ends the worker with this number; resolves when it is gone. */
  terminate(worker: number): Promise<void>;
}

interface Connection {
  readonly worker: number;
  readonly connection: RpcConnection<ReplicaApi>;
}

/** Caps the remembered failures of workers whose port has not arrived yet. */
const MAX_EARLY_FAILURES = 64;

export class PortHost implements ReplicaHost {
  readonly #provider: WorkerProvider;
  readonly #timeoutMs: number;
  readonly #table = new EmbeddingTable();
  readonly #connections = new Map<ReplicaId, Connection>();
  readonly #earlyFailures = new Map<number, string>();

  /** `readyPorts` lists replica workers that have already been started. */
  constructor(
    supply: WorkerProvider,
    readyPorts: Iterable<readonly [ReplicaId, WorkerPort]> = [],
    timeoutMs: number = RPC_TIMEOUT_MS,
  ) {
    this.#provider = supply;
    this.#timeoutMs = timeoutMs;
    for (const [id, port] of readyPorts) this.#connect(id, port);
  }

  running(): readonly ReplicaId[] {
    return [...this.#connections.keys()];
  }

  get inFlight(): number {
    return [...this.#connections.values()].reduce((calls, { connection }) => calls + connection.inFlight, 0);
  }

  async start(startParams: ReplicaStartParams, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus> {
    await this.stop(startParams.id);
    const line = await this.#openConnection(startParams.id);
    return await line.call((api) => api.start(startParams, config, disk));
  }

  async load(state: AnyReplica): Promise<void> {
    const current = this.#connections.get(state.id);
    if (current?.connection.endError !== undefined) await this.stop(state.id);
    const line = this.#connections.get(state.id)?.connection ?? (await this.#openConnection(state.id));
    await line.call((api) => api.load(state));
  }

  async stop(id: ReplicaId): Promise<void> {
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    this.#connections.delete(id);
    connection.connection.end("closed", "the replica was stopped");
    await this.#provider.terminate(connection.worker);
  }

  async run(id: ReplicaId, work: ReplicaWork): Promise<WorkOutcome> {
    return internEmbeddings(this.#table, await this.#line(id).call((api) => api.run(work)));
  }

  async query<Name extends keyof ReplicaQueries>(id: ReplicaId, name: Name, ...args: Parameters<ReplicaQueries[Name]>) {
    return internEmbeddings(this.#table, await this.#line(id).call((api) => api.query(name, ...args)));
  }

  /** Resets the intern table to these vectors, so that identical vectors received later share their memory. */
  adopt(vectors: Iterable<Float32Array>): void {
    this.#table.clear();
    for (const values of vectors) this.#table.intern(values);
  }

  /** Called when a worker raised an error outside any call: it will not answer any more. */
  workerBroke(worker: number, reason: string): void {
    const connection = [...this.#connections.values()].find((candidate) => candidate.worker === worker);
    if (connection !== undefined) {
      connection.connection.end("broken", reason);
      return;
    }
    if (this.#earlyFailures.size >= MAX_EARLY_FAILURES) this.#earlyFailures.clear();
    this.#earlyFailures.set(worker, reason);
  }

  close(): void {
    for (const { connection, worker } of this.#connections.values()) {
      connection.end("closed", "the host was closed");
      // Closing the host does not wait until the workers are gone.
      this.#provider.terminate(worker).catch(() => undefined);
    }
    this.#connections.clear();
  }

  async #openConnection(id: ReplicaId): Promise<RpcConnection<ReplicaApi>> {
    return this.#connect(id, await this.#provider.spawn(id));
  }

  #connect(id: ReplicaId, { worker, port }: WorkerPort): RpcConnection<ReplicaApi> {
    const connection = new RpcConnection<ReplicaApi>(nameOf(id), port, () => port.close(), {
      timeoutMs: this.#timeoutMs,
      pageRuns: () => this.#provider.runs(),
    });
    this.#connections.set(id, { worker, connection });
    const failure = this.#earlyFailures.get(worker);
    if (failure !== undefined) connection.end("broken", failure);
    return connection;
  }

  #line(id: ReplicaId): RpcConnection<ReplicaApi> {
    return assertDefined(this.#connections.get(id), `a machine of ${nameOf(id)}`).connection;
  }
}
