/** Changes of the replicas' disks. The event loop keeps the disks, so they survive a crash of their replica. */
import { assertDefined, assertNever } from "../../base/assert.ts";
import { type LogIndex, logIndex, term } from "../../base/ids.ts";
import { addTime, type Micros } from "../../base/units.ts";
import type { Rules } from "../protocol/config/config.ts";
import type { Embedding } from "../protocol/item.ts";
import {
  BLANK_SNAPSHOT_INDEX,
  type Disk,
  type DiskChange,
  type Entry,
  type Snapshot,
} from "../protocol/replication/log.ts";
import type { FaultConditions } from "../protocol/replication/step.ts";
import { lastLogIndex, termAt } from "../replica/log.ts";
import { createEmbedding, unitVector } from "../vector/embedding.ts";
import {
  changeLeaderlessDisk,
  copyOfLeaderlessDisk,
  createLeaderlessDisk,
  damageLeaderlessDisk,
  isLeaderlessDiskChange,
  loseUnsyncedVersions,
  readDamagedRecord,
} from "./leaderlessDisk.ts";

/** Applies a change to a disk, and returns the log entries that it removed. A crash can undo an unsynced change. */
export function applyDiskChange(disk: Disk, change: DiskChange): readonly Entry[] {
  if (isLeaderlessDiskChange(change) || change.sync === undefined) return write(disk, change);
  const { beginsAt, endsAt } = change.sync;
  const { unsynced = [], entries, ...before } = disk;
  const { length } = entries;
  const removed = write(disk, change);
  while (unsynced[0] !== undefined && unsynced[0].syncEndsAt <= beginsAt) unsynced.shift();
  // A snapshot does not change the old array of entries, but starts a new one.
  const isLogReplaced = disk.entries !== entries;
  const log = isLogReplaced ? { keptCount: 0, removed: entries } : { keptCount: length - removed.length, removed };
  unsynced.push({ syncEndsAt: endsAt, before, ...log });
  disk.unsynced = unsynced;
  return removed;
}

/**
 * Undoes the changes of a disk that are not synced when its replica crashes, and returns true if there were any. Term
 * and vote stay: a candidate counts its own vote before the sync ends, and must not vote again in that term.
 */
export function loseUnsynced(disk: Disk, now: Micros): boolean {
  if (disk.leaderlessDisk !== undefined) return loseUnsyncedVersions(disk, now);
  const lostChanges = (disk.unsynced ?? []).filter(({ syncEndsAt }) => syncEndsAt > now);
  disk.unsynced = undefined;
  if (lostChanges.length === 0) return false;
  const { damaged, currentTerm, votedFor } = disk;
  disk.entries = disk.entries.slice();
  for (const { before, keptCount, removed } of lostChanges.reverse()) {
    Object.assign(disk, before);
    disk.entries.splice(keptCount, disk.entries.length, ...removed);
  }
  Object.assign(disk, { currentTerm, votedFor });
  // A record that was damaged after these changes stays damaged.
  if (damaged !== undefined && termAt(disk, damaged.index) === damaged.term) disk.damaged = damaged;
  return true;
}

function write(disk: Disk, change: DiskChange): readonly Entry[] {
  switch (change.kind) {
    case "vote":
      disk.currentTerm = change.currentTerm;
      disk.votedFor = change.votedFor;
      return [];
    case "append":
      for (const entry of change.entries) disk.entries.push(entry);
      return [];
    case "truncate":
      if (disk.damaged !== undefined && disk.damaged.index >= change.from) disk.damaged = undefined;
      return disk.entries.splice(Math.max(0, change.from - disk.snapshot.lastIncludedIndex - 1));
    case "quarantineEnded":
      disk.quarantinedUntil = undefined;
      return [];
    case "caughtUp":
      disk.needsCatchUp = false;
      return [];
    case "settled":
      disk.committedConfiguration = change.settled;
      return [];
    case "snapshot":
      return replaceSnapshot(disk, change);
    case "versions":
    case "letters":
      changeLeaderlessDisk(disk, change);
      return [];
    default:
      return assertNever(change);
  }
}

