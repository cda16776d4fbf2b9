/**
 * Measures how much the heap and array buffers grow over one simulated hour, after garbage collection. The run has
 * three replicas and ten writes per second, all in one thread.
 */

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId } from "../../src/base/ids.ts";
import { addTime, type Micros, seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { getShard } from "../../src/model/cluster/run.ts";
import { listAcknowledgedItems } from "../../src/model/observers/groundTruth.ts";
import "../../src/model/shards/shardedRun.ts";
import { Checkpointer } from "../../src/host/checkpointer.ts";
import { DiagramQueries } from "../../src/host/diagramQueries.ts";
import { EventHistoryReader } from "../../src/host/eventHistory.ts";
import { ItemFollower } from "../../src/host/itemFollower.ts";
import { systemClock } from "../../src/host/realClock.ts";
import { createRun, replay } from "../../src/model/history/replay.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { DEFAULT_WORKLOAD, defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { type BenchmarkResult, measureRepeatedly } from "./measure.ts";

setFlagsFromString("--expose-gc");
const collect: () => void = runInNewContext("gc");

function megabytes(): number {
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}

const config = { ...defaultRun(3), workload: { ...DEFAULT_WORKLOAD, writesPerSecond: 10 } };
const inputs = { config, commands: [] };

/** Advances to a time, and returns the time that it has reached. */
type Advance = (until: Micros) => Promise<Micros>;

function createPlainRun(): Advance {
  const run = createRun(inputs, datasetByName("products"));
  monitorOf(run.state).endWaiting();
  return async (until) => {
    run.runUntil(until);
    return run.at;
  };
}

function createCheckpointedRun(): Advance {
  const checkpointer = new Checkpointer(inputs, datasetByName("products"), systemClock);
  return (until) => checkpointer.read(until, ({ at }) => at);
}

/** What a playing session holds: the run itself, and the copy that takes checkpoints and answers the diagrams. */
function createRunWithDiagrams(): Advance {
  const dataset = datasetByName("products");
  const play = createPlainRun();
  const queries = new DiagramQueries(new Checkpointer(inputs, dataset, systemClock), dataset, systemClock);
  return async (at) => {
    await queries.itemHistory("p-001", { at, shard: 0 });
    await queries.load({ at, shard: 0 });
    await queries.backups("Tents", { at, shard: 0 });
    return await play(at);
  };
}

/**
 * The run, the copy that takes checkpoints, and the copy that follows a product. The user reads that product every ten
 * seconds, so its trace is never dormant and its list of steps is full.
 */
function createFollowedRun(): Advance {
  const dataset = datasetByName("products");
  const command = { kind: "read", client: clientId(1), id: "p-001" } as const;
  const commands = Array.from({ length: 366 }, (_, index) => ({ at: seconds(10 * index + 5), command }));
  const followed = { ...inputs, commands };
  const run = createRun(followed, dataset);
  monitorOf(run.state).endWaiting();
  const checkpointer = new Checkpointer(followed, dataset, systemClock);
  const follower = new ItemFollower(command.id, followed, dataset, systemClock, () => checkpointer);
  return async (at) => {
    while (run.at < at) {
      await checkpointer.read(replay(followed, dataset, addTime(run.at, seconds(10)), run).at, () => undefined);
      const moment = { at: run.at, eventCount: run.totalEvents, hash: run.hash() };
      follower.describe({ inputs: followed, moment, shard: 0 }, Number.POSITIVE_INFINITY);
    }
    return run.at;
  };
}

/** The run, the copy that takes checkpoints, and the copy that records every event for the message diagram. */
function createRunWithMessages(): Advance {
  const play = createPlainRun();
  const checkpointer = new Checkpointer(inputs, datasetByName("products"), systemClock);
  const reader = new EventHistoryReader(checkpointer, datasetByName("products"), systemClock, 0);
  let from = ZERO;
  return async (at) => {
    while (from < at) {
      const to = await checkpointer.read(addTime(from, seconds(10)), (run) => run.at);
      from = (await reader.record({ from, to, limit: 100_000 }, to)).to;
    }
    return await play(at);
  };
}

/** Like {@link createRunWithDiagrams}, for the largest cluster that the page shows, with the history of an item of its last shard. */
function createShardsWithDiagram(): Advance {
  const dataset = datasetByName("products");
  const sharded = compileInputs({ shards: { count: 12, machines: 9 }, workload: { writesPerSecond: 10 } });
  const run = createRun(sharded, dataset);
  // The outboxes keep the events of the shards that no frame has shown.
  const shard = 11;
  const [item] = listAcknowledgedItems(monitorOf(getShard(run, shard).state).truth);
  monitorOf(getShard(run, shard).state).endWaiting();
  const queries = new DiagramQueries(new Checkpointer(sharded, dataset, systemClock), dataset, systemClock);
  return async (at) => {
    await queries.itemHistory(assertDefined(item, "an item").id, { at, shard });
    run.runUntil(at);
    return run.at;
  };
}

/** Megabytes that the time after the first minute adds. */
async function measureGrowthMb(advance: Advance, minutes: number): Promise<number> {
  const end = seconds(60 * (1 + minutes));
  await advance(seconds(60));
  const before = megabytes();
  await advance(end);
  const added = megabytes() - before;
  // This also keeps the run alive during the measurement.
  if ((await advance(end)) !== end) throw new Error("the run was not computed");
  return added;
}

export async function benchmarkMemory(): Promise<readonly BenchmarkResult[]> {
  const results: BenchmarkResult[] = [];
  for (const [variant, create, target] of [
    ["alone", createPlainRun, "<= 20"],
    ["with checkpoints", createCheckpointedRun, "<= 20"],
    ["playing with a diagram open", createRunWithDiagrams, "<= 40"],
    ["playing with the message diagram of everything", createRunWithMessages, "<= 40"],
    ["playing while a product is followed", createFollowedRun, "<= 40"],
  ] as const) {
    const what = `one simulated hour, 3 replicas, 10 writes/s, ${variant}`;
    const unit = "MB beyond the first minute";
    results.push(await measureRepeatedly({ what, unit, target }, 3, () => measureGrowthMb(create(), 60)));
  }
  const what = "ten simulated minutes, 12 shards, 10 writes/s, playing with a diagram open";
  const measure = () => measureGrowthMb(createShardsWithDiagram(), 10);
  return [
    ...results,
    await measureRepeatedly({ what, unit: "MB beyond the first minute", target: "<= 40" }, 1, measure),
  ];
}
