/**
 * Compares the CPU time of headless runs in two checkouts. They alternate in one process, so that background load
 * affects both equally.
 */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import * as here from "../../src/cli/library.ts";
import { type BenchmarkResult, measureRepeatedly, median } from "./measure.ts";

/** The part of the library that is measured. Every released version has it. */
type Library = Pick<typeof here, "parseScenario" | "run">;

const CLUSTERS = {
  "5 replicas": { replicas: 5 },
  "5 replicas without a leader": { replicas: 5, mode: "leaderless" },
  "the preset cassandra": { preset: "cassandra" },
};

function buildScenario(cluster: object): string {
  const workload = { writesPerSecond: 1 };
  return JSON.stringify({ format: "replicascope-scenario", version: 1, seed: 3, cluster, workload, until: "100s" });
}

/** Both counts are per checkout. The warm-up gives the JIT time to compile. */
const RUNS_PER_RATIO = 60;
const WARMUP_RUNS = 20;

/** Microseconds of processor time for one run of the scenario. */
function measureCpuMicros({ parseScenario, run }: Library, text: string): number {
  const scenario = parseScenario(text);
  const before = process.cpuUsage();
  run(scenario);
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

/** The processor time of runs in the other checkout, as a multiple of that in this one. */
function ratio(other: Library, text: string, turns: number): number {
  const [own, others]: [number[], number[]] = [[], []];
  const measures = [() => own.push(measureCpuMicros(here, text)), () => others.push(measureCpuMicros(other, text))];
  for (let turn = 0; turn < turns; turn += 1) {
    for (const measure of turn % 2 === 0 ? measures : measures.toReversed()) measure();
  }
  return median(others) / median(own);
}

/** Measures this checkout's speed relative to the one at `path`, which must have its dependencies installed. */
export async function benchmarkAgainstCheckout(path: string): Promise<readonly BenchmarkResult[]> {
  // Releases up to 0.3.0 have the library in another folder.
  const folder = existsSync(resolve(path, "src/cli")) ? "cli" : "lab";
  const other: Library = await import(pathToFileURL(resolve(path, "src", folder, "library.ts")).href);
  const results: BenchmarkResult[] = [];
  for (const [name, cluster] of Object.entries(CLUSTERS)) {
    const text = buildScenario(cluster);
    ratio(other, text, WARMUP_RUNS);
    const what = `headless, ${name}, 1 write/s, beside the other checkout`;
    const goal = { what, unit: "times the speed", target: ">= 0.95" };
    results.push(await measureRepeatedly(goal, 5, () => ratio(other, text, RUNS_PER_RATIO)));
  }
  return results;
}
