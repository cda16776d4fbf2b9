/**
 * Gives each log entry a number that is unique in the run, and lists the entries behind a log or a backup. Term and
 * index are not enough, because a cluster that has lost its disks uses both again.
 */
import type { Term } from "../../../base/ids.ts";
import { type RangeSet, subtractRanges, uniteRanges } from "../../../base/rangeSet.ts";
import type { Micros } from "../../../base/units.ts";
import type { Backup } from "../../cluster/world.ts";
import type { Version } from "../../protocol/item.ts";
import type { Entry } from "../../protocol/replication/log.ts";
import { type Log, lastLogVersion, versionOf } from "../../replica/log.ts";

/** An entry's id is the number of its epoch times this constant, plus its log index. */
const IDS_PER_EPOCH = 0x1_0000_0000;
/** The entries of older epochs have no id. */
const MAX_EPOCHS = 2_000;

/** One use of a term, which begins with an election or with a restore of the cluster. */
interface Epoch {
  readonly term: Term;
  readonly at: Micros;
  /** The id of the last entry in the leader's log at its election. */
  readonly previousId: number | undefined;
  /** The entries that a restored cluster starts with. */
  readonly restored: RangeSet | undefined;
}

export interface EntryIds {
  /** Oldest first. */
  readonly epochs: Epoch[];
  forgottenEpochs: number;
}

/** The id of the entry that `version` referred to at the time `at`. */
export function findEntryId({ epochs, forgottenEpochs }: EntryIds, version: Version, at: Micros): number | undefined {
  const index = epochs.findLastIndex((epoch) => epoch.term === version.term && epoch.at <= at);
  return index < 0 ? undefined : (forgottenEpochs + index) * IDS_PER_EPOCH + version.logIndex;
}

export function listForgottenIds({ forgottenEpochs }: EntryIds): RangeSet {
  return forgottenEpochs === 0 ? [] : [{ first: 0, last: forgottenEpochs * IDS_PER_EPOCH - 1 }];
}

function findLastId(ids: EntryIds, log: Log, at: Micros): number | undefined {
  return findEntryId(ids, lastLogVersion(log), log.entries.at(-1)?.appendedAt ?? at);
}

function addEpoch(ids: EntryIds, epoch: Epoch): void {
  ids.epochs.push(epoch);
  if (ids.epochs.length <= MAX_EPOCHS) return;
  ids.epochs.shift();
  ids.forgottenEpochs += 1;
}

/** `log` is the new leader's log, before the first entry of its term. */
export function beginElectedEpoch(ids: EntryIds, term: Term, at: Micros, log: Log): void {
  addEpoch(ids, { term, at, previousId: findLastId(ids, log, at), restored: undefined });
}

export function beginRestoredEpoch(ids: EntryIds, term: Term, at: Micros, restoredIds: RangeSet): void {
  addEpoch(ids, { term, at, previousId: undefined, restored: restoredIds });
}

/** The result also has ids that no entry uses, below the first index of each epoch. */
function listIdsUpTo({ epochs, forgottenEpochs }: EntryIds, lastId: number | undefined): RangeSet {
  const parts: RangeSet[] = [];
  let last = lastId;
  while (last !== undefined) {
    const ordinal = Math.floor(last / IDS_PER_EPOCH);
    const epoch = epochs[ordinal - forgottenEpochs];
    parts.push([{ first: ordinal * IDS_PER_EPOCH, last }], epoch?.restored ?? []);
    last = epoch?.previousId;
  }
  return uniteRanges(parts);
}

/** The entries of a log as it was at the time `at`, including those in its snapshot. */
export function listIdsInLog(ids: EntryIds, log: Log, at: Micros): RangeSet {
  return listIdsUpTo(ids, findLastId(ids, log, at));
}

/** The entries in a backup, and those that are replayed on top of it, up to `lastReplayed`. */
export function listRestoredIds(ids: EntryIds, { at, snapshot }: Backup, lastReplayed: Entry | undefined): RangeSet {
  const snapshotIds = listIdsInLog(ids, { snapshot, entries: [] }, at);
  if (lastReplayed === undefined) return snapshotIds;
  // The replayed log may have reused the backup's terms and indexes, so the part before the backup's end can differ.
  const { appendedAt } = lastReplayed;
  const skippedIds = listIdsInLog(ids, { snapshot, entries: [] }, appendedAt);
  const loggedIds = listIdsUpTo(ids, findEntryId(ids, versionOf(lastReplayed), appendedAt));
  return uniteRanges([snapshotIds, subtractRanges(loggedIds, skippedIds)]);
}
