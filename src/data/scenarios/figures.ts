import type { Unit } from "../../model/protocol/requirement.ts";
import { shardName, shardNamed } from "../../model/protocol/shards.ts";
import { VERDICT_NAMES } from "../../model/protocol/verdict.ts";
import { nearestWord } from "./nearestWord.ts";

interface Units {
  readonly [key: string]: Unit | Units;
}

const latency = { count: "count", mean: "ms", p50: "ms", p90: "ms", p99: "ms", p999: "ms", max: "ms" } as const;
const latencies = { write: latency, read: latency, search: latency } as const;
const recall = { mean: "share", least: "share" } as const;

/** The figures of one cluster, and of one shard of a store. `r1` stands for every replica. */
const ofCluster = {
  virtualSeconds: "s",
  events: "count",
  term: "count",
  leaderChanges: "count",
  unavailableSeconds: "s",
  twoLeadersSeconds: "s",
  writes: {
    attempted: "count",
    acknowledged: "count",
    failed: "count",
    unknown: "count",
    skipped: "count",
    open: "count",
    missing: "count",
    lost: "count",
    rolledBack: "count",
  },
  reads: {
    served: "count",
    stale: "count",
    searches: "count",
    recall: "share",
    leastRecall: "share",
    oldestSeconds: "s",
    empty: "count",
    unanswered: "count",
    skipped: "count",
    askAgainAfterMs: "ms",
    visitTimeMs: "ms",
  },
  recallAtK: { k: "count", queries: "count", ...recall, replicas: { r1: recall } },
  latencyMs: { ...latencies, client: latencies },
  verdicts: Object.fromEntries(
    VERDICT_NAMES.map((name) => [name, { count: "count", at: "s", reads: "count" } as const]),
  ),
  replicas: {
    r1: {
      term: "count",
      commitIndex: "count",
      lastApplied: "count",
      vectors: "count",
      lagSeconds: "s",
      queueDepth: "count",
      ownWritesFound: "count",
    },
  },
  members: { voters: "count", learners: "count", left: "count", openOrders: "count" },
  messages: { sent: "count", delivered: "count", dropped: "count" },
} as const satisfies Units;

/** The figures that only a store of shards has. `m1` stands for every machine, `A` for every shard. */
const ofStore = {
  unavailableSecondsWorstShard: "s",
  answers: {
    whole: "count",
    partial: "count",
    none: "count",
    skipped: "count",
    read: "share",
    lacked: { silent: "count", notAsked: "count", missing: "count", skipped: "count" },
  },
  moves: { begun: "count", arrived: "count", calledOff: "count" },
  healing: { begun: "count", rebuilt: "count", calledOff: "count", bytes: "count", longestSeconds: "s" },
  exposure: {
    underreplicatedSeconds: "s",
    oneDeathFromStopSeconds: "s",
    oneDeathFromStopShards: "count",
    lastCopySeconds: "s",
  },
  // A list counts by its length.
  machines: { m1: { busy: "share", copies: "count", leads: "count" } },
  shards: { A: ofCluster },
} as const satisfies Units;

/** The units of all figures in a report that a scenario can limit. */
export const FIGURES = { ...ofCluster, ...ofStore };

function pathsIn(units: Units, before = ""): readonly (readonly [string, Unit])[] {
  return Object.entries(units).flatMap(([key, unit]) =>
    typeof unit === "string" ? [[`${before}${key}`, unit] as const] : pathsIn(unit, `${before}${key}.`),
  );
}

const clusterPaths: ReadonlyMap<string, Unit> = new Map(pathsIn(ofCluster));
/** In the report on a store, the name of a replica has its shard in front: `replicas.A.r1.lagSeconds`. */
const storePaths: ReadonlyMap<string, Unit> = new Map(
  pathsIn(FIGURES).map(([path, unit]) => [path.startsWith("shards.") ? path : path.replace(/\br1\b/, "A.r1"), unit]),
);

/** The replicas, shards and machines that a run has. `store` is undefined for a single cluster. */
export interface Named {
  readonly replicas: number;
  readonly store?: { readonly shards: number; readonly machines: number } | undefined;
}

/** The path with the first name of each kind in place of its own, as in the tables above. */
function commonPath(path: string): string {
  return path
    .replace(/^machines\.m[1-9]\d?(?=\.)/, "machines.m1")
    .replace(/(?<=^shards\.|\breplicas\.)[A-Z]{1,2}(?=\.)/, "A")
    .replace(/(?<=\.)r[1-9]\d?(?=\.)/, "r1");
}

/** The unit of the figure at this path in a report, such as `writes.lost`; undefined for an unknown path. */
export function unitOf(path: string): Unit | undefined {
  const common = commonPath(path);
  return clusterPaths.get(common) ?? storePaths.get(common);
}

/**
 * The unit of the figure at `path` in the report on a run with these names. If the report has none, the reason, and the
 * wrong name in the path.
 */
export function figureIn(path: string, { replicas, store }: Named): Unit | readonly [string, string?] {
  const paths = store === undefined ? clusterPaths : storePaths;
  const common = commonPath(path);
  const unit = paths.get(common);
  if (unit === undefined) {
    if (store === undefined && storePaths.has(common)) return ["is a figure of a store of shards"];
    return [`is no figure of the report; the nearest is ${nearestWord(path, [...paths.keys()])}`];
  }
  const [, replica] = /\.r(\d+)\./.exec(path) ?? [];
  const [, machine] = /^machines\.m(\d+)\./.exec(path) ?? [];
  const [, shard] = /\.([A-Z]{1,2})\./.exec(path) ?? [];
  if (Number(replica) > replicas) return [`must be of one of the replicas r1 to r${replicas}`, `r${replica}`];
  if (store === undefined) return unit;
  if (Number(machine) > store.machines)
    return [`must be of one of the machines m1 to m${store.machines}`, `m${machine}`];
  if (shard === undefined || shardNamed(shard) < store.shards) return unit;
  return [`must be of one of the shards A to ${shardName(store.shards - 1)}`, shard];
}
