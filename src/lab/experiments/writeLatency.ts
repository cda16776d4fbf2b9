/** Measures the latency of single writes by mode and write quorum, with near and far followers, as a tutorial does. */
import { replicaId } from "../../base/ids.ts";
import { millis, seconds, toMillis } from "../../base/units.ts";
import { datasetByName } from "../../data/dataset.ts";
import { InlineRun } from "../../model/cluster/inline.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type LinkOverride,
  type LinkQuality,
  type ReplicationMode,
  type RunConfig,
} from "../../model/protocol/config.ts";
import { RunLatencies } from "../../model/watch/latencies.ts";
import { together } from "../../model/watch/observers.ts";
import { type Experiment, meanOf, measuredValues, type Trial } from "./experiment.ts";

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
/** Number of writes per second. Some writes then leave together with a heartbeat, and no write waits for another. */
const WRITES_PER_SECOND = 2;
/** Largest number of milliseconds by which a reply takes longer than its request. */
const REPLY_SPREAD = 80;

function distance(kind: Distance): LinkQuality {
  const base = millis(kind === "near" ? 10 : 75);
  const reply = { kind: "uniform", low: base, high: millis(toMillis(base) + REPLY_SPREAD) } as const;
  const request = { kind: "constant", value: base } as const;
  return { ...DEFAULT_NETWORK.quality, latency: request, latencyByClass: { request, reply } };
}

function overridesOf(followers: readonly Distance[]): readonly LinkOverride[] {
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

function configOf(setting: LatencySetting, seed: number): RunConfig {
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
    network: { ...DEFAULT_NETWORK, overrides: overridesOf(followers) },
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
export function writeLatencyTrial(setting: LatencySetting, seed: number): Trial {
  const config = configOf(setting, seed);
  const run = new InlineRun(config, datasetByName("colours"));
  const latencies = new RunLatencies();
  run.state.observer = together([latencies.observer]);
  // After the last write the run goes on for 90 % of the time between writes: longer than any reply takes.
  run.runUntil(seconds((WRITES + 0.9) / config.workload.writesPerSecond));
  const { count, mean, p50, p99 } = latencies.report().write;
  return { count, mean: mean ?? 0, p50: p50 ?? 0, p99: p99 ?? 0 };
}

/** The means of many trials in milliseconds: `p50` is the mean of the trials' medians. */
export function writeLatencySummary(trials: readonly Trial[]) {
  return {
    trials: trials.length,
    writes: measuredValues(trials, "count").reduce((sum, count) => sum + count, 0),
    mean: meanOf(measuredValues(trials, "mean")),
    p50: meanOf(measuredValues(trials, "p50")),
    p99: meanOf(measuredValues(trials, "p99")),
  };
}

/** The settings that are tried: those of the tutorial, and some more. */
const LATENCY_SETTINGS: readonly LatencySetting[] = [
  { followers: ["near", "far"], mode: "asynchronous", writeQuorum: 2 },
  { followers: ["near", "far"], mode: "quorum", writeQuorum: 2 },
  { followers: ["near", "far"], mode: "quorum", writeQuorum: 3 },
  { followers: ["near", "far"], mode: "synchronous", writeQuorum: 2 },
  { followers: ["near", "near"], mode: "quorum", writeQuorum: 2 },
  { followers: ["near", "near"], mode: "quorum", writeQuorum: 3 },
];

function labelOf({ followers, mode, writeQuorum }: LatencySetting): string {
  const how = mode === "quorum" ? `quorum, W = ${writeQuorum}` : mode;
  return `${followers.join(" and ")}, ${how}`;
}

export const writeLatency: Experiment = {
  name: "write-latency",
  about: "milliseconds from receiving a write to acknowledging it, at the leader; a trial is 200 writes",
  flags: {},
  trials: 50,
  open: () => ({
    cases: LATENCY_SETTINGS.map((setting) => ({
      label: labelOf(setting),
      trial: (seed: number) => writeLatencyTrial(setting, seed),
      summarise: writeLatencySummary,
    })),
  }),
};
