/**
 * The interface for executing replicas. A host has no network, disks or clock, so all hosts produce the same results.
 * Each must pass test/host/session.contract.ts.
 */
import type { ReplicaId } from "../base/ids.ts";
import type { AnyReplica, ReplicaStartParams } from "../model/cluster/replicaRuntime.ts";
import type { ClusterConfig } from "../model/protocol/config/config.ts";
import type { Disk } from "../model/protocol/replication/log.ts";
import type { ReplicaWork, WorkOutcome } from "../model/protocol/replication/replicaWork.ts";
import type { ReplicaStatus } from "../model/protocol/replication/step.ts";
import type { IndexProgress, SearchPath } from "../model/protocol/search/indexReports.ts";
import type { JudgedNeighbour } from "../model/protocol/search/searchComparison.ts";
import type { ScoredItem } from "../model/vector/topK.ts";
import type { IndexBuildRequest, IndexEvaluation, IndexQueries } from "./replicaIndex.ts";

/** A replica's result for a user's search, which is not part of the simulated workload. */
export interface ReplicaSearchResult {
  readonly neighbours: readonly JudgedNeighbour[];
  readonly vectorCount: number;
}

export function toNeighbour({ item, score }: ScoredItem): JudgedNeighbour {
  const { id, version } = item;
  return { id, score, version, item };
}

/** Queries to a running replica that do not affect the run. */
export interface ReplicaQueries {
  /** The `k` items nearest to `query`, a vector of unit length. `isExact` searches without the index. */
  answer(query: Float32Array, k: number, isExact: boolean): ReplicaSearchResult;
  /** Builds the replica's search index for a slice of time, before a search needs it. */
  buildIndex(request: IndexBuildRequest): IndexProgress;
  /** Measures the quality of the replica's answers against exact search; `isExact` answers without the index. */
  examine(question: IndexQueries, isExact: boolean): IndexEvaluation;
  /** The path that a search takes through the replica's index; undefined without an index. */
  path(question: IndexQueries): SearchPath | undefined;
}

export interface ReplicaHost {
  running(): readonly ReplicaId[];
  /** Starts a stopped replica from its disk alone. */
  start(startParams: ReplicaStartParams, config: ClusterConfig, disk: Disk): Promise<ReplicaStatus>;
  /** Installs a replayed replica, replacing any existing one. Takes ownership of `state`. */
  load(state: AnyReplica): Promise<void>;
  /** Stops a replica and discards its memory. */
  stop(id: ReplicaId): Promise<void>;
  /** Processes the events of one window of virtual time on a running replica. */
  run(id: ReplicaId, work: ReplicaWork): Promise<WorkOutcome>;
  /** Queries a running replica, for example `query(id, "answer", query, 5, false)`. */
  query<Name extends keyof ReplicaQueries>(
    id: ReplicaId,
    name: Name,
    ...args: Parameters<ReplicaQueries[Name]>
  ): Promise<ReturnType<ReplicaQueries[Name]>>;
  /** Stops all replicas and rejects pending calls. */
  close(): void;
}
