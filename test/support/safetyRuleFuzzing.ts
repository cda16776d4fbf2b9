/**
 * For each safety rule, defines random runs that are biased towards the violation that it prevents. Tests run the same
 * seeds with the rule off and on.
 */

import { type Micros, millis, seconds } from "../../src/base/units.ts";
import type { GuardingRule } from "../../src/model/checkers/ruleViolations.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { type MonitorOptions, monitorOf } from "../../src/model/observers/monitor.ts";
import type { ClusterConfig, Rules, RunConfig, WorkloadConfig } from "../../src/model/protocol/config/config.ts";
import type { Verdict, VerdictName } from "../../src/model/protocol/guarantees/verdict.ts";
import type { LatencyModel } from "../../src/model/protocol/network/latency.ts";
import { checkedRunConfig } from "./checkedRuns.ts";
import { growToFiveDuringPartition, r1, runOverlappingRemovals } from "./membershipScenarios.ts";
import { tinyDataset } from "./tinyDataset.ts";
import { type FaultWeights, injectWeightedFaults } from "./weightedFaults.ts";
import { withMonitor } from "./withMonitor.ts";

/** How to provoke a violation when one rule is off. */
export interface RuleFuzzPlan {
  /** The last seed to try. With the rule off, several seeds up to this one find a violation. */
  readonly seeds: number;
  /** The first seed for `test:all`, set just before one that finds a violation. Defaults to 1. */
  readonly begins?: number;
  readonly until: Micros;
  /** By default, seeds alternate between three and five replicas. */
  readonly replicas?: number;
  readonly cluster?: Partial<ClusterConfig>;
  readonly workload?: Partial<WorkloadConfig>;
  readonly latency?: LatencyModel;
  /** Other rule settings, used whether the rule under test is on or off. */
  readonly besides?: Partial<Rules>;
  /** Weights for random faults, or a fixed script in which only the simulation's own randomness varies. */
  readonly bias: FaultWeights | ((run: InlineRun) => void);
}

const brisk: Partial<ClusterConfig> = {
  electionTimeout: { min: millis(100), max: millis(200) },
  heartbeatInterval: millis(30),
};

/** Short and long crashes, partitions with the leader in the minority, and one-way link failures. */
const general: RuleFuzzPlan = {
  seeds: 40,
  until: seconds(6),
  cluster: brisk,
  workload: { writesPerSecond: 40 },
  bias: {
    gap: [20, 400],
    weights: {
      ...{ crash: 10, restart: 20, bounce: 20, crashLeader: 10, split: 10, splitLeader: 15, heal: 30 },
      ...{ network: 6, cut: 6 },
    },
  },
};

const changing = { seeds: 6, until: seconds(11), cluster: { initialLeader: r1 }, workload: { writesPerSecond: 20 } };

