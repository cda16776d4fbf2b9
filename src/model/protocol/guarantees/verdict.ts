/** The verdicts on a run, as data: the properties that are checked, and the result for each. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Protocol } from "../config/clusterTraits.ts";

/** All checked properties, in the order in which they are shown. */
export const VERDICT_NAMES = [
  "AcknowledgedWritesKept",
  "ElectionSafety",
  "LeaderAppendOnly",
  "LogMatching",
  "LeaderCompleteness",
  "StateMachineSafety",
  "Liveness",
  "LeaderStability",
  "LeaseSafety",
  "ReadYourWrites",
  "MonotonicReads",
  "FreshReads",
  "ReadYourWritesInRegion",
  "MonotonicReadsInRegion",
  "FreshReadsInRegion",
  "NoDirtyReads",
  "Linearizability",
  "DeletedStaysDeleted",
  "Convergence",
] as const;

export type VerdictName = (typeof VERDICT_NAMES)[number];

/** Additional properties for a leaderless cluster that counts only the coordinator's own region. */
export const REGIONAL_GUARANTEES = [
  "ReadYourWritesInRegion",
  "MonotonicReadsInRegion",
  "FreshReadsInRegion",
] as const satisfies readonly VerdictName[];

const LEADERLESS_GUARANTEES: ReadonlySet<VerdictName> = new Set([
  ...REGIONAL_GUARANTEES,
  "DeletedStaysDeleted",
  "Convergence",
]);

/** Properties that are checked in every cluster with a protocol, in the order in which they are shown. */
export const CHECKED_GUARANTEES: Readonly<Record<Protocol, readonly VerdictName[]>> = {
  raft: VERDICT_NAMES.filter((name) => !LEADERLESS_GUARANTEES.has(name) && name !== "LeaseSafety"),
  primaryBackup: VERDICT_NAMES.filter((name) => !LEADERLESS_GUARANTEES.has(name)),
  leaderless: [
    "AcknowledgedWritesKept",
    "ReadYourWrites",
    "MonotonicReads",
    "FreshReads",
    "Linearizability",
    "DeletedStaysDeleted",
    "Convergence",
  ],
};

export const GUARANTEE_DESCRIPTIONS: Readonly<Record<VerdictName, string>> = {
  AcknowledgedWritesKept: "No acknowledged write is lost.",
  ElectionSafety: "A term has at most one leader.",
  LeaderAppendOnly: "A leader only ever appends to its log.",
  LogMatching: "Logs that share an entry agree on all earlier entries.",
  LeaderCompleteness: "Every later leader has all committed entries.",
  StateMachineSafety: "No two replicas apply different entries at the same index.",
  Liveness: "The cluster makes progress if enough of it is healthy and connected.",
  LeaderStability: "A healthy leader is not deposed.",
  LeaseSafety: "The old leader stops before an automatic failover.",
  ReadYourWrites: "A client always sees its own writes.",
  MonotonicReads: "A client never sees older data than it saw before.",
  FreshReads: "A read sees every write acknowledged before it.",
  ReadYourWritesInRegion: "Within a region, a client always sees its own writes.",
  MonotonicReadsInRegion: "Within a region, a client never sees older data than it saw before.",
  FreshReadsInRegion: "A read sees every write that its region acknowledged before it.",
  NoDirtyReads: "A client never reads a write that is later rolled back.",
  Linearizability: "Each item behaves as if there were only one replica.",
  DeletedStaysDeleted: "A deleted item does not come back.",
  Convergence: "Once writes stop, all replicas converge.",
};

/** The result of checking one property in a run so far. */
export interface Verdict {
  readonly name: VerdictName;
  /** True if the property is currently guaranteed, given the mode, rules, read policy and past faults. */
  readonly promised: boolean;
  /** Why the property is not guaranteed, or was not when it was violated; empty if it is guaranteed. */
  readonly withdrawnBy: string;
  /** True if the property was violated while it was guaranteed. */
  readonly brokenPromise: boolean;
  /** The number of violations, whether or not the property was guaranteed. */
  readonly count: number;
  /** The time of the first violation while guaranteed, or otherwise of the first violation. */
  readonly at: Micros | undefined;
  /** The sequence number of the event that reported this violation, for seeking. */
  readonly sequence: number | undefined;
  /** In a verdict on all shards, the shard in which `sequence` counts. */
  readonly shard?: number;
  /** Describes the first violation; empty if there was none. */
  readonly message: string;
  /** Replicas that had any of the lost writes when these were lost; undefined for all other properties. */
  readonly heldBy?: readonly ReplicaId[] | undefined;
  /** The write quorum under which the last lost write was acknowledged; undefined without a loss. */
  readonly requiredAcks?: number | undefined;
}

/** The name under which each guarantee is found in textbooks. */
export const GUARANTEE_TITLES: Readonly<Record<VerdictName, string>> = {
  AcknowledgedWritesKept: "Durability",
  ElectionSafety: "Election safety",
  LeaderAppendOnly: "Leader append-only",
  LogMatching: "Log matching",
  LeaderCompleteness: "Leader completeness",
  StateMachineSafety: "State machine safety",
  Liveness: "Liveness",
  LeaderStability: "Leader stability",
  LeaseSafety: "Lease safety",
  ReadYourWrites: "Read-your-writes",
  MonotonicReads: "Monotonic reads",
  FreshReads: "No stale reads",
  ReadYourWritesInRegion: "Read-your-writes within a region",
  MonotonicReadsInRegion: "Monotonic reads within a region",
  FreshReadsInRegion: "No stale reads within a region",
  NoDirtyReads: "No dirty reads",
  Linearizability: "Linearizability",
  DeletedStaysDeleted: "No resurrection",
  Convergence: "Eventual consistency",
};
