/**
 * Finds out which entries a snapshot includes, from its last index and term alone. The entries of one term are
 * consecutive, since a leader only appends. Before them comes the log that this leader had at its election.
 */
import type { Term } from "../../base/ids.ts";
import type { Version } from "../protocol/item.ts";
import type { Entry, Snapshot } from "../protocol/replication/log.ts";

/** Number of elections that are remembered. Entries of older terms are assumed to be in every log. */
const MAX_ELECTIONS = 2_000;

export class LogAncestry {
  /** For each term, the end of its leader's log at the election. The term's entries follow that end without a gap. */
  private readonly endBefore = new Map<Term, Version>();

  /** Records that the leader of `term` was elected when its log ended with `end`. Of two leaders the first counts. */
  recordElection(term: Term, end: Version): void {
    if (end.term >= term || this.endBefore.has(term)) return;
    this.endBefore.set(term, end);
    if (this.endBefore.size <= MAX_ELECTIONS) return;
    const oldest = this.endBefore.keys().next().value;
    if (oldest !== undefined) this.endBefore.delete(oldest);
  }

  /** Makes way for a second use of `term`, after every disk has lost the entries of the first. */
  forget(term: Term): void {
    this.endBefore.delete(term);
  }

  /** True if `snapshot` was made from a log that contained `entry`. */
  isFolded({ lastIncludedTerm, lastIncludedIndex }: Snapshot, entry: Version): boolean {
    return this.contains({ term: lastIncludedTerm, logIndex: lastIncludedIndex }, entry);
  }

  /** True if a log that ends with `end` contains `entry`. `end` may also be a replica's last applied entry. */
  contains(end: Version, entry: Version): boolean {
    let last: Version | undefined = end;
    while (last !== undefined && last.term > entry.term && last.logIndex >= entry.logIndex) {
      last = this.endBefore.get(last.term);
    }
    return last === undefined || (last.term === entry.term && last.logIndex >= entry.logIndex);
  }

  /** The removed entries that are not part of the log's snapshot, which means that they were undone. */
  undone(snapshot: Snapshot, removed: readonly Entry[]): readonly Entry[] {
    return removed.filter(({ term, index }) => !this.isFolded(snapshot, { term, logIndex: index }));
  }
}