/** One for every rule that a verdict depends on. */
export const RULE_FUZZ_PLANS: Readonly<Record<GuardingRule, RuleFuzzPlan>> = {
  logUpToDateCheck: general,
  persistLog: general,
  keepVoteForTerm: general,
  rejectStaleTerms: general,
  logConsistencyCheck: general,
  // Voters crash and restart within milliseconds during elections.
  persistTermAndVote: {
    ...general,
    cluster: { ...brisk, electionTimeout: { min: millis(100), max: millis(120) } },
    workload: { writesPerSecond: 20 },
    bias: { gap: [5, 120], down: [1, 6], weights: { bounce: 60, crashLeader: 6, splitLeader: 12, heal: 22 } },
  },
  // An old leader has many uncommitted entries, a newer leader crashes before replicating anything, and both return.
  commitCurrentTermOnly: {
    seeds: 40,
    begins: 30,
    until: seconds(40),
    replicas: 5,
    cluster: { electionTimeout: { min: millis(400), max: millis(800) }, heartbeatInterval: millis(100) },
    latency: { kind: "uniform", low: millis(40), high: millis(50) },
    workload: { writesPerSecond: 1, maxOpen: 400, clientTimeout: seconds(10) },
    bias: { gap: [300, 1_500], weights: { succession: 1 } },
  },
  // The old leader is partitioned off with some clients.
  readConfirmation: {
    seeds: 30,
    until: seconds(8),
    cluster: { readPolicy: "linearizable" },
    workload: { writesPerSecond: 80, readsPerSecond: 80, maxOpen: 64 },
    bias: { gap: [200, 900], weights: { splitLeader: 50, heal: 40, cut: 10 } },
  },
  quorumReadWaits: {
    seeds: 40,
    until: seconds(4),
    cluster: { readPolicy: "quorum" },
    workload: { writesPerSecond: 40, readsPerSecond: 60 },
    bias: { gap: [100, 700], weights: { split: 10, heal: 40, network: 20, cut: 10, bounce: 10 } },
  },
  checksum: {
    seeds: 40,
    until: seconds(6),
    workload: { writesPerSecond: 30 },
    bias: { gap: [100, 500], weights: { corrupt: 30, bounce: 20, crashLeader: 20, restart: 10, heal: 5 } },
  },
  preVote: {
    seeds: 40,
    until: seconds(20),
    besides: { checkQuorum: true },
    workload: { writesPerSecond: 10 },
    bias: { gap: [200, 2_500], weights: { isolate: 30, cut: 20, bounce: 10, heal: 30, deafen: 10 } },
  },
  checkQuorum: {
    seeds: 20,
    until: seconds(40),
    besides: { preVote: true },
    workload: { writesPerSecond: 5 },
    bias: { gap: [400, 6_000], weights: { deafenLeader: 30, deafen: 10, cut: 20, bounce: 10, heal: 30 } },
  },
  oneChangeAtATime: { ...changing, replicas: 3, besides: { learnersFirst: false }, bias: growToFiveDuringPartition },
  commitBeforeChange: { ...changing, replicas: 4, besides: { preVote: true }, bias: runOverlappingRemovals },
};

function configOf(hunt: RuleFuzzPlan, rules: Partial<Rules>, seed: number): RunConfig {
  const { replicas = seed % 2 === 0 ? 5 : 3, cluster = {}, workload = {}, latency } = hunt;
  const config = checkedRunConfig({ seed, replicas, rules: { ...hunt.besides, ...rules }, cluster, workload });
  if (latency === undefined) return config;
  return { ...config, network: { ...config.network, quality: { ...config.network.quality, latency } } };
}

/** Collecting data for the view would cost a fifth of the running time. */
const CHECKERS_ONLY: MonitorOptions = { verdicts: true, answerQuality: false, view: false };

function countOf(verdicts: readonly Verdict[], name: VerdictName): number {
  return verdicts.find((verdict) => verdict.name === name)?.count ?? 0;
}

/** Runs one seed and returns all verdicts. Random faults stop early once `target` is violated. */
export function fuzzOneSeed(
  hunt: RuleFuzzPlan,
  rules: Partial<Rules>,
  seed: number,
  target: VerdictName,
): readonly Verdict[] {
  const run = withMonitor(new InlineRun(configOf(hunt, rules, seed), tinyDataset), CHECKERS_ONLY);
  if (typeof hunt.bias === "function") hunt.bias(run);
  else
    injectWeightedFaults(
      run,
      hunt.bias,
      hunt.until,
      () => countOf(monitorOf(run.state).listVerdicts(run.state), target) > 0,
    );
  return monitorOf(run.state).listVerdicts(run.state);
}

export interface RuleFuzzResult {
  /** The seeds that violated the target property. */
  readonly broken: readonly number[];
  /** Unexpected violations of guarantees that should still have held, with their seeds. */
  readonly outOfTurn: readonly string[];
}

/** Runs a range of seeds. With `first`, stops at the first violation of `target`. */
export function fuzzSeeds(
  hunt: RuleFuzzPlan,
  rules: Partial<Rules>,
  target: VerdictName,
  first: boolean,
  { from = hunt.begins ?? 1, to = hunt.seeds }: { readonly from?: number; readonly to?: number } = {},
): RuleFuzzResult {
  const broken: number[] = [];
  const outOfTurn: string[] = [];
  for (let seed = from; seed <= to && !(first && broken.length > 0); seed += 1) {
    const verdicts = fuzzOneSeed(hunt, rules, seed, target);
    if (countOf(verdicts, target) > 0) broken.push(seed);
    for (const { name, brokenPromise, message } of verdicts) {
      if (brokenPromise) outOfTurn.push(`seed ${seed}, ${name}: ${message}`);
    }
  }
  return { broken, outOfTurn };
}
