/**
 * The truth of a cluster without a leader, which only an observer with the true time knows. One write follows another
 * if it began after the other had ended. An acknowledged write of an item is true while no other write has followed it;
 * of overlapping writes, several can be true. A true write is lost when no disk and no hint (a write that one replica
 * keeps for another) has it, nor any write that had not ended when it began.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { later, type Micros, micros, NEVER } from "../../base/units.ts";
import type { Seen } from "../cluster/observer.ts";
import { shownItems } from "../leaderless/holding.ts";
import { leaderlessOf } from "../protocol/inForce.ts";
import { compareVersions, type Item, type Version, type WriteOperation } from "../protocol/item.ts";
import type { StoredVersion } from "../protocol/leaderless.ts";
import type { PeerDiskChange, RequestId, Snapshot } from "../protocol/log.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";

/** A write, as its client and the disks report it. */
interface FollowedWrite {
  readonly version: Version;
  readonly item: Item | undefined;
  readonly beganAt: Micros;
  /** NEVER while the client has not heard that the write is acknowledged. */
  endedAt: Micros;
  acknowledged: AcknowledgedWrite | undefined;
  /** True for a delete once a disk has forgotten the item's deletes. */
  isForgotten: boolean;
}

/** A write that another one has followed. */
type EndedWrite = Pick<FollowedWrite, "version" | "endedAt">;

/** Largest number of writes that are remembered for each item, followed or not. Older ones count as ended long ago. */
const MOST_REMEMBERED = 64;
/** Largest number of writes whose start is remembered. Older ones without an end are assumed to have left no trace. */
const MOST_BEGUN = 4_096;
/** The assumed end of a write that is not remembered: an instant before the run. */
const LONG_AGO = micros(-1);

/** All writes that matter for the truth, as plain data. */
export interface PeerTruth {
  /** Instant at which each write was last sent, for as long as that may matter. */
  readonly began: Map<RequestId, Micros>;
  /** Writes that no acknowledged write has followed, by item id, in order of version. */
  readonly writes: Map<string, FollowedWrite[]>;
  readonly ended: Map<string, readonly EndedWrite[]>;
  /** Item id of each hint, by the id of the replica that keeps the hint and the hint's number there. */
  readonly kept: Map<string, string>;
}

export function newPeerTruth(): PeerTruth {
  return { began: new Map(), writes: new Map(), ended: new Map(), kept: new Map() };
}

/** Notes that a client sends a write, for the first time or again. */
export function noteBegun({ began }: PeerTruth, requestId: RequestId, at: Micros): void {
  began.set(requestId, at);
  const oldest = began.keys().next().value;
  if (began.size > MOST_BEGUN && oldest !== undefined) began.delete(oldest);
}

/** Notes a write that is on a disk, for the first time or again. */
export function noteSeen(
  { began, writes }: PeerTruth,
  { id, version, item, requestId }: Omit<StoredVersion, "seen">,
): void {
  const beganAt = began.get(requestId);
  // A write without a known start has been followed by another one, and does not matter any more.
  if (beganAt === undefined) return;
  const known = writes.get(id) ?? [];
  if (known.some((write) => compareVersions(write.version, version) === 0)) return;
  known.push({ version, item, beganAt, endedAt: NEVER, acknowledged: undefined, isForgotten: false });
  known.sort((a, b) => compareVersions(a.version, b.version));
  if (known.length > MOST_REMEMBERED) known.shift();
  writes.set(id, known);
}

/** Notes that a disk holds nothing of the item `id` any more: it has forgotten a delete. */
export function noteForgotten({ writes }: PeerTruth, id: string): void {
  for (const write of writes.get(id) ?? []) write.isForgotten ||= write.item === undefined;
}

/** Updates the hints that `keeper` keeps for others. Returns the ids of the items whose hints it has removed. */
export function noteKept(
  { kept }: PeerTruth,
  keeper: ReplicaId,
  { added, gone }: Pick<Extract<PeerDiskChange, { kind: "letters" }>, "added" | "gone">,
): readonly string[] {
  for (const { number, stored } of added) kept.set(`${keeper} ${number}`, stored.id);
  const ids = new Set<string>();
  for (const number of gone) {
    const key = `${keeper} ${number}`;
    const id = kept.get(key);
    if (id !== undefined) ids.add(id);
    kept.delete(key);
  }
  return [...ids];
}

