/**
 * Measures stale reads as in "Probabilistically bounded staleness" (PBS; Bailis et al., VLDB 2012). One client writes
 * an item, and another reads it as soon as the write is acknowledged. This uses the paper's simplified model rather
 * than `model/leaderless`: three replicas, no repair, no timeouts, and clients that contact the replicas directly.
 */
import { Heap } from "../../base/heap.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../base/rng.ts";
import { type Micros, maxTime, micros, millis, toMillis, ZERO } from "../../base/units.ts";
import { drawLatency } from "../../model/network/latency.ts";
import type { LatencyModel } from "../../model/protocol/network/latency.ts";
import { parseChoiceFlag } from "../flags.ts";
import { collectMetric, type Experiment, meanOrZero, type Trial } from "./experiment.ts";

interface MessageLatencies {
  readonly write: LatencyModel;
  /** Latency of acknowledgements, reads and their answers. */
  readonly others: LatencyModel;
  /**
   * Extra latency between data centres. If set, each replica has its own data centre and each client is in a random
   * one.
   */
  readonly elsewhere?: Micros;
}

/** Number of replicas that a write and a read wait for. */
interface Quorums {
  readonly writeQuorum: number;
  readonly readQuorum: number;
}

interface StalenessSetting extends Quorums {
  readonly latencies: MessageLatencies;
}

const REPLICAS = 3;

/**
 * A mixture: a `paretoWeight` of latencies has a Pareto tail from `scale` ms, others are exponential, mean 1/`rate` ms.
 */
function paretoMixture(paretoWeight: number, scale: number, shape: number, rate: number): LatencyModel {
  return {
    kind: "mixture",
    parts: [
      { weight: paretoWeight, model: { kind: "pareto", scale: millis(scale), shape } },
      { weight: 1 - paretoWeight, model: { kind: "exponential", mean: millis(1 / rate) } },
    ],
  };
}

const ssdLatency = paretoMixture(0.9122, 0.235, 10, 1.66);
const disk = { write: paretoMixture(0.38, 1.05, 1.51, 0.183), others: ssdLatency };

/** The latency distributions that the paper fitted to measurements. */
export const PBS_LATENCIES = {
  SSD: { write: ssdLatency, others: ssdLatency },
  disk,
  YMMR: { write: paretoMixture(0.939, 3, 3.35, 0.0028), others: paretoMixture(0.982, 1.5, 3.8, 0.0217) },
  WAN: { ...disk, elsewhere: millis(75) },
} as const satisfies Record<string, MessageLatencies>;

interface Arrival {
  readonly at: Micros;
  /** Sequence number, which breaks ties between simultaneous arrivals. */
  readonly sequence: number;
  readonly act: (at: Micros) => void;
}

