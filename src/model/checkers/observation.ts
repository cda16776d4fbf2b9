/** The input of the checkers: the state of one replica after an event, for reading only. Nothing is copied. */
import type { LogIndex, ReplicaId, Term } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Item } from "../protocol/item.ts";
import type { Entry, Snapshot } from "../protocol/replication/log.ts";
import type { Role } from "../protocol/replication/step.ts";

/** A log for reading only. A replica's log and a disk both have this form. `entries[0]` follows the snapshot. */
export interface LogView {
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];
}

/** The state of one replica after an event. */
export interface Observation {
  readonly at: Micros;
  readonly replicaId: ReplicaId;
  /** Number of times that the replica has been started. With each start it loses everything that is not on its disk. */
  readonly incarnation: number;
  readonly role: Role;
  readonly currentTerm: Term;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly log: LogView;
  readonly items: ReadonlyMap<string, Item>;
}

/** Index of the last entry, or of the snapshot's end if there are no entries. */
export function lastIndexOf(log: LogView): number {
  return log.snapshot.lastIncludedIndex + log.entries.length;
}

/** The entry at `index`; undefined if the log does not reach it or the entry is part of the snapshot. */
export function observedEntryAt(log: LogView, index: number): Entry | undefined {
  return log.entries[index - log.snapshot.lastIncludedIndex - 1];
}

/** The term of the entry at `index`, or at the snapshot's end; undefined outside the log. */
export function observedTermAt(log: LogView, index: number): Term | undefined {
  if (index === log.snapshot.lastIncludedIndex) return log.snapshot.lastIncludedTerm;
  return observedEntryAt(log, index)?.term;
}
