/** The tables of promises: the verdicts that a cluster keeps under each setting and fault, as the model judges. */
import { replicaId } from "../base/ids.ts";
import { seconds } from "../base/units.ts";
import {
  type ClusterConfig,
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_RULES,
  type ReadPolicy,
} from "../model/protocol/config.ts";
import { DEFAULT_LEADERLESS } from "../model/protocol/leaderless.ts";
import { JUDGED, PROMISES, type VerdictName, WITHIN_REGIONS } from "../model/protocol/verdict.ts";
import { type FaultKind, noteRules, noWithdrawals, whyNotPromised } from "../model/verdict/promises.ts";
import { RULE_BREAKS } from "../model/verdict/ruleBreaks.ts";

/** The cluster that promises most. Where a column lacks a promise, the setting of the column is the reason. */
const BEST: ClusterConfig = {
  ...DEFAULT_CLUSTER,
  readPolicy: "linearizable",
  electionTimeout: { min: seconds(1), max: seconds(2) },
  rules: { ...DEFAULT_RULES, preVote: true, checkQuorum: true },
};

const READS: readonly VerdictName[] = ["ReadYourWrites", "MonotonicReads", "FreshReads", "Linearizability"];

/** One column of a table: a cluster with its name. `wrongClock`: the clock of a replica is or was wrong. */
interface Column {
  readonly name: string;
  readonly cluster: ClusterConfig;
  readonly wrongClock?: true;
}

const modes: readonly Column[] = [
  { name: "asynchronous", cluster: { ...BEST, mode: "asynchronous" } },
  { name: "quorum, W below a majority", cluster: { ...BEST, mode: "quorum", writeQuorum: 1 } },
  { name: "quorum", cluster: { ...BEST, mode: "quorum", writeQuorum: 2 } },
  { name: "synchronous", cluster: { ...BEST, mode: "synchronous" } },
  { name: "synchronous that degrades", cluster: { ...BEST, mode: "synchronous", synchronousDegrades: true } },
];

const policies: readonly (readonly [string, ReadPolicy, number])[] = [
  ["any replica", "any", 2],
  ["session", "session", 2],
  ["bounded staleness", "bounded", 2],
  ["the leader", "leader", 2],
  ["linearizable", "linearizable", 2],
  ["quorum R, W + R at most N", "quorum", 1],
  ["quorum R, W + R above N", "quorum", 2],
];

const WIDE = { ...BEST, mode: "leaderless", replicaCount: 3, writeQuorum: 2, readQuorum: 2 } as const;
const REPAIRING = { ...DEFAULT_LEADERLESS, readRepair: "blocking" } as const;

const leaderless: readonly Column[] = [
  { name: "W + R at most N", cluster: { ...WIDE, readQuorum: 1 } },
  { name: "W + R above N", cluster: WIDE },
  { name: "and blocking repair", cluster: { ...WIDE, leaderless: REPAIRING } },
  { name: "and a wrong clock", cluster: { ...WIDE, leaderless: REPAIRING }, wrongClock: true },
  {
    name: "and asking before writing",
    cluster: { ...WIDE, leaderless: { ...REPAIRING, askBeforeWriting: true } },
    wrongClock: true,
  },
];

/** Two regions of three replicas. A coordinator counts only the replicas of its own region. */
const REGIONAL = {
  ...WIDE,
  replicaCount: 6,
  regions: [
    { name: "east", replicas: [1, 2, 3].map(replicaId) },
    { name: "west", replicas: [4, 5, 6].map(replicaId) },
  ],
  leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" },
} as const satisfies ClusterConfig;
const REGIONAL_REPAIRING = { ...REGIONAL.leaderless, readRepair: "blocking" } as const;