/** One trial: a write and the read directly after it. Times are in milliseconds. */
export function runStalenessTrial({ latencies, writeQuorum, readQuorum }: StalenessSetting, seed: number): Trial {
  const rng = rngStream(seed, StreamKind.link);
  const queue = new Heap<Arrival>((a, b) => a.at < b.at || (a.at === b.at && a.sequence < b.sequence));
  let sentCount = 0;
  const { elsewhere = ZERO } = latencies;
  const pickHomeReplica = () => (elsewhere === ZERO ? 0 : randomIntBelow(rng, REPLICAS));
  const homes = { write: pickHomeReplica(), read: pickHomeReplica() };
  const send = (at: Micros, latency: LatencyModel, isRemote: boolean, act: Arrival["act"]) => {
    sentCount += 1;
    queue.push({ at: micros(at + drawLatency(rng, latency) + (isRemote ? elsewhere : 0)), sequence: sentCount, act });
  };
  /**
   * Asks every replica. `onAsked` is called when the message reaches a replica, and `onAnswered` once `quorum` answers
   * have arrived, with the replicas that gave them.
   */
  const sendToAll = (
    at: Micros,
    kind: "write" | "read",
    quorum: number,
    onAsked: (replica: number, at: Micros) => void,
    onAnswered: (replicas: readonly number[], at: Micros) => void,
  ) => {
    const respondedReplicas: number[] = [];
    for (let replica = 0; replica < REPLICAS; replica += 1) {
      const isRemote = replica !== homes[kind];
      send(at, kind === "write" ? latencies.write : latencies.others, isRemote, (arrivedAt) => {
        onAsked(replica, arrivedAt);
        send(arrivedAt, latencies.others, isRemote, (repliedAt) => {
          respondedReplicas.push(replica);
          if (respondedReplicas.length === quorum) onAnswered([...respondedReplicas], repliedAt);
        });
      });
    }
  };

  const writtenAt = new Map<number, Micros>();
  const askedAt = new Map<number, Micros>();
  /** The replicas that had the write when the read reached them. */
  const freshReplicas = new Set<number>();
  const onWrite = (replica: number, at: Micros) => writtenAt.set(replica, at);
  const onRead = (replica: number, at: Micros) => {
    askedAt.set(replica, at);
    if (writtenAt.has(replica)) freshReplicas.add(replica);
  };
  const took = { write: ZERO, read: ZERO };
  let readFrom: readonly number[] = [];
  sendToAll(ZERO, "write", writeQuorum, onWrite, (_, acknowledged) => {
    took.write = acknowledged;
    sendToAll(acknowledged, "read", readQuorum, onRead, (replicas, at) => {
      took.read = micros(at - acknowledged);
      readFrom = replicas;
    });
  });
  for (let arrival = queue.pop(); arrival !== undefined; arrival = queue.pop()) arrival.act(arrival.at);

  // The time by which the read came too early to see the write, at each replica whose answer it used. The read would
  // have been fresh if it had begun later by the shortest of these times.
  const missedBy = readFrom.map((replica) => (writtenAt.get(replica) ?? 0) - (askedAt.get(replica) ?? 0));
  return {
    write: toMillis(took.write),
    read: toMillis(took.read),
    fresh: readFrom.some((replica) => freshReplicas.has(replica)) ? 1 : 0,
    freshAfter: toMillis(maxTime(ZERO, micros(Math.min(...missedBy)))),
  };
}

function percentile999(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * 0.999) - 1)] ?? 0;
}

/**
 * Returns the fraction of fresh reads, and the p99.9 in milliseconds of write latency, read latency and time until
 * reads are fresh.
 */
export function summariseStaleness(trials: readonly Trial[]) {
  return {
    trials: trials.length,
    fresh: meanOrZero(collectMetric(trials, "fresh")),
    writeP999: percentile999(collectMetric(trials, "write")),
    readP999: percentile999(collectMetric(trials, "read")),
    freshAfterP999: percentile999(collectMetric(trials, "freshAfter")),
  };
}

/** The pairs of quorums for which the paper prints results. */
const QUORUMS: readonly Quorums[] = [
  { readQuorum: 1, writeQuorum: 1 },
  { readQuorum: 1, writeQuorum: 2 },
  { readQuorum: 2, writeQuorum: 1 },
  { readQuorum: 2, writeQuorum: 2 },
  { readQuorum: 3, writeQuorum: 3 },
];

const NAMES = Object.keys(PBS_LATENCIES);

export const staleness: Experiment = {
  name: "staleness",
  description:
    "Measures how soon reads see a write in a separate, simplified model of quorums, not in the simulator's leaderless mode. Each trial is one write and one read.",
  example: "--trials 1000",
  flags: { latencies: { value: "NAME", description: `the latency distribution: ${NAMES.join(", ")}`, default: "all" } },
  trialCount: 20_000,
  open: (flags) => {
    const only = parseChoiceFlag(flags, "latencies", ["all", ...NAMES]) ?? "all";
    const selectedLatencies = Object.entries(PBS_LATENCIES).filter(([name]) => only === "all" || only === name);
    const cases = selectedLatencies.flatMap(([name, latencies]) =>
      QUORUMS.map((quorums) => ({
        label: `${name}, R = ${quorums.readQuorum}, W = ${quorums.writeQuorum}`,
        trial: (seed: number) => runStalenessTrial({ latencies, ...quorums }, seed),
        summarise: summariseStaleness,
      })),
    );
    return { cases };
  },
};
