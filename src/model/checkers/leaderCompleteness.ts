/**
 * Raft figure 3, Leader Completeness: "if a log entry is committed in a given term, then that entry will be present in
 * the logs of the leaders for all higher-numbered terms" (section 5.4).
 */
import { type LogIndex, logIndex, nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import type { ReplicaChange } from "./changeTracker.ts";
import { type Checker, REMEMBERED_INDEXES, type Violation } from "./checker.ts";
import { type LogView, type Observation, observedTermAt } from "./observation.ts";

interface Committed {
  readonly index: LogIndex;
  readonly term: Term;
  /** Term of the replica that was the first to have the entry committed; `seenOn` is that replica. */
  readonly inTerm: Term;
  readonly seenOn: ReplicaId;
}

interface Leader {
  readonly term: Term;
  readonly log: LogView;
}

export class LeaderCompleteness implements Checker {
  readonly name = "LeaderCompleteness";
  readonly description = "A committed entry is in the log of every later leader.";
  private readonly committed = new Map<number, Committed>();
  private readonly leaders = new Map<ReplicaId, Leader>();
  private highest = 0;

  observe(observed: Observation, { previous }: ReplicaChange): Violation | undefined {
    const { replicaId, role, currentTerm: term, log } = observed;
    let violation: Violation | undefined;
    if (role === "leader") {
      this.leaders.set(replicaId, { term, log });
      if (previous?.role !== "leader" || previous.currentTerm !== term) violation = this.checkLeader(observed);
    } else {
      this.leaders.delete(replicaId);
    }
    return this.commit(observed) ?? violation;
  }

  /** Looks for committed entries that a new leader lacks, from the newest back: a log with one has all before it. */
  private checkLeader(observed: Observation): Violation | undefined {
    const missing: Committed[] = [];
    for (let index = this.highest; index > observed.log.snapshot.lastIncludedIndex; index -= 1) {
      const entry = this.committed.get(index);
      if (entry === undefined) break;
      if (entry.inTerm >= observed.currentTerm) continue;
      if (observedTermAt(observed.log, index) === entry.term) break;
      missing.push(entry);
    }
    return this.violation(observed, observed.replicaId, observed.currentTerm, missing);
  }

  private commit(observed: Observation): Violation | undefined {
    const { commitIndex, log, currentTerm: inTerm, replicaId: seenOn } = observed;
    let violation: Violation | undefined;
    for (let index = this.highest + 1; index <= commitIndex; index += 1) {
      const term = observedTermAt(log, index);
      this.highest = index;
      if (term === undefined) continue;
      const entry = { index: logIndex(index), term, inTerm, seenOn };
      this.committed.set(index, entry);
      this.committed.delete(index - REMEMBERED_INDEXES);
      violation ??= this.checkLaterLeaders(observed, entry);
    }
    return violation;
  }

  private checkLaterLeaders(observed: Observation, entry: Committed): Violation | undefined {
    for (const [id, leader] of this.leaders) {
      if (leader.term <= entry.inTerm || leader.log.snapshot.lastIncludedIndex >= entry.index) continue;
      if (observedTermAt(leader.log, entry.index) !== entry.term)
        return this.violation(observed, id, leader.term, [entry]);
    }
    return undefined;
  }

  /** The violation for the committed entries that `leader` lacks, the newest first. The message names the oldest. */
  private violation(
    observed: Observation,
    leader: ReplicaId,
    term: Term,
    missing: readonly Committed[],
  ): Violation | undefined {
    const oldest = missing[missing.length - 1];
    if (oldest === undefined) return undefined;
    const { index, seenOn, inTerm } = oldest;
    return {
      verdict: this.name,
      at: observed.at,
      replicas: [leader, seenOn],
      term,
      index,
      groups: missing.map((entry) => [{ term: entry.term, logIndex: entry.index }]),
      description: `${nameOf(leader)} became leader in term ${term} without entry ${index}, which ${nameOf(seenOn)} had committed in term ${inTerm}.`,
    };
  }
}
