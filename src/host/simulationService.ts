/** The simulation worker. It runs the event loop and talks to the replica workers through message ports. */
import { expose } from "comlink";
import type { ReplicaId } from "../base/ids.ts";
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import type { RunInputs, SeekDestination } from "../model/protocol/session.ts";
import { type FrameDelta, FrameDeltaEncoder } from "./frameDelta.ts";
import { installFastestKernel } from "./kernel.ts";
import { PortHost, type WorkerPort, type WorkerProvider } from "./portHost.ts";
import { NO_TIMEOUT, RpcConnection } from "./rpcConnection.ts";
import { HostedSession } from "./session.ts";
import type { ControllableSession } from "./sessionTypes.ts";
import type { ShardHostFactory } from "./shardHosts.ts";
import { loadDatasetCode, WorkerDatasets } from "./workerDatasets.ts";

/** The message that starts the simulation worker. Its ports are transferred. */
export interface SimulationStart {
  /** Connects to the main thread's {@link WorkerProvider}, which creates and terminates workers. */
  readonly supply: MessagePort;
  readonly service: MessagePort;
  /** Replica workers that the main thread has already started. */
  readonly readyPorts: readonly (readonly [ReplicaId, WorkerPort])[];
  readonly lookahead: boolean;
  /** New run IDs start above this value, so that they stay unique when the worker is replaced. */
  readonly lastRunId: number;
}

export interface SimulationApi {
  /** The methods of the session that the page calls directly. */
  readonly session: Omit<ControllableSession, "pull" | "open" | "command"> & Pick<HostedSession, "record">;
  /** `table` holds the user's imported vectors, if the run needs them and this worker does not have them yet. */
  open(inputs: RunInputs, to: SeekDestination, table?: LoadedTable): Promise<boolean>;
  /** Returns the current frame as a delta. `knownFrameNumber` is the number of the last frame received, or 0. */
  pull(knownFrameNumber: number, followedId?: string): Promise<FrameDelta>;
  /** Called when a replica's worker raised an `error` event, with the worker's number. */
  workerBroke(worker: number, reason: string): Promise<void>;
  /** Number of calls to replicas without an answer yet; for tests. */
  callsInFlight(): Promise<number>;
}

/** These calls need no timeout: if the page goes away, the browser terminates this worker too. */
function connectToWorkerProvider(port: MessagePort): Required<WorkerProvider> {
  const connection = new RpcConnection<Required<WorkerProvider>>("the page", port, () => port.close(), {
    timeoutMs: NO_TIMEOUT,
  });
  return {
    runs: () => connection.call((page) => page.runs()),
    spawn: (id) => connection.call((page) => page.spawn(id)),
    spawnOn: (machine) => connection.call((page) => page.spawnOn(machine)),
    terminate: (worker) => connection.call((page) => page.terminate(worker)),
  };
}

/** Exposes the simulation on `service`. Returns a function that shuts it down. */
export function serveSimulation({ supply, service, readyPorts, lookahead, lastRunId }: SimulationStart): () => void {
  installFastestKernel();
  const page = connectToWorkerProvider(supply);
  const host = new PortHost(page, readyPorts);
  const hosts = new Set([host]);
  /** A shard's host, which removes itself from `hosts` when it closes. */
  class ShardHost extends PortHost {
    override close(): void {
      hosts.delete(this);
      super.close();
    }
  }
  let vectors: readonly Float32Array[] = [];
  const data = new WorkerDatasets({
    adopt: (vectorsToAdopt) => {
      vectors = [...vectorsToAdopt];
      for (const portHost of hosts) portHost.adopt(vectors);
    },
  });
  const hostShard: ShardHostFactory = (machineOf) => {
    const spawn = (replica: ReplicaId) => page.spawnOn(machineOf(replica));
    const shardHost = new ShardHost({ ...page, spawn });
    shardHost.adopt(vectors);
    hosts.add(shardHost);
    return shardHost;
  };
  const session = new HostedSession({
    host,
    hostShard,
    datasetByName: data.content,
    loadDataset: loadDatasetCode,
    lookahead,
    lastRunId,
  });
  const frames = new FrameDeltaEncoder();
  const api: SimulationApi = {
    session,
    open: (inputs, to, table) => data.retainDuring(inputs.config.workload, table, () => session.open(inputs, to)),
    pull: async (knownFrameNumber, followedId) => frames.encode(await session.pull(followedId), knownFrameNumber),
    workerBroke: async (worker, reason) => {
      for (const portHost of hosts) portHost.workerBroke(worker, reason);
    },
    callsInFlight: async () => [...hosts].reduce((calls, { inFlight }) => calls + inFlight, 0),
  };
  expose(api, service);
  return () => {
    session.close();
    supply.close();
    service.close();
  };
}
