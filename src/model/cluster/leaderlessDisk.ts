/** A leaderless replica's disk: item versions, and hints for other replicas. */
import { assertDefined } from "../../base/assert.ts";
import type { Micros } from "../../base/units.ts";
import { compareVersions, type Embedding } from "../protocol/item.ts";
import type { ConflictRule, StoredVersion } from "../protocol/leaderless/leaderless.ts";
import type {
  Disk,
  DiskChange,
  LeaderlessDisk,
  LeaderlessDiskChange,
  LeaderlessDiskPart,
} from "../protocol/replication/log.ts";

/** An empty disk for a leaderless cluster. The initial dataset is stored separately. */
export function createLeaderlessDisk(rule: ConflictRule): LeaderlessDisk {
  return { versions: new Map(), hints: [], unsynced: [], rule, damaged: undefined };
}

/** An independent copy of a disk. On the copy, everything counts as synced. */
export function copyOfLeaderlessDisk(disk: LeaderlessDisk | undefined): LeaderlessDisk | undefined {
  return disk && { ...disk, versions: new Map(disk.versions), unsynced: [] };
}

export function isLeaderlessDiskChange(change: DiskChange): change is DiskChange & LeaderlessDiskChange {
  return change.kind === "versions" || change.kind === "letters";
}

function applyChange(disk: LeaderlessDisk, change: LeaderlessDiskChange): void {
  if (change.kind === "letters") {
    const removedKeys = new Set(change.gone);
    disk.hints = [...disk.hints.filter(({ number }) => !removedKeys.has(number)), ...change.added];
  } else {
    disk.versions.set(change.id, change.held);
    if (disk.damaged === change.id) disk.damaged = undefined;
  }
}

function undoChange(disk: LeaderlessDisk, previous: LeaderlessDiskPart): void {
  if ("hints" in previous) disk.hints = previous.hints;
  else if (previous.held === undefined) disk.versions.delete(previous.id);
  else disk.versions.set(previous.id, previous.held);
}

/** Applies one change to the disk of a leaderless cluster. A crash can undo the change until its sync ends. */
export function changeLeaderlessDisk(
  { leaderlessDisk: peerDisk }: Disk,
  change: DiskChange & LeaderlessDiskChange,
): void {
  const leaderlessDisk = assertDefined(peerDisk, "the disk of a replica without a leader");
  if (change.sync !== undefined) {
    const { beginsAt, endsAt: syncEndsAt } = change.sync;
    leaderlessDisk.unsynced = leaderlessDisk.unsynced.filter((pending) => pending.syncEndsAt > beginsAt);
    leaderlessDisk.unsynced.push({ syncEndsAt, before: captureUndoState(leaderlessDisk, change) });
  }
  applyChange(leaderlessDisk, change);
}

/** The current content of the part of a disk that `change` will replace. */
function captureUndoState({ hints, versions }: LeaderlessDisk, change: LeaderlessDiskChange): LeaderlessDiskPart {
  return change.kind === "letters" ? { hints } : { id: change.id, held: versions.get(change.id) };
}

/** Undoes the changes of a disk that are not synced when its replica crashes. Returns true if there were any. */
export function loseUnsyncedVersions({ leaderlessDisk }: Disk, now: Micros): boolean {
  const lostChanges = leaderlessDisk?.unsynced.filter(({ syncEndsAt }) => syncEndsAt > now) ?? [];
  if (leaderlessDisk === undefined) return false;
  leaderlessDisk.unsynced = [];
  for (const { before } of lostChanges.reverse()) undoChange(leaderlessDisk, before);
  return lostChanges.length > 0;
}

/** The newest write with an embedding on a disk; undefined if there is none. */
function newestPut({ versions }: LeaderlessDisk): StoredVersion | undefined {
  let newest: StoredVersion | undefined;
  for (const itemVersions of versions.values()) {
    for (const version of itemVersions) {
      if (version.item === undefined) continue;
      if (newest === undefined || compareVersions(version.version, newest.version) > 0) newest = version;
    }
  }
  return newest;
}

/** True if the disk has a record that can be damaged. */
export function hasRecord(disk: LeaderlessDisk): boolean {
  return newestPut(disk) !== undefined;
}

/** Damages the newest record with an embedding on a disk. */
export function damageLeaderlessDisk(disk: LeaderlessDisk): void {
  disk.damaged = newestPut(disk)?.id;
}

/** Removes a damaged record when a replica with checksums starts, and returns its item's id; else undefined. */
export function dropDamagedRecord(disk: LeaderlessDisk): string | undefined {
  const { damaged } = disk;
  if (damaged !== undefined) applyChange(disk, { kind: "versions", id: damaged, held: [] });
  return damaged;
}

/** Replaces an intact record by its damaged form, when a replica without checksums starts. Returns true if it did. */
export function readDamagedRecord(disk: LeaderlessDisk, damage: (embedding: Embedding) => Embedding): boolean {
  const { damaged: id, versions } = disk;
  if (id === undefined) return false;
  const itemVersions = (versions.get(id) ?? []).map((version) => {
    return version.item === undefined
      ? version
      : { ...version, item: { ...version.item, embedding: damage(version.item.embedding) } };
  });
  applyChange(disk, { kind: "versions", id, held: itemVersions });
  return true;
}