function replaceSnapshot(disk: Disk, change: Extract<DiskChange, { kind: "snapshot" }>): readonly Entry[] {
  const { snapshot, keepTail } = change;
  const previousEntries = disk.entries;
  if (disk.snapshot.lastIncludedIndex === BLANK_SNAPSHOT_INDEX) disk.needsCatchUp = true;
  const compactedCount = Math.max(0, snapshot.lastIncludedIndex - disk.snapshot.lastIncludedIndex);
  disk.entries = keepTail ? previousEntries.slice(compactedCount) : [];
  disk.snapshot = snapshot;
  const { damaged } = disk;
  if (damaged !== undefined && (!keepTail || damaged.index <= snapshot.lastIncludedIndex)) disk.damaged = undefined;
  return keepTail ? [] : previousEntries;
}

/** A disk that reports "synced" at once but writes `syncTime` later. A crash loses all changes that are not written. */
export interface LyingDisk {
  readonly syncTime: Micros;
  /** The data that is really on the disk. */
  readonly durableDisk: Disk;
  /** Changes that the disk has confirmed but not written yet, the oldest first. */
  readonly pendingWrites: { readonly at: Micros; readonly change: DiskChange }[];
}

function copyOf(disk: Disk): Disk {
  const { leaderlessDisk } = disk;
  const log = { ...disk, entries: disk.entries.slice(), unsynced: undefined };
  return leaderlessDisk === undefined ? log : { ...log, leaderlessDisk: copyOfLeaderlessDisk(leaderlessDisk) };
}

/** Makes a disk lie from now on: it reports changes as synced, and writes them after the time `syncTime`. */
export function beginLying(disk: Disk, syncTime: Micros): LyingDisk {
  return { syncTime, durableDisk: copyOf(disk), pendingWrites: [] };
}

function writeOwed(lyingDisk: LyingDisk, now: Micros): void {
  while (
    lyingDisk.pendingWrites.length > 0 &&
    addTime(assertDefined(lyingDisk.pendingWrites[0], "an owed change").at, lyingDisk.syncTime) <= now
  ) {
    write(lyingDisk.durableDisk, assertDefined(lyingDisk.pendingWrites.shift(), "an owed change").change);
  }
}

/** Records a change that a lying disk has confirmed but not written. */
export function recordUnwrittenChange(lyingDisk: LyingDisk, at: Micros, change: DiskChange): void {
  writeOwed(lyingDisk, at);
  lyingDisk.pendingWrites.push({ at, change });
}

/** Reduces a lying disk to the data that it has really written, in a crash at `now`. Returns true if data was lost. */
export function loseUnwrittenChanges(disk: Disk, lyingDisk: LyingDisk, now: Micros): boolean {
  writeOwed(lyingDisk, now);
  disk.unsynced = undefined;
  if (lyingDisk.pendingWrites.length === 0) return false;
  lyingDisk.pendingWrites.length = 0;
  Object.assign(disk, copyOf(lyingDisk.durableDisk));
  return true;
}

/** Writes everything that a disk has confirmed, as happens before a replica is stopped on purpose. */
export function flushDisk(member: { readonly disk: Disk; lyingDisk: LyingDisk | undefined }): void {
  const { disk } = member;
  disk.unsynced = undefined;
  if (disk.leaderlessDisk !== undefined) disk.leaderlessDisk.unsynced = [];
  member.lyingDisk = undefined;
}

/** The snapshot on an empty disk, without even the initial dataset. */
export const BLANK_SNAPSHOT: Snapshot = {
  lastIncludedIndex: logIndex(BLANK_SNAPSHOT_INDEX),
  lastIncludedTerm: term(0),
  items: [],
  requests: [],
};

/** False for a follower that rejects writes, or whose empty disk needs a snapshot first. */
export function canStoreWrites({
  disk,
  conditions,
}: {
  readonly disk: Disk;
  readonly conditions: FaultConditions;
}): boolean {
  return (
    !conditions.refusesWrites &&
    (disk.leaderlessDisk !== undefined || disk.snapshot.lastIncludedIndex !== BLANK_SNAPSHOT_INDEX)
  );
}

