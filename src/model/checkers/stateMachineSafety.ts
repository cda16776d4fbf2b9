/**
 * Raft figure 3, State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no
 * other server will ever apply a different log entry for the same index" (section 5.4.3).
 */
import { logIndex, nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import type { Version } from "../protocol/item.ts";
import type { ReplicaChange } from "./changeTracker.ts";
import { type Checker, REMEMBERED_INDEXES, type Violation } from "./checker.ts";
import { type Observation, observedEntryAt, observedTermAt } from "./observation.ts";

interface Applied {
  readonly term: Term;
  /** The client request of the entry; -1 at the end of a snapshot, where only the term is known. */
  readonly requestId: number;
  readonly appliedBy: ReplicaId;
}

export class StateMachineSafety implements Checker {
  readonly name = "StateMachineSafety";
  readonly description = "At every index all replicas apply the same entry.";
  private readonly applied = new Map<number, Applied>();

  observe(observed: Observation, { previous, firstNewIndex }: ReplicaChange): Violation | undefined {
    const { lastApplied, log, replicaId } = observed;
    // The entries applied in this event: those after the last applied one, and all that were replaced before it.
    const appliedBefore = previous === undefined ? 0 : Math.min(previous.lastApplied, firstNewIndex - 1);
    const first = Math.max(appliedBefore + 1, log.snapshot.lastIncludedIndex, 1);
    if (first > lastApplied) return undefined;
    let violation: Violation | undefined;
    const groups: (readonly Version[])[] = [];
    for (let index = first; index <= lastApplied; index += 1) {
      const term = observedTermAt(log, index);
      if (term === undefined) continue;
      const appliedHere = { term, requestId: observedEntryAt(log, index)?.requestId ?? -1, appliedBy: replicaId };
      const appliedEarlier = this.applied.get(index);
      if (appliedEarlier === undefined) {
        this.applied.set(index, appliedHere);
        this.applied.delete(index - REMEMBERED_INDEXES);
      } else if (appliedEarlier.term !== term || isDifferent(appliedEarlier.requestId, appliedHere.requestId)) {
        groups.push([appliedEarlier, appliedHere].map((entry) => ({ term: entry.term, logIndex: logIndex(index) })));
        violation ??= this.violation(observed, index, appliedEarlier, groups);
      }
    }
    return violation;
  }

  private violation(
    observed: Observation,
    index: number,
    appliedEarlier: Applied,
    groups: readonly (readonly Version[])[],
  ): Violation {
    return {
      verdict: this.name,
      at: observed.at,
      replicas: [observed.replicaId, appliedEarlier.appliedBy],
      term: observed.currentTerm,
      index: logIndex(index),
      groups,
      description: `${nameOf(observed.replicaId)} and ${nameOf(appliedEarlier.appliedBy)} applied different entries at index ${index}.`,
    };
  }
}

function isDifferent(a: number, b: number): boolean {
  return a >= 0 && b >= 0 && a !== b;
}
