/** Checks the five safety properties of Raft (figure 3) during a run. */
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import type { RaftStateSummary } from "../protocol/replication/replicaWork.ts";
import { ChangeTracker } from "./changeTracker.ts";
import type { CheckedVerdict, Checker, Violation } from "./checker.ts";
import { ElectionSafety } from "./electionSafety.ts";
import { LeaderAppendOnly } from "./leaderAppendOnly.ts";
import { LeaderCompleteness } from "./leaderCompleteness.ts";
import { LogMatching } from "./logMatching.ts";
import type { LogView, Observation } from "./observation.ts";
import { StateMachineSafety } from "./stateMachineSafety.ts";

export function createRaftCheckers(): readonly Checker[] {
  return [
    new ElectionSafety(),
    new LeaderAppendOnly(),
    new LogMatching(),
    new LeaderCompleteness(),
    new StateMachineSafety(),
  ];
}

/** Passes every change of every replica to some checkers, and keeps the first violation that each finds. */
export class SafetyChecks {
  readonly violations = new Map<CheckedVerdict, Violation>();
  private readonly trackers: ChangeTracker[] = [];
  private readonly checkers: readonly Checker[];

  constructor(checkers: readonly Checker[] = createRaftCheckers()) {
    this.checkers = checkers;
  }

  /** True if the replica's role, term, commit index and last applied entry are as in its last observation. */
  hasSameRaftState(id: ReplicaId, incarnation: number, observed: RaftStateSummary): boolean {
    return this.trackers[slotOf(id)]?.hasSameRaftState(incarnation, observed) === true;
  }

  /** True if {@link observe} would find nothing new. This takes only a few comparisons, and no observation. */
  isUnchanged(id: ReplicaId, incarnation: number, observed: RaftStateSummary, log: LogView): boolean {
    return this.trackers[slotOf(id)]?.isUnchanged(incarnation, observed, log) === true;
  }

  observe(observed: Observation): void {
    const { replicaId, incarnation, log } = observed;
    if (this.isUnchanged(replicaId, incarnation, observed, log)) return;
    const tracker = this.trackers[slotOf(replicaId)] ?? new ChangeTracker();
    this.trackers[slotOf(replicaId)] = tracker;
    const change = tracker.recordAndDiff(observed);
    for (const checker of this.checkers) {
      const violation = checker.observe(observed, change);
      if (violation !== undefined && !this.violations.has(checker.name)) this.violations.set(checker.name, violation);
    }
  }
}
