/**
 * Measures how much the heap and array buffers grow over one simulated hour, after garbage collection. The run has
 * three replicas and ten writes per second, all in one thread.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { type Micros, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { Checkpointer } from "../../src/host/checkpointer.ts";
import { DiagramQueries } from "../../src/host/diagramQueries.ts";
import { systemClock } from "../../src/host/realClock.ts";
import { createRun } from "../../src/model/history/replay.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { DEFAULT_WORKLOAD, defaultRun, MODEL_VERSION } from "../../src/model/protocol/config.ts";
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
const inputs = { modelVersion: MODEL_VERSION, config, commands: [] };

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

/** Megabytes that the hour after the first minute adds. */
async function measureHourMb(advance: Advance): Promise<number> {
  const end = seconds(3_660);
  await advance(seconds(60));
  const before = megabytes();
  await advance(end);
  const added = megabytes() - before;
  // This also keeps the run alive during the measurement.
  if ((await advance(end)) !== end) throw new Error("the hour was not computed");
  return added;
}

export async function benchmarkMemory(): Promise<readonly BenchmarkResult[]> {
  const results: BenchmarkResult[] = [];
  for (const [variant, create, target] of [
    ["alone", createPlainRun, "<= 20"],
    ["with checkpoints", createCheckpointedRun, "<= 20"],
    ["playing with a diagram open", createRunWithDiagrams, "<= 40"],
  ] as const) {
    const what = `one simulated hour, 3 replicas, 10 writes/s, ${variant}`;
    const unit = "MB beyond the first minute";
    results.push(await measureRepeatedly({ what, unit, target }, 3, () => measureHourMb(create())));
  }
  return results;
}
