/**
 * With a refresh interval, searches use a second store, which catches up with the applied entries only at a refresh.
 * That store always reflects a prefix of the applied log that includes the snapshot. A refresh therefore costs as much
 * as the entries since the last one, however large the dataset is.
 */
import { assertDefined } from "../../base/assert.ts";
import { type LogIndex, logIndex } from "../../base/ids.ts";
import { type Micros, micros, NEVER } from "../../base/units.ts";
import { isWrite } from "../protocol/item.ts";
import type { Entry } from "../protocol/replication/log.ts";
import { applyEntry, copyItemStore, type ItemStore, undoEntry } from "./itemStore.ts";
import { entryAt, type Log } from "./log.ts";

export interface RefreshState {
  readonly interval: Micros;
  /** Refreshes happen a whole number of intervals after this time. */
  readonly origin: Micros;
  /** The items that searches see. The approximate index belongs to this store. */
  store: ItemStore;
  /** The last entry that `store` reflects. */
  searchableIndex: LogIndex;
  /** Time of the next refresh; {@link NEVER} while every applied write is searchable. */
  dueAt: Micros;
}

interface AppliedLog {
  readonly log: Log;
  readonly lastApplied: LogIndex;
  readonly store: ItemStore;
}

/** Multiples of the golden ratio spread any number of replicas evenly over the interval. */
const PHASE_STEP = 0.382;

/**
 * The state of a process that starts at `at` with everything searchable. The phase depends on `position` rather than on
 * a random number, so that a refresh interval does not change the replica's election timeouts.
 */
export function createRefresh(replica: AppliedLog, interval: Micros, position: number, at: Micros): RefreshState {
  const origin = micros(at - ((position * PHASE_STEP) % 1) * interval);
  return { interval, origin, store: copyItemStore(replica.store), searchableIndex: replica.lastApplied, dueAt: NEVER };
}

/** The oldest applied entry that searches do not reflect yet. */
export function findUnsearchableEntry({ log, lastApplied }: AppliedLog, refresh: RefreshState): Entry | undefined {
  return refresh.searchableIndex < lastApplied ? entryAt(log, refresh.searchableIndex + 1) : undefined;
}

/** Makes the applied entries up to `index` searchable. */
export function refreshUpTo({ log }: AppliedLog, refresh: RefreshState, index: LogIndex): void {
  while (refresh.searchableIndex < index) {
    const entry = assertDefined(entryAt(log, refresh.searchableIndex + 1), "an applied entry to make searchable");
    applyEntry(refresh.store, entry);
    refresh.searchableIndex = entry.index;
  }
}

/** Removes rolled-back entries from searches at once. */
export function undoSearchable({ lastApplied }: AppliedLog, refresh: RefreshState): void {
  while (refresh.searchableIndex > lastApplied) {
    undoEntry(refresh.store);
    refresh.searchableIndex = logIndex(refresh.searchableIndex - 1);
  }
}

/** Called after every step. Only a write sets the timer, so no search waits for an entry that changes no item. */
export function scheduleRefresh(replica: AppliedLog, refresh: RefreshState, at: Micros): void {
  let entry = findUnsearchableEntry(replica, refresh);
  while (entry !== undefined && !isWrite(entry.operation)) {
    refreshUpTo(replica, refresh, entry.index);
    entry = findUnsearchableEntry(replica, refresh);
  }
  const { interval, origin } = refresh;
  if (entry === undefined) refresh.dueAt = NEVER;
  else if (refresh.dueAt === NEVER) refresh.dueAt = micros(at + interval - ((at - origin) % interval));
}
