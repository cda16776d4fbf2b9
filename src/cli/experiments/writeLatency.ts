/** Measures write latency by mode and write quorum, with near and distant followers. */
import { replicaId } from "../../base/ids.ts";
import { millis, seconds, toMillis } from "../../base/units.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import { InlineRun } from "../../model/cluster/inlineRun.ts";
import { combineObservers } from "../../model/observers/combineObservers.ts";
import { RunLatencies } from "../../model/observers/requests/latencies.ts";
import type { LinkOverride, LinkQuality, ReplicationMode, RunConfig } from "../../model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../model/protocol/config/defaults.ts";
import { collectMetric, type Experiment, meanOrZero, type Trial } from "./experiment.ts";

type Distance = "near" | "far";

/** One setting of the experiment. Each follower is near to the leader or far from it, in both directions. */
export interface LatencySetting {
  readonly followers: readonly Distance[];
  readonly mode: ReplicationMode;
  readonly writeQuorum: number;
  /** Number of writes per second, evenly spaced; {@link WRITES_PER_SECOND} if undefined. */
  readonly writesPerSecond?: number;
}

const WRITES = 200;
/** At this rate some writes coincide with a heartbeat, and none waits for another. */
const WRITES_PER_SECOND = 2;
/** A reply takes up to this much longer than its request. */
const REPLY_JITTER_MS = 80;

function distance(kind: Distance): LinkQuality {
  const base = millis(kind === "near" ? 10 : 75);
  const reply = { kind: "uniform", low: base, high: millis(toMillis(base) + REPLY_JITTER_MS) } as const;
  const request = { kind: "constant", value: base } as const;
  return { ...DEFAULT_NETWORK.quality, latency: request, latencyByClass: { request, reply } };
}

function buildFollowerLinks(followers: readonly Distance[]): readonly LinkOverride[] {
  const leader = replicaId(1);
  return followers.flatMap((kind, position) => {
    const follower = replicaId(position + 2);
    const quality = distance(kind);
    return [
      { from: leader, to: follower, quality },
      { from: follower, to: leader, quality },
    ];
  });
}

function buildConfig(setting: LatencySetting, seed: number): RunConfig {
  const { followers, mode, writeQuorum, writesPerSecond = WRITES_PER_SECOND } = setting;
  return {
    seed,
    cluster: {
      ...DEFAULT_CLUSTER,
      replicaCount: followers.length + 1,
      mode,
      writeQuorum,
      initialLeader: replicaId(1),
      heartbeatInterval: seconds(5),
      electionTimeout: { min: seconds(20), max: seconds(40) },
    },
    network: { ...DEFAULT_NETWORK, overrides: buildFollowerLinks(followers) },
    workload: {
      ...DEFAULT_WORKLOAD,
      dataset: "colours",
      clients: 1,
      maxOpen: 1,
      writesPerSecond,
      searchesPerSecond: 0,
    },
  };
}

/** One trial: a run with 200 writes. Latencies are in milliseconds, measured at the leader. */
export function runWriteLatencyTrial(setting: LatencySetting, seed: number): Trial {
  const config = buildConfig(setting, seed);
  const run = new InlineRun(config, datasetByName("colours"));
  const latencies = new RunLatencies();
  run.state.observer = combineObservers([latencies.observer]);
  // After the last write the run continues for 90 % of the time between writes: longer than any reply takes.
  run.runUntil(seconds((WRITES + 0.9) / config.workload.writesPerSecond));
  const { count, mean, p50, p99 } = latencies.report().write;
  return { count, mean: mean ?? 0, p50: p50 ?? 0, p99: p99 ?? 0 };
}

/** The means of many trials in milliseconds: `p50` is the mean of the trials' medians. */
export function summariseWriteLatency(trials: readonly Trial[]) {
  return {
    trials: trials.length,
    writes: collectMetric(trials, "count").reduce((sum, count) => sum + count, 0),
    mean: meanOrZero(collectMetric(trials, "mean")),
    p50: meanOrZero(collectMetric(trials, "p50")),
    p99: meanOrZero(collectMetric(trials, "p99")),
  };
}

/** Includes the settings of the published tutorial that the results are validated against. */
const LATENCY_SETTINGS: readonly LatencySetting[] = [
  { followers: ["near", "far"], mode: "asynchronous", writeQuorum: 2 },
  { followers: ["near", "far"], mode: "quorum", writeQuorum: 2 },
  { followers: ["near", "far"], mode: "quorum", writeQuorum: 3 },
  { followers: ["near", "far"], mode: "synchronous", writeQuorum: 2 },
  { followers: ["near", "near"], mode: "quorum", writeQuorum: 2 },
  { followers: ["near", "near"], mode: "quorum", writeQuorum: 3 },
];

function labelOf({ followers, mode, writeQuorum }: LatencySetting): string {
  const modeLabel = mode === "quorum" ? `quorum, W = ${writeQuorum}` : mode;
  return `${followers.join(" and ")}, ${modeLabel}`;
}

export const writeLatency: Experiment = {
  name: "write-latency",
  description: "Measures how long the leader takes to acknowledge a write, in ms. Each trial is 200 writes.",
  example: "--trials 5",
  flags: {},
  trialCount: 50,
  open: () => ({
    cases: LATENCY_SETTINGS.map((setting) => ({
      label: labelOf(setting),
      trial: (seed: number) => runWriteLatencyTrial(setting, seed),
      summarise: summariseWriteLatency,
    })),
  }),
};
