/** Builds the tables of which guarantees hold under each setting and fault, by asking the model. */
import { replicaId } from "../../base/ids.ts";
import { millis, seconds } from "../../base/units.ts";
import { type FaultKind, noWithdrawals, recordRules, whyNotGuaranteed } from "../../model/checkers/guarantees.ts";
import { VIOLATIONS_WITHOUT_RULE } from "../../model/checkers/ruleViolations.ts";
import type { ClusterConfig, ReadPolicy } from "../../model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_RULES } from "../../model/protocol/config/defaults.ts";
import { type ControllerConfig, DEFAULT_CONTROLLER } from "../../model/protocol/controller/controller.ts";
import {
  CHECKED_GUARANTEES,
  GUARANTEE_DESCRIPTIONS,
  REGIONAL_GUARANTEES,
  type VerdictName,
} from "../../model/protocol/guarantees/verdict.ts";
import { DEFAULT_LEADERLESS } from "../../model/protocol/leaderless/leaderless.ts";

/** The baseline with every guarantee. If a column lacks a guarantee, that column's own setting is the cause. */
const STRONGEST_CONFIG: ClusterConfig = {
  ...DEFAULT_CLUSTER,
  readPolicy: "linearizable",
  electionTimeout: { min: seconds(1), max: seconds(2) },
  rules: { ...DEFAULT_RULES, preVote: true, checkQuorum: true },
};

const READ_GUARANTEES: readonly VerdictName[] = ["ReadYourWrites", "MonotonicReads", "FreshReads", "Linearizability"];

/** One column of a table: a cluster with its name. `wrongClock`: the clock of a replica is or was wrong. */
interface Column {
  readonly name: string;
  readonly cluster: ClusterConfig;
  readonly wrongClock?: true;
}

const modes: readonly Column[] = [
  { name: "asynchronous", cluster: { ...STRONGEST_CONFIG, mode: "asynchronous" } },
  { name: "quorum, W below a majority", cluster: { ...STRONGEST_CONFIG, mode: "quorum", writeQuorum: 1 } },
  { name: "quorum", cluster: { ...STRONGEST_CONFIG, mode: "quorum", writeQuorum: 2 } },
  { name: "synchronous", cluster: { ...STRONGEST_CONFIG, mode: "synchronous" } },
  {
    name: "synchronous, may degrade",
    cluster: { ...STRONGEST_CONFIG, mode: "synchronous", synchronousDegrades: true },
  },
];

const policies: readonly (readonly [string, ReadPolicy, number])[] = [
  ["any replica", "any", 2],
  ["session", "session", 2],
  ["monotonic", "monotonic", 2],
  ["bounded staleness", "bounded", 2],
  ["the leader", "leader", 2],
  ["linearizable", "linearizable", 2],
  ["quorum R, W + R at most N", "quorum", 1],
  ["quorum R, W + R above N", "quorum", 2],
];

function withController(mode: ClusterConfig["mode"], options: Partial<ControllerConfig> = {}): ClusterConfig {
  return { ...STRONGEST_CONFIG, mode, controller: { ...DEFAULT_CONTROLLER, ...options } };
}

const controllerColumns: readonly Column[] = [
  { name: "asynchronous", cluster: withController("asynchronous") },
  { name: "asynchronous, with a lease", cluster: withController("asynchronous", { lease: millis(400) }) },
  { name: "quorum, W above 1", cluster: withController("quorum") },
  { name: "synchronous", cluster: withController("synchronous") },
  { name: "synchronous, with unclean elections", cluster: withController("synchronous", { uncleanElection: true }) },
];

const CONTROLLER_NOTE =
  "The table assumes linearizable reads, and that the disk of one in-sync replica always survives. Asynchronous mode allows unclean elections by default. A lease must be shorter than the failover timeout.";

const OVERLAPPING_QUORUMS = {
  ...STRONGEST_CONFIG,
  mode: "leaderless",
  replicaCount: 3,
  writeQuorum: 2,
  readQuorum: 2,
} as const;
const WITH_READ_REPAIR = { ...DEFAULT_LEADERLESS, readRepair: "blocking" } as const;

const leaderless: readonly Column[] = [
  { name: "W + R at most N", cluster: { ...OVERLAPPING_QUORUMS, readQuorum: 1 } },
  { name: "W + R above N", cluster: OVERLAPPING_QUORUMS },
  { name: "and blocking repair", cluster: { ...OVERLAPPING_QUORUMS, leaderless: WITH_READ_REPAIR } },
  { name: "and a wrong clock", cluster: { ...OVERLAPPING_QUORUMS, leaderless: WITH_READ_REPAIR }, wrongClock: true },
  {
    name: "and read before writing",
    cluster: { ...OVERLAPPING_QUORUMS, leaderless: { ...WITH_READ_REPAIR, askBeforeWriting: true } },
    wrongClock: true,
  },
];

