/** Measures in short runs how much load sharded clusters of several sizes can sustain. */
import { micros, seconds, timeBetween, toMillis, ZERO } from "../../base/units.ts";
import { summarizeLatencies } from "../observers/quantiles.ts";
import type { RunConfig } from "../protocol/config/config.ts";
import { removeStandIns } from "../protocol/config/convertClusterType.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import { defaultVisitTime } from "../protocol/search/searchTime.ts";
import { type ClusterCapacity, type ShardedClusterSize, WORK_COSTS } from "../protocol/shards/shardingCapacity.ts";
import { DEFAULT_SHARDS } from "../protocol/shards/shards.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import { ShardedRun } from "./shardedRun.ts";

const MAX_WRITES_PER_SECOND = 5_000;

/** The virtual times at which the measurement begins and ends. In the first second, the queues are still filling. */
const [WARM, END] = [seconds(1), seconds(2)];

/** At full load, leaders would drop their followers from the in-sync set, and unreplicated writes would be counted. */
const WITHOUT_TIMEOUTS = { failoverAfter: seconds(60), maxLag: seconds(60), lease: undefined };

/** Costs of searches for a cluster in which exact ones cost nothing. */
function searchCosts({ visitTime = defaultVisitTime(WORK_COSTS.scan) }: RunConfig["cluster"]) {
  return { scanTime: WORK_COSTS.scan, visitTime };
}

function createBenchmarkConfig(
  config: RunConfig,
  { shards: count, machines }: ShardedClusterSize,
  workloadOverrides: Partial<RunConfig["workload"]>,
): ShardedConfig {
  const { cluster, network, workload } = removeStandIns(config);
  const { processingCost, scanTime = ZERO } = cluster;
  return {
    ...config,
    cluster: {
      ...cluster,
      regions: [],
      ...(cluster.controller && { controller: { ...cluster.controller, ...WITHOUT_TIMEOUTS } }),
      processingCost: processingCost === 0 ? WORK_COSTS.message : processingCost,
      ...(scanTime === 0 ? searchCosts(cluster) : {}),
    },
    network: { ...network, overrides: [] },
    workload: {
      ...workload,
      clients: 6,
      writesPerSecond: 0,
      readsPerSecond: 0,
      searchesPerSecond: 0,
      askAgainAfter: ZERO,
      ...workloadOverrides,
    },
    shards: { ...DEFAULT_SHARDS, count, machines },
  };
}

function measureWriteThroughput(config: RunConfig, dataset: DatasetContent, size: ShardedClusterSize): number {
  const { processingCost, replicaCount } = createBenchmarkConfig(config, size, {}).cluster;
  // A write costs one request and a round trip to each other replica. Do not offer more load than that allows.
  const maxWriteRate = (size.machines * (seconds(1) / processingCost)) / (2 * replicaCount - 1);
  const writesPerSecond = Math.min(MAX_WRITES_PER_SECOND, Math.ceil(maxWriteRate));
  const run = new ShardedRun(createBenchmarkConfig(config, size, { writesPerSecond, maxOpen: 50 }), dataset);
  const countAcknowledged = () => run.clusters.reduce((sum, { state }) => sum + state.counters.writesAcknowledged, 0);
  run.runUntil(WARM);
  const initialCount = countAcknowledged();
  run.runUntil(END);
  return countAcknowledged() - initialCount;
}

function measureSearchLatency(config: RunConfig, dataset: DatasetContent, size: ShardedClusterSize): number {
  const run = new ShardedRun(createBenchmarkConfig(config, size, { searchesPerSecond: 2 }), dataset);
  const latencies: number[] = [];
  run.sharded.onAnswer = ({ startedAt, endedAt }) => latencies.push(toMillis(timeBetween(startedAt, endedAt)));
  run.runUntil(micros(END * 4));
  run.sharded.settle();
  return summarizeLatencies(latencies).p50 ?? 0;
}

/** Measures the write throughput and search latency of `config` at this size. */
export function measureCapacity(config: RunConfig, dataset: DatasetContent, size: ShardedClusterSize): ClusterCapacity {
  return {
    ...size,
    writesPerSecond: measureWriteThroughput(config, dataset, size),
    searchTime: measureSearchLatency(config, dataset, size),
  };
}