const regional: readonly Column[] = [
  { name: "W + R at most a region's replicas", cluster: { ...REGIONAL, readQuorum: 1 } },
  { name: "W + R above them", cluster: REGIONAL },
  { name: "and blocking repair", cluster: { ...REGIONAL, leaderless: REGIONAL_REPAIRING } },
  {
    name: "and a wrong clock, asking before writing or not",
    cluster: { ...REGIONAL, leaderless: { ...REGIONAL_REPAIRING, askBeforeWriting: true } },
    wrongClock: true,
  },
];

const ABOUT_CLOCKS =
  "Left of “and a wrong clock” all is promised for clocks that agree exactly. Those of real machines never do. A write is lost where they differ by more than the time since the write before it, so a few milliseconds are enough: for a real cluster read the table from that column on.";

/** A table with a row for each verdict, and a column for each mode or read policy. */
export interface PromiseGrid {
  /** The assumption that all cells of the table make; empty when there is none. */
  readonly note: string;
  readonly columns: readonly string[];
  /** The verdicts. `promised` says for each column whether its cluster promises the verdict. */
  readonly rows: readonly {
    readonly name: VerdictName;
    readonly promise: string;
    readonly promised: readonly boolean[];
  }[];
}

/** A safety rule that is off, or a fault, with the promises that no longer hold because of it. */
export interface Withdrawal {
  readonly what: string;
  /** One sentence about what goes wrong; empty when the name already says it. */
  readonly how: string;
  readonly verdicts: readonly VerdictName[];
}

/** True when the model promises the verdict to this cluster, even after faults of the kinds in `withdrawn`. */
function isPromised(name: VerdictName, cluster: ClusterConfig, withdrawn: readonly FaultKind[] = []): boolean {
  const withdrawals = noWithdrawals();
  noteRules(withdrawals, cluster.rules);
  for (const kind of withdrawn) withdrawals[kind] = kind;
  return whyNotPromised(name, cluster, DEFAULT_NETWORK, withdrawals) === "";
}

function grid(names: readonly VerdictName[], columns: readonly Column[], note = ""): PromiseGrid {
  return {
    note,
    columns: columns.map(({ name }) => name),
    rows: names.map((name) => ({
      name,
      promise: PROMISES[name],
      promised: columns.map(({ cluster, wrongClock }) => isPromised(name, cluster, wrongClock ? ["clocks"] : [])),
    })),
  };
}

function lostWith(cluster: ClusterConfig, withdrawn: readonly FaultKind[] = []): readonly VerdictName[] {
  return JUDGED.led.filter((name) => !isPromised(name, cluster, withdrawn));
}

/** Faults after which some promises no longer hold, each in words and with its kinds in the model. */
const FAULTS: readonly (readonly [string, readonly FaultKind[]])[] = [
  ["promoting a replica without an election", ["elections", "storage"]],
  ["restarting with an empty disk, or a lying disk that crashed", ["elections", "storage"]],
  ["a corrupt record while the checksum is off", ["storage", "logs"]],
];

/** All tables of `docs/promises.md` as data, for that file and for the page. */
export function promiseTables() {
  const others = JUDGED.led.filter((name) => !READS.includes(name));
  const readers = policies.map(([name, readPolicy, readQuorum]) => ({
    name,
    cluster: { ...BEST, readPolicy, readQuorum },
  }));
  return {
    modes: grid(others, modes),
    reads: grid(READS, readers),
    leaderless: grid(JUDGED.leaderless, leaderless, ABOUT_CLOCKS),
    regional: grid(
      [...WITHIN_REGIONS, ...JUDGED.leaderless],
      regional,
      "Here too all that stands left of “and a wrong clock” is promised for clocks that agree exactly.",
    ),
    rules: RULE_BREAKS.map(({ rule, how }): Withdrawal => {
      const readPolicy = rule === "quorumReadWaits" ? "quorum" : BEST.readPolicy;
      return { what: rule, how, verdicts: lostWith({ ...BEST, readPolicy, rules: { ...BEST.rules, [rule]: false } }) };
    }),
    faults: FAULTS.map(([what, kinds]): Withdrawal => ({ what, how: "", verdicts: lostWith(BEST, kinds) })),
  };
}
