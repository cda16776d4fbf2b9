/**
 * Lists the guarantees that each safety rule protects. The guarantee logic, the docs and the tests share this table.
 * Tests search seeds for the first listed violation with the rule off, and find none with the rule on.
 */
import type { Rules } from "../protocol/config/config.ts";
import type { VerdictName } from "../protocol/guarantees/verdict.ts";

/** The rules that a guarantee depends on. The other two rules only protect availability during membership changes. */
export type GuardingRule = Exclude<keyof Rules, "learnersFirst" | "strictReconfigCheck">;

interface RuleViolation {
  readonly rule: GuardingRule;
  /** The guarantees that can be violated. The first is the rule's main purpose. */
  readonly violates: readonly [VerdictName, ...VerdictName[]];
  /** True if the damage stays in the logs, so that enabling the rule again does not restore the guarantees. */
  readonly isPermanent: boolean;
  /** Tells the user how the first guarantee is violated. */
  readonly explanation: string;
}

/** The read guarantees, which can be violated whenever a committed entry can be lost. */
const READ_GUARANTEES = ["NoDirtyReads", "FreshReads", "ReadYourWrites", "MonotonicReads", "Linearizability"] as const;
const LOSSES = ["AcknowledgedWritesKept", "Liveness", ...READ_GUARANTEES] as const;
const LOSSES_AND_LEADERS = ["AcknowledgedWritesKept", "Liveness", "LeaderStability", ...READ_GUARANTEES] as const;

/** Every such rule, in the order in which users are shown them. */
export const VIOLATIONS_WITHOUT_RULE: readonly RuleViolation[] = [
  {
    rule: "logUpToDateCheck",
    violates: ["LeaderCompleteness", "StateMachineSafety", ...LOSSES],
    isPermanent: true,
    explanation: "A replica that is missing committed entries is elected, and overwrites them.",
  },
  {
    rule: "commitCurrentTermOnly",
    violates: ["LeaderCompleteness", "StateMachineSafety", "AcknowledgedWritesKept", ...READ_GUARANTEES],
    isPermanent: true,
    explanation:
      "An entry from an older term counts as committed, and a leader that never had it overwrites it (Raft's Figure 8).",
  },
  {
    rule: "keepVoteForTerm",
    violates: ["ElectionSafety", "StateMachineSafety", "LogMatching", "LeaderCompleteness", ...LOSSES_AND_LEADERS],
    isPermanent: true,
    explanation: "A replica votes twice in one term, and two candidates win it.",
  },
  {
    rule: "persistTermAndVote",
    violates: ["ElectionSafety", "LeaderCompleteness", "LogMatching", "StateMachineSafety", ...LOSSES_AND_LEADERS],
    isPermanent: true,
    explanation: "A replica restarts and votes a second time in the same term.",
  },
  {
    rule: "persistLog",
    violates: ["StateMachineSafety", "LeaderCompleteness", ...LOSSES],
    isPermanent: true,
    explanation: "Replicas lose committed entries when they restart, and elect a leader that does not have them.",
  },
  {
    rule: "logConsistencyCheck",
    violates: ["LogMatching", "StateMachineSafety", "LeaderCompleteness", ...LOSSES],
    isPermanent: true,
    explanation: "A follower appends entries to a log that differs from the leader's.",
  },
  {
    rule: "rejectStaleTerms",
    violates: ["StateMachineSafety", "LeaderCompleteness", "LogMatching", ...LOSSES],
    isPermanent: true,
    explanation: "A deposed leader still finds followers, and overwrites entries that a later leader committed.",
  },
  {
    rule: "readConfirmation",
    violates: ["Linearizability", "FreshReads", "MonotonicReads", "ReadYourWrites"],
    isPermanent: false,
    explanation: "A leader that does not know it is deposed serves stale reads.",
  },
  {
    rule: "quorumReadWaits",
    violates: ["Linearizability", "FreshReads", "MonotonicReads", "ReadYourWrites"],
    isPermanent: false,
    explanation: "R replicas answer a read before they have applied a write that is already in their logs.",
  },
  {
    rule: "checksum",
    violates: ["LogMatching", "StateMachineSafety"],
    isPermanent: false,
    explanation: "A corrupt record goes undetected. The replica serves it, and replicates it when it is leader.",
  },
  {
    rule: "preVote",
    violates: ["LeaderStability", "Liveness"],
    isPermanent: false,
    explanation: "An isolated replica rejoins with a higher term and deposes a healthy leader.",
  },
  {
    rule: "checkQuorum",
    violates: ["Liveness"],
    isPermanent: false,
    explanation: "A leader that can send but not receive stays leader, and its heartbeats prevent an election.",
  },
  {
    rule: "oneChangeAtATime",
    violates: ["LeaderCompleteness", "ElectionSafety", "StateMachineSafety", "LogMatching", ...LOSSES_AND_LEADERS],
    isPermanent: true,
    explanation:
      "Two concurrent membership changes create two majorities that do not overlap, and both commit entries.",
  },
  {
    rule: "commitBeforeChange",
    violates: ["LeaderCompleteness", "ElectionSafety", "StateMachineSafety", "LogMatching", ...LOSSES_AND_LEADERS],
    isPermanent: true,
    explanation:
      "A former leader returns with a configuration that no other replica has, and is elected by a majority of that configuration.",
  },
];