/** Instant at which a write of the item `id` was acknowledged; NEVER if it was not, and -1 if it is long forgotten. */
export function endOfWrite({ writes, ended }: PeerTruth, id: string, version: Version): Micros {
  const isIt = (write: EndedWrite) => compareVersions(write.version, version) === 0;
  return (writes.get(id)?.find(isIt) ?? ended.get(id)?.find(isIt))?.endedAt ?? LONG_AGO;
}

/** True if an item has a write newer than `version`, acknowledged or not, that no other write has followed. */
export function hasNewer({ writes }: PeerTruth, id: string, version: Version): boolean {
  return (writes.get(id) ?? []).some((write) => compareVersions(write.version, version) > 0);
}

/** True if the write `version` of an item began after the write `before` had ended. */
export function followsEndOf(truth: PeerTruth, id: string, version: Version, before: Version): boolean {
  const write = truth.writes.get(id)?.find((known) => compareVersions(known.version, version) === 0);
  return write !== undefined && write.beganAt > endOfWrite(truth, id, before);
}

/** Start of a delete of the item `id` that no acknowledged write has followed; undefined if there is none. */
export function openDeleteSince({ writes }: PeerTruth, id: string): Micros | undefined {
  return writes.get(id)?.find(({ item }) => item === undefined)?.beganAt;
}

/** The newest state of an item after a write of it was acknowledged. */
interface TrueWrite {
  readonly write: AcknowledgedWrite;
  readonly item: Item | undefined;
  /** Start of the last acknowledged write of the item. Everything that had ended before is outdated. */
  readonly beganAt: Micros;
}

/** The item that a write leaves; undefined for a delete. */
export function writtenItem(operation: WriteOperation, version: Version): Item | undefined {
  if (operation.kind === "delete") return undefined;
  const { id, embedding, payload } = operation;
  return { id, embedding, payload, version };
}

/** Records an acknowledged write, drops writes that had ended before it began, and returns the item's newest state. */
export function noteEnded(truth: PeerTruth, write: AcknowledgedWrite): TrueWrite {
  const { version, acknowledgedAt, operation } = write;
  const { id } = operation;
  const known = truth.writes.get(id) ?? [];
  const isOwn = (followed: FollowedWrite) => compareVersions(followed.version, version) === 0;
  // Perhaps no disk has kept the write, because an older one with a later stamp was there already.
  if (!known.some(isOwn))
    noteSeen(truth, { id, version, item: writtenItem(operation, version), requestId: write.requestId });
  const own = truth.writes.get(id)?.find(isOwn);
  if (own === undefined) return { write, item: writtenItem(operation, version), beganAt: acknowledgedAt };
  own.endedAt = acknowledgedAt;
  own.acknowledged = write;
  const writes = truth.writes.get(id) ?? [];
  const left = writes.filter(({ endedAt }) => endedAt >= own.beganAt);
  const followed = writes.filter(({ endedAt }) => endedAt < own.beganAt);
  for (const { acknowledged } of followed) if (acknowledged !== undefined) truth.began.delete(acknowledged.requestId);
  const ended = followed.map(({ version: before, endedAt }) => ({ version: before, endedAt }));
  if (ended.length > 0) truth.ended.set(id, [...(truth.ended.get(id) ?? []), ...ended].slice(-MOST_REMEMBERED));
  truth.writes.set(id, left);
  return truestOf(left, own);
}

/** The newest state after overlapping writes: the highest version stands for all, the last to begin outdates others. */
function truestOf(writes: readonly FollowedWrite[], own: FollowedWrite): TrueWrite {
  let [best, { beganAt }] = [own, own];
  for (const write of writes) {
    if (write.acknowledged === undefined) continue;
    best = write;
    beganAt = later(beganAt, write.beganAt);
  }
  if (best.acknowledged === undefined) throw new Error("a true write is acknowledged");
  return { write: best.acknowledged, item: best.item, beganAt };
}

