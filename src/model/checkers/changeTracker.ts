/** The changes of one replica since its last observation. Entries are immutable, so they are compared by identity. */
import { type LogIndex, logIndex } from "../../base/ids.ts";
import type { Entry } from "../protocol/replication/log.ts";
import type { RaftStateSummary } from "../protocol/replication/replicaWork.ts";
import type { LogView, Observation } from "./observation.ts";

export interface ReplicaChange {
  /** The state before the event; undefined for a replica that is new or has restarted. */
  readonly previous: RaftStateSummary | undefined;
  /** The first log index with a new entry; one after the log's end if no entry is new. */
  readonly firstNewIndex: LogIndex;
  /** True if entries were removed or replaced by others. */
  readonly removed: boolean;
}

/** Remembers the last observation of one replica, and tells what has changed since. */
export class ChangeTracker {
  private incarnation = -1;
  private snapshotIndex = -1;
  private entries: Entry[] = [];
  private lastState: RaftStateSummary | undefined;

  /** True if the replica's role, term, commit index and last applied entry are as in the last observation. */
  hasSameRaftState(incarnation: number, observed: RaftStateSummary): boolean {
    const previous = this.lastState;
    return (
      previous !== undefined &&
      incarnation === this.incarnation &&
      observed.commitIndex === previous.commitIndex &&
      observed.lastApplied === previous.lastApplied &&
      observed.currentTerm === previous.currentTerm &&
      observed.role === previous.role
    );
  }

  /** True if nothing has changed that a checker looks at. This takes only a few comparisons. */
  isUnchanged(incarnation: number, observed: RaftStateSummary, { entries, snapshot }: LogView): boolean {
    return (
      this.hasSameRaftState(incarnation, observed) &&
      snapshot.lastIncludedIndex === this.snapshotIndex &&
      entries.length === this.entries.length &&
      entries[entries.length - 1] === this.entries[entries.length - 1]
    );
  }

  /** Compares `observed` with the last observation and remembers it. */
  recordAndDiff(observed: Observation): ReplicaChange {
    const { log, incarnation, role, currentTerm, commitIndex, lastApplied } = observed;
    const previous = incarnation === this.incarnation ? this.lastState : undefined;
    const hasSeenLog = this.snapshotIndex >= 0;
    const previousLastIndex = this.snapshotIndex + this.entries.length;
    const wasLogReplaced = hasSeenLog && !this.trimToSnapshot(observed);
    const snapshotIndex = log.snapshot.lastIncludedIndex;
    const prefixLength = incarnation === this.incarnation ? this.scanPrefixBackward(log) : this.scanPrefixForward(log);
    const firstNewIndex = logIndex(snapshotIndex + prefixLength + 1);
    this.entries.length = prefixLength;
    for (let index = prefixLength; index < log.entries.length; index += 1) {
      const entry = log.entries[index];
      if (entry !== undefined) this.entries.push(entry);
    }
    this.snapshotIndex = snapshotIndex;
    this.incarnation = incarnation;
    this.lastState = { role, currentTerm, commitIndex, lastApplied };
    return { previous, firstNewIndex, removed: wasLogReplaced || (hasSeenLog && firstNewIndex <= previousLastIndex) };
  }

  /** Number of entries at the beginning of a running replica's log that are as before. It changes only at the end. */
  private scanPrefixBackward({ entries }: LogView): number {
    let prefixLength = Math.min(this.entries.length, entries.length);
    while (prefixLength > 0 && this.entries[prefixLength - 1] !== entries[prefixLength - 1]) prefixLength -= 1;
    return prefixLength;
  }

  /** Number of entries at the beginning of a log read from a disk that are as before. Any record may be damaged. */
  private scanPrefixForward({ entries }: LogView): number {
    const shorterLength = Math.min(this.entries.length, entries.length);
    let prefixLength = 0;
    while (prefixLength < shorterLength && this.entries[prefixLength] === entries[prefixLength]) prefixLength += 1;
    return prefixLength;
  }

  /** Forgets entries that are now in the log's snapshot. Returns false if the snapshot does not fit the known log. */
  private trimToSnapshot({ log }: Observation): boolean {
    const { lastIncludedIndex, lastIncludedTerm } = log.snapshot;
    const compactedCount = lastIncludedIndex - this.snapshotIndex;
    if (compactedCount === 0) return true;
    const snapshotEntry = this.entries[compactedCount - 1];
    const snapshotMatchesLog =
      compactedCount > 0 && (snapshotEntry === undefined || snapshotEntry.term === lastIncludedTerm);
    const isSnapshotPastLog = compactedCount > this.entries.length;
    this.entries = snapshotMatchesLog ? this.entries.slice(compactedCount) : [];
    return snapshotMatchesLog && !isSnapshotPastLog;
  }
}
