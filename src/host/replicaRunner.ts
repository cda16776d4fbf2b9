/** Holds one replica's state in its thread and executes the host's requests on it. */
import { assertDefined } from "../base/assert.ts";
import { needsIndex } from "../model/cluster/indexBuilding.ts";
import {
  type AnyReplica,
  type ReplicaStartParams,
  runReplica,
  runtimeFor,
  startReplica,
} from "../model/cluster/replicaRuntime.ts";
import type { ClusterConfig } from "../model/protocol/config/config.ts";
import type { Disk } from "../model/protocol/replication/log.ts";
import type { ReplicaWork, WorkOutcome } from "../model/protocol/replication/replicaWork.ts";
import type { ReplicaStatus } from "../model/protocol/replication/step.ts";
import { searchExactly, searchedStoreOf, searchStore } from "../model/replica/searchIndex.ts";
import { createEmbedding } from "../model/vector/embedding.ts";
import type { SearchableItems } from "../model/vector/hnswCache.ts";
import { systemClock } from "./realClock.ts";
import { type ReplicaQueries, type ReplicaSearchResult, toNeighbour } from "./replicaHost.ts";
import { buildIndex, evaluateIndex, traceSearchPath } from "./replicaIndex.ts";

function searchReplica(state: AnyReplica, query: Float32Array, k: number, isExact: boolean): ReplicaSearchResult {
  const results = (isExact ? searchExactly : searchStore)(state, createEmbedding(query), k);
  return { neighbours: results.map(toNeighbour), vectorCount: state.store.items.size };
}

const queryHandlers: {
  readonly [Name in keyof ReplicaQueries]: (
    state: AnyReplica,
    ...args: Parameters<ReplicaQueries[Name]>
  ) => ReturnType<ReplicaQueries[Name]>;
} = {
  answer: searchReplica,
  buildIndex: (state, request) => buildIndex(state, request, systemClock),
  examine: evaluateIndex,
  path: traceSearchPath,
};

export function queryReplica<Name extends keyof ReplicaQueries>(
  state: AnyReplica,
  name: Name,
  ...args: Parameters<ReplicaQueries[Name]>
): ReturnType<ReplicaQueries[Name]> {
  return queryHandlers[name](state, ...args);
}

export class ReplicaRunner {
  #state: AnyReplica | undefined;

  start(startParams: ReplicaStartParams, config: ClusterConfig, disk: Disk): ReplicaStatus {
    this.#state = startReplica(startParams, config, disk);
    return runtimeFor(this.#state).status(this.#state);
  }

  /** Takes ownership of a replayed state and continues from it. */
  load(state: AnyReplica): void {
    this.#state = state;
  }

  run(work: ReplicaWork): WorkOutcome {
    const state = this.#requireRunning();
    const outcome = runReplica(state, work);
    return needsIndex(state) ? { ...outcome, needsIndex: true } : outcome;
  }

  query<Name extends keyof ReplicaQueries>(
    name: Name,
    ...args: Parameters<ReplicaQueries[Name]>
  ): ReturnType<ReplicaQueries[Name]> {
    return queryReplica(this.#requireRunning(), name, ...args);
  }

  /** The items of the replica, which its search index covers; undefined before it was started. */
  get searchableItems(): SearchableItems | undefined {
    return this.#state && searchedStoreOf(this.#state);
  }

  #requireRunning(): AnyReplica {
    return assertDefined(this.#state, "the state of a replica that was started");
  }
}
