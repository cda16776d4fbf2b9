/** Stores of shards for tests, and trouble for their machines. */

import { replicaId } from "../../src/base/ids.ts";
import type { Micros } from "../../src/base/units.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import { DEFAULT_WORKLOAD, defaultRun, type RunConfig, type WorkloadConfig } from "../../src/model/protocol/config.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { DEFAULT_SHARDS, type ShardsConfig } from "../../src/model/protocol/shards.ts";
import { storeParts } from "../../src/model/shards/frame.ts";
import type { StoreConfig } from "../../src/model/shards/maker.ts";
import { storeRefusal } from "../../src/model/shards/orders.ts";
import { StoreRun } from "../../src/model/shards/storeRun.ts";
import { attachMonitor, PAGE } from "../../src/model/watch/monitor.ts";
import type { ClientSummary } from "../../src/view/store/runFacts.ts";
import { chaosCommands } from "./chaos.ts";
import { pictureOf } from "./storyClaims.ts";

const MODES = ["asynchronous", "quorum", "synchronous"] as const;

/** A store of the first minute's clusters. */
export function storeConfig(
  seed: number,
  shards: Partial<ShardsConfig> = {},
  { workload, ...parts }: Partial<Omit<RunConfig, "workload">> & { readonly workload?: Partial<WorkloadConfig> } = {},
): StoreConfig {
  return {
    ...defaultRun(seed),
    ...parts,
    workload: { ...DEFAULT_WORKLOAD, ...workload },
    shards: { ...DEFAULT_SHARDS, ...shards },
  };
}

/** The same for a copy of the first shard, which has three. */
function ofFirstShard({ at, command }: TimedCommand): TimedCommand {
  if (!("replicaId" in command)) return { at, command, shard: 0 };
  return { at, command: { ...command, replicaId: replicaId(((command.replicaId - 1) % 3) + 1) }, shard: 0 };
}

/** Seeded trouble of machines; what is for one copy hits that of the first shard. */
export function machineTrouble(seed: number, machines: number, until: Micros): readonly TimedCommand[] {
  return chaosCommands(seed, { replicaCount: machines, clients: 3, until, modes: MODES }).map((timed) =>
    storeRefusal(timed.command, undefined) === undefined ? timed : ofFirstShard(timed),
  );
}

/** The picture of a store as it stands; the rest of it is about the shard `shown`. */
export function pictureOfStore(run: StoreRun, shown = 0): Frame {
  const cluster = run.shards[shown];
  if (cluster === undefined) throw new Error("There is no such shard.");
  const picture = pictureOf(cluster);
  const parts = storeParts(run.store, shown, picture.playbackRate);
  return { ...picture, ...parts, travelled: { ...picture.travelled, end: parts.virtualNow } };
}

/** The shops of a store, as the view's state has them. */
export function shopsOf(run: StoreRun): readonly ClientSummary[] {
  return pictureOfStore(run).clients.map(({ clientId, home }) => ({
    clientId,
    home,
    strandedAt: undefined,
    missed: undefined,
  }));
}

/** A store before its first event, with companions as the page has them. */
export function watchedStore(config: StoreConfig, dataset: DatasetContent): StoreRun {
  const run = new StoreRun(config, dataset);
  for (const { state } of run.shards) attachMonitor(state, PAGE);
  return run;
}