/** Removes the whole log from a disk, including the initial dataset. */
function emptyLog(disk: Disk): void {
  disk.snapshot = BLANK_SNAPSHOT;
  disk.commitIndex = undefined;
  disk.entries = [];
  disk.damaged = undefined;
  if (disk.leaderlessDisk !== undefined) disk.leaderlessDisk = createLeaderlessDisk(disk.leaderlessDisk.rule);
}

/** Empties a disk. Term and vote are lost too, so a wiped replica may vote twice in a term. */
export function wipeDisk(disk: Disk): void {
  emptyLog(disk);
  disk.currentTerm = term(0);
  disk.votedFor = undefined;
  disk.quarantinedUntil = undefined;
  disk.committedConfiguration = undefined;
}

/** Removes the data that a crashing replica has not written to its disk, because a safety rule is off. */
export function forgetUnpersisted(disk: Disk, rules: Rules): void {
  if (!rules.persistTermAndVote) {
    disk.currentTerm = term(0);
    disk.votedFor = undefined;
  }
  if (rules.persistLog) return;
  disk.entries = [];
  if (disk.leaderlessDisk !== undefined) disk.leaderlessDisk = createLeaderlessDisk(disk.leaderlessDisk.rule);
}

/**
 * Lowers the saved commit index to the last committed entry that survived a crash. `previousDisk` is the disk before
 * it.
 */
export function trimCommitIndex(disk: Disk, previousDisk: Disk): void {
  if (previousDisk.commitIndex === undefined) return;
  let index = Math.min(previousDisk.commitIndex, lastLogIndex(disk));
  while (index > disk.snapshot.lastIncludedIndex && termAt(disk, index) !== termAt(previousDisk, index)) index -= 1;
  disk.commitIndex = logIndex(index);
}

/** Damages the newest record with an embedding, and returns its log index; undefined if the log has no such record. */
export function damageRecord(disk: Disk): LogIndex | undefined {
  if (disk.leaderlessDisk !== undefined) damageLeaderlessDisk(disk.leaderlessDisk);
  for (let index = disk.entries.length - 1; index >= 0; index -= 1) {
    const entry = disk.entries[index];
    if (entry?.operation.kind !== "put") continue;
    disk.damaged = { ...entry, operation: { ...entry.operation, embedding: damagedCopy(entry.operation.embedding) } };
    return entry.index;
  }
  return undefined;
}

/** A damaged copy of an embedding: every other number has the wrong sign, as from a bit that is stuck. */
function damagedCopy(embedding: Embedding): Embedding {
  return createEmbedding(unitVector(embedding.values.map((value, index) => (index % 2 === 0 ? -value : value))));
}

/**
 * Discards the log if a record is damaged. Called when a replica with checksums starts. The replica then has to get a
 * new log before it serves or votes. Returns the index of the damaged record, or undefined.
 */
export function verifyChecksums(disk: Disk): LogIndex | undefined {
  const { damaged } = disk;
  if (damaged === undefined) return undefined;
  // An unfinished quarantine keeps its index, because the replica had already confirmed the entries up to that index.
  disk.quarantinedUntil = logIndex(Math.max(lastLogIndex(disk), disk.quarantinedUntil ?? 0));
  emptyLog(disk);
  return damaged.index;
}

/**
 * Lets a replica without checksums, which is starting, read a record that was damaged on its disk earlier: the damaged
 * form replaces the intact one. Returns true if there was such a record.
 */
export function readDamage(disk: Disk): boolean {
  if (disk.leaderlessDisk !== undefined) return readDamagedRecord(disk.leaderlessDisk, damagedCopy);
  const { damaged, entries } = disk;
  const damagedIndex = damaged === undefined ? -1 : damaged.index - disk.snapshot.lastIncludedIndex - 1;
  if (damaged === undefined || entries[damagedIndex] === undefined) return false;
  entries[damagedIndex] = damaged;
  return true;
}
