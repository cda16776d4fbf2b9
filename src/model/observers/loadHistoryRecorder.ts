/** Records a cluster's load second by second, and inspects its queues, for the load diagram. */
import { between, type Micros, seconds } from "../../base/units.ts";
import { committedMembers } from "../cluster/membership.ts";
import type { LocalCluster } from "../cluster/run.ts";
import type { ClusterState } from "../cluster/state.ts";
import { liveLeader, type Member } from "../cluster/world.ts";
import { onlyLeaderAnswers } from "../protocol/effectiveConfig.ts";
import {
  type LoadCounts,
  type LoadHistory,
  type LoadSample,
  listRemedies,
  MAX_LOAD_SAMPLES,
  type ReadQueue,
} from "../protocol/overload.ts";
import { searchTime } from "../protocol/searchTime.ts";
import type { Observer } from "./combineObservers.ts";
import { createLoadCounts, observeLoad } from "./loadCounts.ts";

const isRunning = ({ alive, conditions }: Member): boolean => alive && !conditions.paused;

/** An upper bound on searches per second: it ignores the time that writes and heartbeats take. */
function computeCapacity(state: ClusterState, running: readonly Member[]): number | undefined {
  const { cluster, workload } = state.config;
  const needsLeader = onlyLeaderAnswers(cluster.readPolicy);
  const total = running
    .filter((member) => !needsLeader || member === liveLeader(state))
    .map(({ id, conditions, status }) => {
      const search = searchTime(cluster, id, workload.k, status.indexRebuild !== undefined);
      return (search + cluster.processingCost) * conditions.slowFactor;
    })
    .reduce((sum, time) => sum + seconds(1) / time, 0);
  const replicasPerSearch = cluster.readPolicy === "quorum" ? cluster.readQuorum : 1;
  return Number.isFinite(total) ? total / replicasPerSearch : undefined;
}

export function inspectQueues({ state, replicas }: LocalCluster): readonly ReadQueue[] {
  const awaited = new Set(state.clients.flatMap(({ open }) => open.map(({ requestId }) => requestId)));
  return state.members.map(({ id }) => {
    const reads = (replicas.get(id)?.inbox ?? []).flatMap(({ at, input }) =>
      input.kind === "message" && input.message.kind === "readRequest"
        ? { at, requestId: input.message.requestId }
        : [],
    );
    return {
      replicaId: id,
      waiting: reads.length,
      abandoned: reads.filter(({ requestId }) => !awaited.has(requestId)).length,
      longestWait: between(reads[0]?.at ?? state.now, state.now),
    };
  });
}

export interface SavedLoad {
  readonly samples: readonly LoadSample[];
  /** The counts of the unfinished second. */
  readonly counts: LoadCounts;
}

export class LoadHistoryRecorder {
  readonly #cluster: LocalCluster;
  readonly #samples: LoadSample[];
  #counts: Record<keyof LoadCounts, number>;

  readonly observer: Observer = {
    ...observeLoad((name, _at, amount) => {
      this.#counts[name] += amount;
    }),
    second: (at) => this.#takeSample(at),
  };

  constructor(cluster: LocalCluster, saved: SavedLoad = { samples: [], counts: createLoadCounts() }) {
    this.#cluster = cluster;
    this.#samples = [...saved.samples];
    this.#counts = { ...saved.counts };
  }

  save(): SavedLoad {
    return { samples: [...this.#samples], counts: { ...this.#counts } };
  }

  result(): LoadHistory {
    return { samples: [...this.#samples], queues: inspectQueues(this.#cluster) };
  }

  #takeSample(at: Micros): void {
    const { state } = this.#cluster;
    const voters = state.members.filter(({ id }) => committedMembers(state).voters.includes(id));
    const stopped = voters.filter((member) => !isRunning(member)).map(({ id }) => id);
    const paused = voters.filter(({ alive, conditions }) => alive && conditions.paused).map(({ id }) => id);
    const capacity = computeCapacity(state, voters.filter(isRunning));
    this.#samples.push({ at, stopped, paused, capacity, remedies: listRemedies(state.config), ...this.#counts });
    if (this.#samples.length > MAX_LOAD_SAMPLES) this.#samples.shift();
    this.#counts = createLoadCounts();
  }
}
