/** Measures how long a cluster has no leader after its leader's crash (Raft paper 9.3, figure 16; thesis chapter 9). */
import { assertDefined } from "../../base/assert.ts";
import { formatCount, formatPercent } from "../../base/formatText.ts";
import { clientId, type ReplicaId, replicaId, replicaIds } from "../../base/ids.ts";
import { nextFraction, rngStream } from "../../base/rng.ts";
import { addTime, type Micros, micros, millis, seconds, timeBetween, toMillis, ZERO } from "../../base/units.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import { InlineRun } from "../../model/cluster/inlineRun.ts";
import { liveLeader } from "../../model/cluster/world.ts";
import { combineObservers } from "../../model/observers/combineObservers.ts";
import { summarizeLatencies } from "../../model/observers/quantiles.ts";
import { createKillCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../model/protocol/config/defaults.ts";
import type { ClusterEvent } from "../../model/protocol/events/events.ts";
import type { LatencyModel } from "../../model/protocol/network/latency.ts";
import { countVotesToElect, defaultQuorumSize } from "../../model/protocol/replication/quorumSizes.ts";
import { parseChoiceFlag, parseDurationFlag, parseIntegerFlag, parseRangeFlag } from "../flags.ts";
import { createClientLinks } from "./clientLinks.ts";
import { collectMetric, type Experiment, meanOrZero, type ResultTable, type Trial } from "./experiment.ts";

export interface DowntimeSetting {
  readonly electionTimeout: readonly [Micros, Micros];
  readonly oneWay: readonly [Micros, Micros];
  readonly replicas: number;
  /** Number of replicas that are up after the leader's crash. */
  readonly liveCount: number;
  /** `differ`: half of the survivors lack the last entry, so that they cannot win. */
  readonly logs: "equal" | "differ";
  /** Time between granting a vote and sending it, while the vote is written to disk. */
  readonly disk: Micros;
  /** Time between heartbeats; half of the shortest election timeout if undefined. */
  readonly heartbeat?: Micros | undefined;
  /** Pre-vote and check-quorum are on, as in etcd. */
  readonly preVote?: boolean;
  /** The write rate of clients located next to the replicas. Defaults to 0. */
  readonly writesPerSecond?: number;
}

/** The setting of figure 16 in the Raft paper with an election timeout of 150-300 ms. */
export const RAFT_FIGURE_16: DowntimeSetting = {
  electionTimeout: [millis(150), millis(300)],
  oneWay: [millis(1), millis(1)],
  replicas: 5,
  liveCount: 4,
  logs: "differ",
  disk: millis(13),
};

/** The ID of the random stream that picks the crash time. The model's own streams have lower IDs. */
const CRASH_STREAM = 17;
/** A trial that has not recovered after this much virtual time is abandoned. */
const TRIAL_TIMEOUT = seconds(600);

const leader = replicaId(1);
/** One-way latency between a client and a replica. */
const CLIENT_LATENCY = micros(100);

/** Half of `duration`, but at least a microsecond. */
function half(duration: Micros): Micros {
  return micros(Math.max(1, duration / 2));
}

function buildConfig(setting: DowntimeSetting, seed: number): RunConfig {
  const { electionTimeout, oneWay, replicas, disk, preVote = false, writesPerSecond = 0 } = setting;
  const [min, max] = electionTimeout;
  const quorum = defaultQuorumSize(replicas);
  const [low, high] = oneWay;
  const latency: LatencyModel = low === high ? { kind: "constant", value: low } : { kind: "uniform", low, high };
  return {
    seed,
    cluster: {
      ...DEFAULT_CLUSTER,
      replicaCount: replicas,
      writeQuorum: quorum,
      readQuorum: quorum,
      initialLeader: leader,
      electionTimeout: { min, max },
      heartbeatInterval: setting.heartbeat ?? half(min),
      diskSync: disk,
      rules: { ...DEFAULT_CLUSTER.rules, preVote, checkQuorum: preVote },
    },
    network: {
      ...DEFAULT_NETWORK,
      quality: { ...DEFAULT_NETWORK.quality, latency },
      overrides: writesPerSecond === 0 ? [] : createClientLinks(replicas, replicas, CLIENT_LATENCY),
    },
    workload: {
      ...DEFAULT_WORKLOAD,
      dataset: "colours",
      clients: writesPerSecond === 0 ? 1 : replicas,
      maxOpen: 1_000,
      writesPerSecond,
      searchesPerSecond: 0,
    },
  };
}

/** Prepares the run for the crash: some replicas are down, others lack the last log entry, as the setting says. */
function prepare(run: InlineRun, { replicas, liveCount, logs, electionTimeout: [, max] }: DowntimeSetting): void {
  const followers = replicaIds(replicas).filter((id) => id !== leader);
  for (const id of followers.slice(liveCount)) run.command({ kind: "crash", replicaId: id });
  run.runFor(max);
  const laggingFollowers = logs === "equal" ? [] : followers.slice(Math.ceil(liveCount / 2), liveCount);
  if (laggingFollowers.length === 0) return;
  for (const id of laggingFollowers) run.command({ kind: "refuseWrites", replicaId: id });
  const item = assertDefined(datasetByName("colours").items[0], "an item");
  const { embedding: values, payload } = assertDefined(item.drafts[0], "a draft");
  run.command({ kind: "write", client: clientId(1), draft: { kind: "put", id: item.id, values, payload } });
}

class ElectionTracker {
  readonly #crashedLeader: ReplicaId;
  readonly #followers: number;
  readonly #crashedAt: Micros;
  readonly #candidates = new Map<number, number>();
  readonly #informedReplicas = new Set<ReplicaId>();
  #term = 0;
  wonAt: Micros | undefined;
  heardAt: Micros | undefined;
  /** When a write issued after the crash was first acknowledged. */
  savedAt: Micros | undefined;

  constructor(crashedLeader: ReplicaId, aliveCount: number, crashedAt: Micros) {
    this.#crashedLeader = crashedLeader;
    this.#followers = aliveCount - 1;
    this.#crashedAt = crashedAt;
  }

  fact(event: ClusterEvent): void {
    if (event.source === "client" && event.fact.kind === "writeAcknowledged") {
      if (timeBetween(this.#crashedAt, event.at) >= event.fact.latency) this.savedAt ??= event.at;
    }
    if (event.source !== "replica" || event.replicaId === this.#crashedLeader || this.heardAt !== undefined) return;
    const { fact, at, replicaId: id } = event;
    if (fact.kind === "electionStarted") {
      this.#candidates.set(fact.term, (this.#candidates.get(fact.term) ?? 0) + 1);
    } else if (fact.kind === "becameLeader") {
      this.#term = fact.term;
      this.wonAt = at;
      this.#informedReplicas.clear();
    } else if (fact.kind === "leaderHeard" && fact.term === this.#term) this.#informedReplicas.add(id);
    if (this.wonAt !== undefined && this.#informedReplicas.size >= this.#followers) this.heardAt = at;
  }

  /** True if the first election had several candidates and no winner. */
  firstSplit(): boolean {
    const [firstTerm] = this.#candidates;
    return firstTerm !== undefined && firstTerm[0] < this.#term && firstTerm[1] > 1;
  }
}

/**
 * Crashes the leader and measures virtual milliseconds: until a majority has voted, until all hear the winner, and
 * until a new write is acknowledged.
 */
export function runDowntimeTrial(setting: DowntimeSetting, seed: number): Trial {
  const config = buildConfig(setting, seed);
  const run = new InlineRun(config, datasetByName("colours"));
  prepare(run, setting);
  const { heartbeatInterval } = config.cluster;
  const [, max] = setting.electionTimeout;
  const wait = micros(2 * max + nextFraction(rngStream(seed, CRASH_STREAM)) * heartbeatInterval);
  run.runUntil(addTime(run.state.now, wait));
  const crashedLeader = liveLeader(run.state)?.id ?? leader;
  const crashAt = run.state.now;
  const elections = new ElectionTracker(crashedLeader, setting.liveCount, crashAt);
  run.state.observer = combineObservers([{ fact: (event) => elections.fact(event) }]);
  run.command(createKillCommand(crashedLeader));
  const hasWrites = (setting.writesPerSecond ?? 0) > 0;
  const isOver = () => elections.heardAt !== undefined && (!hasWrites || elections.savedAt !== undefined);
  while (!isOver() && timeBetween(crashAt, run.state.now) < TRIAL_TIMEOUT) run.step();
  const millisSinceCrash = (at: Micros | undefined) =>
    toMillis(timeBetween(crashAt, at ?? addTime(crashAt, TRIAL_TIMEOUT)));
  return {
    heard: millisSinceCrash(elections.heardAt),
    voted: millisSinceCrash(elections.wonAt),
    split: elections.firstSplit() ? 1 : 0,
    ...(hasWrites ? { saved: millisSinceCrash(elections.savedAt) } : {}),
  };
}

/**
 * Returns downtime quantiles in milliseconds and the fraction of first elections that split. The top-level quantiles
 * measure the time until every live replica has heard from the new leader.
 */
export function summariseDowntime(trials: readonly Trial[]) {
  const { count, ...heardQuantiles } = summarizeLatencies(collectMetric(trials, "heard"));
  const { count: _, ...votedQuantiles } = summarizeLatencies(collectMetric(trials, "voted"));
  const { count: saves, ...acknowledgedQuantiles } = summarizeLatencies(collectMetric(trials, "saved"));
  return {
    trials: count,
    ...heardQuantiles,
    splitVoteRate: meanOrZero(collectMetric(trials, "split")),
    toMajorityVote: votedQuantiles,
    ...(saves === 0 ? {} : { toFirstWrite: acknowledgedQuantiles }),
  };
}

const MILESTONES = [
  ["voted", "A new leader is elected"],
  ["heard", "Every live follower has heard from it"],
  ["saved", "A new write is acknowledged"],
] as const;

function tabulateDowntime(
  { replicas, liveCount, electionTimeout }: DowntimeSetting,
  trials: readonly Trial[],
): ResultTable {
  const rows = MILESTONES.flatMap(([metric, label]) => {
    const { count, mean, p50, p90, p99, p999, max } = summarizeLatencies(collectMetric(trials, metric));
    const cells = [mean, p50, p90, p99, p999, max].map((value) =>
      (value ?? 0).toLocaleString("en-US", { minimumFractionDigits: 1, maximumFractionDigits: 1 }),
    );
    return count === 0 ? [] : [[label, ...cells]];
  });
  const formatTrials = (count: number) =>
    `${formatCount(count)} of ${formatCount(trials.length)} ${trials.length === 1 ? "trial" : "trials"} (${formatPercent(count / trials.length)})`;
  const [min, max] = electionTimeout.map((timeout) => toMillis(timeout).toLocaleString("en-US"));
  const limitMs = toMillis(TRIAL_TIMEOUT);
  const splitCount = trials.filter(({ split }) => split === 1).length;
  const abandonedCount = trials.filter((trial) => MILESTONES.some(([metric]) => trial[metric] === limitMs)).length;
  const abandonedNote = `The cluster did not recover in ${formatTrials(abandonedCount)}. The table counts each wait that never ended as ${formatCount(limitMs)} ms.`;
  return {
    header: [["Time after the leader's crash (ms)", "Mean", "p50", "p90", "p99", "p99.9", "Max"]],
    rows,
    notes: [
      `${liveCount} of ${replicas} replicas were up after the crash. The election timeout was ${min} to ${max} ms.`,
    ],
    conclusion: `The new leader was elected after a split vote in ${formatTrials(splitCount)}.`,
    findings: abandonedCount === 0 ? [] : [abandonedNote],
  };
}

export const electionDowntime: Experiment = {
  name: "election-downtime",
  description:
    "Measures the time from a leader's crash until every live follower has heard from the new leader, in ms.",
  example: "--replicas 3 --election-timeout 1s-2s",
  flags: {
    "election-timeout": { value: "150ms-300ms", description: "range of the election timeout", default: "150ms-300ms" },
    "one-way": { value: "1ms", description: "latency of a message, or a range such as 5ms-15ms", default: "1ms" },
    replicas: { value: "N", description: "number of replicas, from 3 to 50", default: "5" },
    alive: { value: "N", description: "replicas that are up after the crash", default: "all others" },
    logs: {
      value: "equal|differ",
      description: "with differ, half of the survivors lack the last entry and cannot win",
      default: "equal",
    },
    disk: { value: "13ms", description: "how long a vote takes to reach the disk", default: "0" },
    heartbeat: { value: "100ms", description: "time between heartbeats", default: "half of the shortest timeout" },
    "pre-vote": { value: "on|off", description: "use pre-vote and check-quorum, as etcd does", default: "off" },
    "writes-per-second": {
      value: "N",
      description: "write rate, from 0 to 1000; above 0, also measures the time to the first write",
      default: "0",
    },
  },
  trialCount: 1_000,
  open: (flags) => {
    const replicas = parseIntegerFlag(flags, "replicas", 3, 50) ?? 5;
    const electionTimeout = parseRangeFlag(flags, "election-timeout") ?? RAFT_FIGURE_16.electionTimeout;
    const setting: DowntimeSetting = {
      electionTimeout,
      oneWay: parseRangeFlag(flags, "one-way") ?? RAFT_FIGURE_16.oneWay,
      replicas,
      liveCount: parseIntegerFlag(flags, "alive", countVotesToElect(replicas), replicas - 1) ?? replicas - 1,
      logs: parseChoiceFlag(flags, "logs", ["equal", "differ"]) ?? "equal",
      disk: parseDurationFlag(flags, "disk") ?? ZERO,
      heartbeat: parseDurationFlag(flags, "heartbeat"),
      preVote: parseChoiceFlag(flags, "pre-vote", ["on", "off"]) === "on",
      writesPerSecond: parseIntegerFlag(flags, "writes-per-second", 0, 1_000) ?? 0,
    };
    const [min, max] = electionTimeout.map(toMillis);
    const experimentCase = {
      label: `${min}-${max} ms`,
      trial: (seed: number) => runDowntimeTrial(setting, seed),
      summarise: summariseDowntime,
    };
    return { cases: [experimentCase], tabulateForTerminal: ([trials = []]) => tabulateDowntime(setting, trials) };
  },
};
