/** Builds sharded clusters, their frames and their fault schedules for tests. */

import { replicaId } from "../../src/base/ids.ts";
import type { Micros } from "../../src/base/units.ts";
import { addTime, seconds } from "../../src/base/units.ts";
import { attachMonitor, PAGE_MONITORING } from "../../src/model/observers/monitor.ts";
import type { Command, TimedCommand } from "../../src/model/protocol/commands.ts";
import type { ClusterConfig, RunConfig, WorkloadConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD, defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { type ControllerConfig, DEFAULT_CONTROLLER } from "../../src/model/protocol/controller/controller.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { DEFAULT_SHARDS, type ShardsConfig } from "../../src/model/protocol/shards/shards.ts";
import { explainUnsupportedWithShards } from "../../src/model/shards/commandTranslation.ts";
import type { ShardedConfig } from "../../src/model/shards/lazyFactory.ts";
import { buildShardedFrame } from "../../src/model/shards/shardedFrame.ts";
import { ShardedRun } from "../../src/model/shards/shardedRun.ts";
import type { ClientSummary } from "../../src/view/store/runState.ts";
import { chaosCommands } from "./chaos.ts";
import { captureRunFrame } from "./narrationChecker.ts";
import { tinyDataset } from "./tinyDataset.ts";

const MODES = ["asynchronous", "quorum", "synchronous"] as const;

/** The default sharded configuration, with overrides. */
export function shardedTestConfig(
  seed: number,
  shards: Partial<ShardsConfig> = {},
  { workload, ...parts }: Partial<Omit<RunConfig, "workload">> & { readonly workload?: Partial<WorkloadConfig> } = {},
): ShardedConfig {
  return {
    ...defaultRun(seed),
    ...parts,
    workload: { ...DEFAULT_WORKLOAD, ...workload },
    shards: { ...DEFAULT_SHARDS, ...shards },
  };
}

/** Redirects a command to one of the first shard's three replicas. */
function retargetToFirstShard({ at, command }: TimedCommand): TimedCommand {
  if (!("replicaId" in command)) return { at, command, shard: 0 };
  return { at, command: { ...command, replicaId: replicaId(((command.replicaId - 1) % 3) + 1) }, shard: 0 };
}

/** A seeded schedule of machine faults. Commands that need a single replica go to the first shard. */
export function randomMachineFaults(seed: number, machines: number, until: Micros): readonly TimedCommand[] {
  return chaosCommands(seed, { replicaCount: machines, clients: 3, until, modes: MODES }).map((timed) =>
    explainUnsupportedWithShards({ cluster: { mode: "quorum" }, shards: {} }, timed.command, undefined) === undefined
      ? timed
      : retargetToFirstShard(timed),
  );
}

/** The current frame, with per-replica details for shard `shown`. */
export function captureShardedFrame(run: ShardedRun, shown = 0): Frame {
  const cluster = run.shards[shown];
  if (cluster === undefined) throw new Error("There is no such shard.");
  const picture = captureRunFrame(cluster);
  const parts = buildShardedFrame(run.sharded, shown, picture.playbackRate);
  return { ...picture, ...parts, extent: { ...picture.extent, end: parts.virtualNow } };
}

/** The clients, in the form that the view state uses. */
export function listClientSummaries(run: ShardedRun): readonly ClientSummary[] {
  return captureShardedFrame(run).clients.map(({ clientId, homeReplica }) => ({
    clientId,
    homeReplica,
    strandedOn: undefined,
    missedWrite: undefined,
  }));
}

/** A new run with the app's monitor attached to every shard. */
export function createMonitoredShardedRun(config: ShardedConfig, dataset: DatasetContent): ShardedRun {
  const run = new ShardedRun(config, dataset);
  for (const { state } of run.shards) attachMonitor(state, PAGE_MONITORING);
  return run;
}

/** Three synchronous two-replica shards on five machines with a controller, advanced to 1 s. */
export function startShardsWithController(
  controller: Partial<ControllerConfig> = {},
  shards: Partial<ShardsConfig> = {},
  overrides: Partial<ClusterConfig> = {},
): ShardedRun {
  const cluster: ClusterConfig = {
    ...DEFAULT_CLUSTER,
    replicaCount: 2,
    mode: "synchronous",
    controller: { ...DEFAULT_CONTROLLER, ...controller },
    ...overrides,
  };
  const workload = { writesPerSecond: 15, searchesPerSecond: 0 };
  const run = createMonitoredShardedRun(
    shardedTestConfig(1, { count: 3, machines: 5, ...shards }, { cluster, workload }),
    tinyDataset,
  );
  run.runUntil(seconds(1));
  return run;
}

/** Gives the commands, and then runs for `duration` seconds. */
export function runAfter(run: ShardedRun, duration: number, ...commands: readonly Command[]): void {
  for (const command of commands) run.command(command);
  run.runUntil(addTime(run.at, seconds(duration)));
}
