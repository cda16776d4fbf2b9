/** The changes of one replica since its last observation. Entries are immutable, so they are compared by identity. */
import { type LogIndex, logIndex } from "../../base/ids.ts";
import type { Entry } from "../protocol/replication/log.ts";
import type { CheckedState } from "../protocol/replication/replicaWork.ts";
import type { LogView, Observation } from "./observation.ts";

export interface ReplicaChange {
  /** The state before the event; undefined for a replica that is new or has restarted. */
  readonly before: CheckedState | undefined;
  /** The first log index with a new entry; one after the log's end if no entry is new. */
  readonly firstNew: LogIndex;
  /** True if entries were removed or replaced by others. */
  readonly removed: boolean;
}

/** Remembers the last observation of one replica, and tells what has changed since. */
export class ChangeTracker {
  private incarnation = -1;
  private base = -1;
  private entries: Entry[] = [];
  private before: CheckedState | undefined;

  /** True if the replica's role, term, commit index and last applied entry are as in the last observation. */
  showsTheSame(incarnation: number, shown: CheckedState): boolean {
    const before = this.before;
    return (
      before !== undefined &&
      incarnation === this.incarnation &&
      shown.commitIndex === before.commitIndex &&
      shown.lastApplied === before.lastApplied &&
      shown.currentTerm === before.currentTerm &&
      shown.role === before.role
    );
  }

  /** True if nothing has changed that a checker looks at. This takes only a few comparisons. */
  isUnchanged(incarnation: number, shown: CheckedState, { entries, snapshot }: LogView): boolean {
    return (
      this.showsTheSame(incarnation, shown) &&
      snapshot.lastIncludedIndex === this.base &&
      entries.length === this.entries.length &&
      entries[entries.length - 1] === this.entries[entries.length - 1]
    );
  }

  /** Compares `shown` with the last observation and remembers it. */
  note(shown: Observation): ReplicaChange {
    const { log, incarnation, role, currentTerm, commitIndex, lastApplied } = shown;
    const before = incarnation === this.incarnation ? this.before : undefined;
    const known = this.base >= 0;
    const lastBefore = this.base + this.entries.length;
    const replaced = known && !this.follow(shown);
    const base = log.snapshot.lastIncludedIndex;
    const same = incarnation === this.incarnation ? this.sharedFromTheEnd(log) : this.sharedFromTheStart(log);
    const firstNew = logIndex(base + same + 1);
    this.entries.length = same;
    for (let at = same; at < log.entries.length; at += 1) {
      const entry = log.entries[at];
      if (entry !== undefined) this.entries.push(entry);
    }
    this.base = base;
    this.incarnation = incarnation;
    this.before = { role, currentTerm, commitIndex, lastApplied };
    return { before, firstNew, removed: replaced || (known && firstNew <= lastBefore) };
  }

  /** Number of entries at the beginning of a running replica's log that are as before. It changes only at the end. */
  private sharedFromTheEnd({ entries }: LogView): number {
    let same = Math.min(this.entries.length, entries.length);
    while (same > 0 && this.entries[same - 1] !== entries[same - 1]) same -= 1;
    return same;
  }

  /** Number of entries at the beginning of a log read from a disk that are as before. Any record may be damaged. */
  private sharedFromTheStart({ entries }: LogView): number {
    const least = Math.min(this.entries.length, entries.length);
    let same = 0;
    while (same < least && this.entries[same] === entries[same]) same += 1;
    return same;
  }

  /** Forgets entries that are now in the log's snapshot. Returns false if the snapshot does not fit the known log. */
  private follow({ log }: Observation): boolean {
    const { lastIncludedIndex, lastIncludedTerm } = log.snapshot;
    const folded = lastIncludedIndex - this.base;
    if (folded === 0) return true;
    const there = this.entries[folded - 1];
    const continues = folded > 0 && (there === undefined || there.term === lastIncludedTerm);
    const behind = folded > this.entries.length;
    this.entries = continues ? this.entries.slice(folded) : [];
    return continues && !behind;
  }
}
