/** Measures single-threaded simulation speed, and the overhead of checkers, the recall probe and leaderless mode. */
import { majorityOf } from "../../src/base/ids.ts";
import { addTime, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import type { Run } from "../../src/model/cluster/run.ts";
import { createRun } from "../../src/model/history/replay.ts";
import { combineObservers } from "../../src/model/observers/combineObservers.ts";
import { MINIMAL_MONITORING } from "../../src/model/observers/monitor.ts";
import { RecallProbe } from "../../src/model/observers/search/recallStatistics.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD, defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { type BenchmarkResult, measureRepeatedly } from "./measure.ts";

const RUNS = 5;

function lowTrafficConfig(replicaCount: number): RunConfig {
  const quorum = majorityOf(replicaCount);
  return {
    ...defaultRun(3),
    cluster: { ...DEFAULT_CLUSTER, replicaCount, writeQuorum: quorum, readQuorum: quorum },
    workload: { ...DEFAULT_WORKLOAD, writesPerSecond: 1, searchesPerSecond: 0 },
  };
}

/** A run as the command line drives it, after twenty virtual seconds of warming up. */
function createWarmRun(replicaCount: number, judged: boolean): Run {
  const run = createRun({ config: lowTrafficConfig(replicaCount) }, datasetByName("products"), {
    ...MINIMAL_MONITORING,
    verdicts: judged,
  });
  run.runUntil(seconds(20));
  return run;
}

/** Virtual seconds per wall second. */
function rate(replicaCount: number, virtualSeconds: number): number {
  const run = createWarmRun(replicaCount, true);
  const start = performance.now();
  run.runUntil(addTime(run.state.now, seconds(virtualSeconds)));
  return (virtualSeconds * 1_000) / (performance.now() - start);
}

/** Returns the ratio of two runs' CPU times. They alternate so that background load affects both equally. */
function overhead(runs: { readonly with: Run; readonly without: Run }, virtualSeconds: number): number {
  const spent = { with: 0, without: 0 };
  for (let slice = 0; slice < virtualSeconds; slice += 20) {
    for (const name of ["with", "without"] as const) {
      const before = process.cpuUsage();
      runs[name].runUntil(addTime(runs[name].state.now, seconds(20)));
      const { user, system } = process.cpuUsage(before);
      spent[name] += user + system;
    }
  }
  return spent.with / spent.without;
}

/** A run with the recall probe that reports use. */
function createProbedRun(replicaCount: number): Run {
  const run = createWarmRun(replicaCount, true);
  run.state.observer = combineObservers([new RecallProbe(run.state).observer]);
  return run;
}

/** Five replicas whose clients write, read and search; reads ask a quorum in either mode. */
function createBusyRun(mode: "leaderless" | "quorum"): Run {
  const { cluster, workload, ...config } = lowTrafficConfig(5);
  const rates = { writesPerSecond: 5, readsPerSecond: 3, searchesPerSecond: 2 };
  const busy = {
    ...config,
    cluster: { ...cluster, mode, readPolicy: "quorum" as const },
    workload: { ...workload, ...rates },
  };
  const run = createRun({ config: busy }, datasetByName("products"), { ...MINIMAL_MONITORING, verdicts: true });
  run.runUntil(seconds(20));
  return run;
}

/** A run with a no-op observer, as the baseline for the probe's cost. */
function createObservedRun(replicaCount: number): Run {
  const run = createWarmRun(replicaCount, true);
  run.state.observer = combineObservers([{}]);
  return run;
}

/** Five, nine and twenty-five replicas with one write a second. */
export async function benchmarkHeadless(): Promise<readonly BenchmarkResult[]> {
  const unit = "virtual s per wall s";
  const of = (count: number, virtualSeconds: number, target: string) =>
    measureRepeatedly({ what: `headless, ${count} replicas, 1 write/s`, unit, target }, RUNS, () =>
      rate(count, virtualSeconds),
    );
  const verdicts = { what: "verdicts on over off, 5 replicas, 1 write/s", unit: "times the time", target: "<= 1.18" };
  const probe = { what: "continuous probe on over off, 5 replicas, 1 write/s", unit: "times the time", target: "" };
  const modes = { what: "leaderless over quorum, 5 replicas", unit: "times the time", target: "<= 2" };
  return [
    await of(5, 4_000, ""),
    await of(9, 2_000, ""),
    await of(25, 400, ">= 200"),
    await measureRepeatedly(verdicts, RUNS, () =>
      overhead({ with: createWarmRun(5, true), without: createWarmRun(5, false) }, 4_000),
    ),
    await measureRepeatedly(modes, RUNS, () =>
      overhead({ with: createBusyRun("leaderless"), without: createBusyRun("quorum") }, 600),
    ),
    await measureRepeatedly(probe, RUNS, () =>
      overhead({ with: createProbedRun(5), without: createObservedRun(5) }, 4_000),
    ),
  ];
}
