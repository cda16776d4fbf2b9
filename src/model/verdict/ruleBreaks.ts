/**
 * The purpose of each safety rule: the verdicts that can break while it is off. The promises, the docs and the tests
 * use this table. The tests search over seeds for each first-named break, and find none with the rule on.
 */
import type { Rules } from "../protocol/config.ts";
import type { VerdictName } from "../protocol/verdict.ts";

/** The rules that a verdict depends on. The two others only keep a change of members from stopping the writes. */
export type GuardingRule = Exclude<keyof Rules, "learnersFirst" | "strictReconfigCheck">;

interface RuleBreak {
  readonly rule: GuardingRule;
  /** Verdicts that can break; the first is the one for which the rule is known. */
  readonly breaks: readonly [VerdictName, ...VerdictName[]];
  /** True if the damage stays in the logs, so that the promises do not come back when the rule is switched on again. */
  readonly lasting: boolean;
  /** A sentence for people about the way in which the first of these verdicts breaks. */
  readonly how: string;
}

/** Verdicts about reads, which can break whenever a committed entry can be lost. */
const READS = ["NoDirtyReads", "FreshReads", "ReadYourWrites", "MonotonicReads", "Linearizability"] as const;
const LOSSES = ["AcknowledgedWritesKept", "Liveness", ...READS] as const;
const LOSSES_AND_LEADERS = ["AcknowledgedWritesKept", "Liveness", "LeaderStability", ...READS] as const;

/** Every such rule, in the order in which people are shown them. */
export const RULE_BREAKS: readonly RuleBreak[] = [
  {
    rule: "logUpToDateCheck",
    breaks: ["LeaderCompleteness", "StateMachineSafety", ...LOSSES],
    lasting: true,
    how: "A replica that lacks what was committed is elected, and overwrites it.",
  },
  {
    rule: "commitCurrentTermOnly",
    breaks: ["LeaderCompleteness", "StateMachineSafety", "AcknowledgedWritesKept", ...READS],
    lasting: true,
    how: "An entry of an older term counts as committed, and a leader that never had it overwrites it (figure 8).",
  },
  {
    rule: "keepVoteForTerm",
    breaks: ["ElectionSafety", "StateMachineSafety", "LogMatching", "LeaderCompleteness", ...LOSSES_AND_LEADERS],
    lasting: true,
    how: "A replica votes twice in one term, and two candidates win it.",
  },
  {
    rule: "persistTermAndVote",
    breaks: ["ElectionSafety", "LeaderCompleteness", "LogMatching", "StateMachineSafety", ...LOSSES_AND_LEADERS],
    lasting: true,
    how: "A replica that was started again votes a second time in the same term.",
  },
  {
    rule: "persistLog",
    breaks: ["StateMachineSafety", "LeaderCompleteness", ...LOSSES],
    lasting: true,
    how: "Copies that were counted are gone after a restart, and those without them elect a leader.",
  },
  {
    rule: "logConsistencyCheck",
    breaks: ["LogMatching", "StateMachineSafety", "LeaderCompleteness", ...LOSSES],
    lasting: true,
    how: "Entries land behind others than their leader has before them.",
  },
  {
    rule: "rejectStaleTerms",
    breaks: ["StateMachineSafety", "LeaderCompleteness", "LogMatching", ...LOSSES],
    lasting: true,
    how: "A deposed leader still finds followers, and overwrites what a later one has committed.",
  },
  {
    rule: "readConfirmation",
    breaks: ["Linearizability", "FreshReads", "MonotonicReads", "ReadYourWrites"],
    lasting: false,
    how: "A deposed leader that does not know it yet answers from the past.",
  },
  {
    rule: "quorumReadWaits",
    breaks: ["Linearizability", "FreshReads", "MonotonicReads", "ReadYourWrites"],
    lasting: false,
    how: "A copy in the log is not yet one that can be read: R replicas answer before they have applied it.",
  },
  {
    rule: "checksum",
    breaks: ["LogMatching", "StateMachineSafety"],
    lasting: false,
    how: "A damaged record is taken for the one that was written, served, and sent on by whoever leads with it.",
  },
  {
    rule: "preVote",
    breaks: ["LeaderStability", "Liveness"],
    lasting: false,
    how: "A replica that was cut off returns with a higher term and deposes a leader that works.",
  },
  {
    rule: "checkQuorum",
    breaks: ["Liveness"],
    lasting: false,
    how: "A leader that is heard but hears nobody goes on, and keeps others from being elected.",
  },
  {
    rule: "oneChangeAtATime",
    breaks: ["LeaderCompleteness", "ElectionSafety", "StateMachineSafety", "LogMatching", ...LOSSES_AND_LEADERS],
    lasting: true,
    how: "Two changes of members together leave two majorities that share no replica, and both decide.",
  },
  {
    rule: "commitBeforeChange",
    breaks: ["LeaderCompleteness", "ElectionSafety", "StateMachineSafety", "LogMatching", ...LOSSES_AND_LEADERS],
    lasting: true,
    how: "A former leader returns with a change of members that nobody else had, and wins by that one's majority.",
  },
];
