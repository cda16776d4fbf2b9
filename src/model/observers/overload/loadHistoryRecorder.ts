/** Records a cluster's load second by second, and inspects its queues, for the load diagram. */
import { type Micros, seconds } from "../../../base/units.ts";
import { committedMembers } from "../../cluster/membership.ts";
import type { LocalCluster } from "../../cluster/run.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { liveLeader, type ReplicaRecord } from "../../cluster/world.ts";
import { onlyLeaderAnswers, scaleQuorum } from "../../protocol/config/effectiveConfig.ts";
import {
  type LoadCounts,
  type LoadHistory,
  type LoadSample,
  listRemedies,
  MAX_LOAD_SAMPLES,
  type ReadQueue,
} from "../../protocol/overload/overload.ts";
import { searchTime } from "../../protocol/search/searchTime.ts";
import type { Observer } from "../combineObservers.ts";
import { createLoadCounts, observeLoad } from "./loadCounts.ts";

const isRunning = ({ alive, conditions }: ReplicaRecord): boolean => alive && !conditions.paused;

/** The messages that ask another replica to search for a quorum read, in its first round and in its second. */
interface QuorumSearches {
  readProbe: number;
  readWait: number;
}

/**
 * Every replica searches for every quorum read, and the R-th fastest one completes the read. Replicas that must first
 * apply a write search again.
 */
function computeQuorumCapacity(
  state: ClusterState,
  rates: readonly number[],
  { readProbe, readWait }: QuorumSearches,
): number {
  const { cluster } = state.config;
  const voterCount = committedMembers(state).voters.length;
  const rate = rates.toSorted((a, b) => b - a)[scaleQuorum(cluster, cluster.readQuorum, voterCount) - 1] ?? 0;
  if (rate === 0 || readProbe === 0) return rate;
  const repeatsPerRead = (readWait * (voterCount - 1)) / readProbe;
  return rate / (1 + repeatsPerRead / rates.length);
}

/** An upper bound on searches per second: it ignores the time that writes and heartbeats take. */
function computeCapacity(
  state: ClusterState,
  running: readonly ReplicaRecord[],
  searches: QuorumSearches,
): number | undefined {
  const { cluster, workload } = state.config;
  const rates = running
    .filter((replica) => !onlyLeaderAnswers(cluster.readPolicy) || replica === liveLeader(state))
    .map(({ id, conditions, status }) => {
      const search = searchTime(cluster, id, workload.k, status.indexRebuild !== undefined);
      return seconds(1) / ((search + cluster.processingCost) * conditions.slowFactor);
    });
  const capacity =
    cluster.readPolicy === "quorum"
      ? computeQuorumCapacity(state, rates, searches)
      : rates.reduce((sum, rate) => sum + rate, 0);
  return Number.isFinite(capacity) ? capacity : undefined;
}

export function inspectQueues({ state, replicas }: LocalCluster): readonly ReadQueue[] {
  const awaitedIds = new Set(
    state.clients.flatMap(({ openOperations }) => openOperations.map(({ requestId }) => requestId)),
  );
  return state.replicas.map(({ id }) => {
    const requestIds = (replicas.get(id)?.inbox ?? []).flatMap(({ input }) =>
      input.kind === "message" && input.message.kind === "readRequest" ? input.message.requestId : [],
    );
    return {
      replicaId: id,
      waiting: requestIds.length,
      abandoned: requestIds.filter((requestId) => !awaitedIds.has(requestId)).length,
    };
  });
}

export interface SavedLoad {
  readonly samples: readonly LoadSample[];
  /** The counts of the unfinished second. */
  readonly counts: LoadCounts;
  readonly searches: Readonly<QuorumSearches>;
}

const NO_SEARCHES: Readonly<QuorumSearches> = { readProbe: 0, readWait: 0 };

export class LoadHistoryRecorder {
  readonly #cluster: LocalCluster;
  readonly #samples: LoadSample[];
  #counts: Record<keyof LoadCounts, number>;
  #searches: QuorumSearches;

  readonly observer: Observer = {
    ...observeLoad((name, _at, amount) => {
      this.#counts[name] += amount;
    }),
    onSend: ({ message }) => {
      if ((message.kind === "readProbe" || message.kind === "readWait") && message.question.kind === "search")
        this.#searches[message.kind] += 1;
    },
    onSecond: (at) => this.#takeSample(at),
  };

  constructor(
    cluster: LocalCluster,
    saved: SavedLoad = { samples: [], counts: createLoadCounts(), searches: NO_SEARCHES },
  ) {
    this.#cluster = cluster;
    this.#samples = [...saved.samples];
    this.#counts = { ...saved.counts };
    this.#searches = { ...saved.searches };
  }

  save(): SavedLoad {
    return { samples: [...this.#samples], counts: { ...this.#counts }, searches: { ...this.#searches } };
  }

  result(): LoadHistory {
    return { samples: [...this.#samples], queues: inspectQueues(this.#cluster) };
  }

  #takeSample(at: Micros): void {
    const { state } = this.#cluster;
    const voters = state.replicas.filter(({ id }) => committedMembers(state).voters.includes(id));
    const stoppedIds = voters.filter((replica) => !isRunning(replica)).map(({ id }) => id);
    const pausedIds = voters.filter(({ alive, conditions }) => alive && conditions.paused).map(({ id }) => id);
    const capacity = computeCapacity(state, voters.filter(isRunning), this.#searches);
    this.#samples.push({
      at,
      stopped: stoppedIds,
      paused: pausedIds,
      capacity,
      remedies: listRemedies(state.config),
      ...this.#counts,
    });
    if (this.#samples.length > MAX_LOAD_SAMPLES) this.#samples.shift();
    this.#counts = createLoadCounts();
    this.#searches = { ...NO_SEARCHES };
  }
}