/** Versions of an item on any disk, hints included. */
function heldSomewhere({ members }: Pick<Seen, "members">, id: string): readonly Version[] {
  return members.flatMap(({ disk: { peerDisk } }) => {
    if (peerDisk === undefined) return [];
    const kept = peerDisk.hints.filter(({ stored }) => stored.id === id).map(({ stored }) => stored.version);
    return [...(peerDisk.versions.get(id) ?? []).map(({ version }) => version), ...kept];
  });
}

/** The write that replaced the lost `version` of an item: the newest on any disk, if its stamp is later. */
export function winnerOver(seen: Pick<Seen, "members">, id: string, version: Version): Version | undefined {
  let winner: Version | undefined;
  for (const held of heldSomewhere(seen, id)) if (compareVersions(held, winner ?? version) > 0) winner = held;
  return winner;
}

const beginnings = new WeakMap<Snapshot, ReadonlySet<string>>();

/** True if `id` is an item of the initial data. */
export function isInitialItem(snapshot: Snapshot, id: string): boolean {
  let ids = beginnings.get(snapshot);
  if (ids === undefined) {
    ids = new Set(snapshot.items.map((item) => item.id));
    beginnings.set(snapshot, ids);
  }
  return ids.has(id);
}

/** True for a delete that every disk has forgotten. That is no loss, unless some disk still has the item. */
function isForgottenDelete({ members }: Pick<Seen, "members">, id: string, { item }: FollowedWrite): boolean {
  if (item !== undefined) return false;
  return members.every(({ alive, disk: { peerDisk, snapshot } }) => {
    // Items of a stopped replica do not count until that replica shows them again.
    if (!alive) return true;
    const held = peerDisk?.versions.get(id);
    return held === undefined ? !isInitialItem(snapshot, id) : held.length === 0;
  });
}

/** An item's acknowledged writes, not marked as lost, that none of `members` has, nor a write equivalent to them. */
export function writesAbsentFrom(truth: PeerTruth, members: Seen["members"], id: string): readonly AcknowledgedWrite[] {
  const known = truth.writes.get(id) ?? [];
  const open = known.filter(({ acknowledged }) => acknowledged?.lost === false);
  if (open.length === 0) return [];
  const held = heldSomewhere({ members }, id);
  // Writes that overlapped a forgotten delete have gone with it.
  if (known.some((write) => isForgottenDelete({ members }, id, write))) return [];
  // Any write on a disk stands for those that began before it had ended, also if another one has followed it.
  const standsUntil = Math.max(...held.map((version) => endOfWrite(truth, id, version)));
  const isDeletedBy = (version: Version) => (other: FollowedWrite) =>
    other.isForgotten && compareVersions(other.version, version) > 0;
  // A write that overlapped a newer delete has gone with it, also where only some disks have forgotten that delete. A
  // delete that does not hold is found elsewhere.
  return open.flatMap(({ acknowledged, version, beganAt }) =>
    standsUntil >= beganAt || known.some(isDeletedBy(version)) ? [] : (acknowledged ?? []),
  );
}

/** Marks and returns the acknowledged writes of an item that are lost, now that a disk has changed. */
export function markLostWrites(
  truth: PeerTruth,
  { members }: Pick<Seen, "members">,
  id: string,
): readonly AcknowledgedWrite[] {
  const lost = writesAbsentFrom(truth, members, id);
  for (const write of lost) write.lost = true;
  return lost;
}

/** True if a disk that has an acknowledged delete still shows an older version, which the delete had not read. */
export function isShownAgain(
  { members, config }: Pick<Seen, "members" | "config">,
  { operation: { id }, version }: AcknowledgedWrite,
  isOlder: (shown: Version) => boolean,
): boolean {
  const { conflictRule } = leaderlessOf(config.cluster);
  // Under this rule a disk keeps only the last of several writes, so a delete that another write replaces is lost.
  if (conflictRule === "lastWrite") return false;
  return members.some(({ disk: { peerDisk } }) => {
    const held = peerDisk?.versions.get(id) ?? [];
    if (!held.some((there) => compareVersions(there.version, version) === 0)) return false;
    return shownItems(held, conflictRule).some((item) => isOlder(item.version));
  });
}

/** Ids of all items that were written. */
export function itemsWritten({ writes }: PeerTruth): readonly string[] {
  return [...writes.keys()];
}