/** Two regions of three replicas. A coordinator counts only the replicas of its own region. */
const REGIONAL = {
  ...OVERLAPPING_QUORUMS,
  replicaCount: 6,
  regions: [
    { name: "east", replicas: [1, 2, 3].map(replicaId) },
    { name: "west", replicas: [4, 5, 6].map(replicaId) },
  ],
  leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" },
} as const satisfies ClusterConfig;
const REGIONAL_WITH_READ_REPAIR = { ...REGIONAL.leaderless, readRepair: "blocking" } as const;

const regional: readonly Column[] = [
  { name: "W + R at most the region's N", cluster: { ...REGIONAL, readQuorum: 1 } },
  { name: "W + R above the region's N", cluster: REGIONAL },
  { name: "and blocking repair", cluster: { ...REGIONAL, leaderless: REGIONAL_WITH_READ_REPAIR } },
  {
    name: "and a wrong clock, with or without read before writing",
    cluster: { ...REGIONAL, leaderless: { ...REGIONAL_WITH_READ_REPAIR, askBeforeWriting: true } },
    wrongClock: true,
  },
];

const CLOCK_SKEW_NOTE =
  "The columns to the left of “and a wrong clock” assume perfectly synchronized clocks, which real machines never have. A write is lost if the clock skew exceeds the time since the previous write, so a few milliseconds are enough. For a real cluster, start reading at that column.";

/** A table with one row per guarantee and one column per replication mode or read policy. */
export interface GuaranteeGrid {
  /** The assumption that all cells of the table make; empty when there is none. */
  readonly note: string;
  readonly columns: readonly string[];
  /** `promised` says, for each column, whether the guarantee holds. */
  readonly rows: readonly {
    readonly name: VerdictName;
    readonly promise: string;
    readonly promised: readonly boolean[];
  }[];
}

/** A disabled safety rule or a fault, with the guarantees that it voids. */
export interface VoidedGuarantees {
  readonly what: string;
  /** One sentence about what goes wrong; empty when the name already says it. */
  readonly how: string;
  readonly verdicts: readonly VerdictName[];
}

/** True if the guarantee holds for this cluster even after faults of the kinds in `withdrawn`. */
function isGuaranteed(name: VerdictName, cluster: ClusterConfig, withdrawn: readonly FaultKind[] = []): boolean {
  const withdrawals = noWithdrawals();
  recordRules(withdrawals, cluster);
  for (const kind of withdrawn) withdrawals[kind] = kind;
  return whyNotGuaranteed(name, cluster, DEFAULT_NETWORK, withdrawals) === "";
}

function grid(names: readonly VerdictName[], columns: readonly Column[], note = ""): GuaranteeGrid {
  return {
    note,
    columns: columns.map(({ name }) => name),
    rows: names.map((name) => ({
      name,
      promise: GUARANTEE_DESCRIPTIONS[name],
      promised: columns.map(({ cluster, wrongClock }) => isGuaranteed(name, cluster, wrongClock ? ["clocks"] : [])),
    })),
  };
}

function findVoidedGuarantees(cluster: ClusterConfig, withdrawn: readonly FaultKind[] = []): readonly VerdictName[] {
  return CHECKED_GUARANTEES.raft.filter((name) => !isGuaranteed(name, cluster, withdrawn));
}

/** Faults that void guarantees, each with a description and its kinds in the model. */
const FAULTS: readonly (readonly [string, readonly FaultKind[]])[] = [
  ["promoting a replica without an election", ["elections", "storage"]],
  ["restarting with an empty disk, or crashing with unsafe sync", ["elections", "storage"]],
  ["a corrupt record while the checksum is off", ["storage", "logs"]],
];

/** Returns the tables as data, for both the generated documentation and the app. */
export function buildGuaranteeTables() {
  const otherGuarantees = CHECKED_GUARANTEES.raft.filter((name) => !READ_GUARANTEES.includes(name));
  const readers = policies.map(([name, readPolicy, readQuorum]) => ({
    name,
    cluster: { ...STRONGEST_CONFIG, readPolicy, readQuorum },
  }));
  return {
    modes: grid(otherGuarantees, modes),
    reads: grid(READ_GUARANTEES, readers),
    controller: grid(CHECKED_GUARANTEES.primaryBackup, controllerColumns, CONTROLLER_NOTE),
    leaderless: grid(CHECKED_GUARANTEES.leaderless, leaderless, CLOCK_SKEW_NOTE),
    regional: grid(
      [...REGIONAL_GUARANTEES, ...CHECKED_GUARANTEES.leaderless],
      regional,
      "Here too, the columns to the left of “and a wrong clock” assume perfectly synchronized clocks.",
    ),
    rules: VIOLATIONS_WITHOUT_RULE.map(({ rule, explanation }): VoidedGuarantees => {
      const readPolicy = rule === "quorumReadWaits" ? "quorum" : STRONGEST_CONFIG.readPolicy;
      return {
        what: rule,
        how: explanation,
        verdicts: findVoidedGuarantees({
          ...STRONGEST_CONFIG,
          readPolicy,
          rules: { ...STRONGEST_CONFIG.rules, [rule]: false },
        }),
      };
    }),
    faults: FAULTS.map(
      ([what, kinds]): VoidedGuarantees => ({ what, how: "", verdicts: findVoidedGuarantees(STRONGEST_CONFIG, kinds) }),
    ),
  };
}
