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
import { wrapped } from "./wrapped.ts";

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

function gridText({ columns, rows, note }: PromiseGrid): string {
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [
    line(["verdict", "promise", ...columns]),
    line(["---", "---", ...columns.map(() => ":-:")]),
    ...rows.map(({ name, promise, promised }) =>
      line([name, promise, ...promised.map((is) => (is ? "promised" : "–"))]),
    ),
    ...(note === "" ? [] : ["", wrapped(note)]),
  ].join("\n");
}

function faultsText(list: readonly Withdrawal[]): string {
  const rows = list.map(({ what, verdicts }) => `| ${what} | ${verdicts.join(", ")} |`);
  return ["| fault | no longer promised |", "| --- | --- |", ...rows].join("\n");
}

/** The text of `docs/promises.md`. */
export function promisesText(): string {
  const { modes: byMode, reads, leaderless: byPeers, regional: inRegions, faults } = promiseTables();
  return `# What a cluster promises

Mode, safety rules, read policy and the faults so far decide together which verdicts a run promises. What breaks is judged by
what was promised when it was established: an entry when it committed, a write when it was acknowledged, a read when it was
asked. A promised verdict that breaks turns the chip red and ends the command line with exit code 1; one that was not promised
is counted and named. Made from the code by \`npx tsx test/generate/writePromises.ts > docs/promises.md\`; a test compares.

## By mode

Three replicas, every rule on, pre-vote and check-quorum too, no loss, a timeout range of more than ten times one way.

${gridText(byMode)}

LeaderStability needs pre-vote, no loss, no limit of bandwidth, and heartbeats that come and are answered in time: heartbeat
interval, longest way and processing cost together below the shortest election timeout, and the answers to one heartbeat worked
off before the next. Liveness needs the same, check-quorum, a timeout range of at least ten times the one-way latency, and votes
(there, onto the disk, and back) that take less than the shortest election timeout. Between replicas the slowest link counts.

Neither is promised while machines are too busy: while messages wait behind other work, such as the scans of searches, for so long that
a heartbeat may come later than the shortest election timeout. The promise is back once a majority has worked without such a wait for
ten of the longest timeouts.

## By read policy

The same cluster under quorum with W = 2. Where the mode does not keep acknowledged writes, no policy can promise anything.

${gridText(reads)}

W + R > N promises that no acknowledged write is missed. That reads never go backwards, and that every item behaves as one copy,
needs majority + R > N besides: W above the majority delays the acknowledgement, not what can be seen.

These verdicts judge reads of single items, with a leader and without. NoDirtyReads alone also judges what searches have shown. Every
search is held against what was true when it was asked, and an answer in which an item is outdated, deleted or missing is counted as
wrong, but breaks no promise. Without a leader no search is wrong in that way while FreshReads is promised, if its results are confirmed
(\`confirmNeighbours\`), searches are exact and all items were embedded by one model.

## Without a leader

Three replicas, W = 2, R = 2 but for the first column. Each column has what those before it have.

${gridText(byPeers)}

Which of two writes stays is decided by their stamps. A clock that was wrong withdraws the promise until its highest stamp has
passed; where a coordinator asks R replicas before it writes no clock matters but for deletes, which each replica forgets by its own.
A delete that is forgotten after its grace cannot hold back an old copy: a replica that was away for longer than that brings it back,
and so does a grace below 2N - 3 comparison intervals and two seconds. A read that then shows the item breaks no promise. Where versions
stand beside each other a delete needs W + R > N too: it removes what its coordinator has read. Left alone means: all replicas up and
connected without loss, no fault, and nobody writes; within 2N - 3 comparison intervals and two seconds all are equal then.

## Quorums of the own region

Six replicas in two regions of three, W = 2, R = 2 but for the first column, and \`quorumOf\` is \`region\`: a coordinator counts the
replicas of its region only. Each column has what those before it have.

${gridText(inRegions)}

A read is judged by the region of the replica that coordinates it, against the writes that replicas of that region took. Writes from
elsewhere come later, and nothing says when: no read has to show them, so that no item behaves as one copy. W + R has to be above the
number of replicas of the largest region. Asking before writing does not replace right clocks here: a coordinator hears its own region
only, and a write from elsewhere may have a higher stamp. The rule for conflicts has to be \`lastWrite\`: under the others a write
replaces what its coordinator has read, and leaves what other regions took beside it.

## A rule that is off

[rules.md](rules.md) says of each safety rule what breaks without it, and is then no longer promised.

## Faults that no promise of their kind survives

${faultsText(faults)}

Crashes, pauses, slow machines, clocks, partitions and lost messages withdraw nothing but what is said above of Liveness and
LeaderStability: to bear them is what the cluster is for.
`;
}
