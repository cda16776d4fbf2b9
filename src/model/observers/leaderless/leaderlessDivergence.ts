/**
 * Tracks divergence in a leaderless cluster: the newest version of each written item, and the replicas that are missing
 * it.
 */
import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import { between, earlier, later, type Micros, ZERO } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Member } from "../../cluster/world.ts";
import { leafOf, RANGES } from "../../leaderless/merkleTree.ts";
import type { WrittenItem } from "../../protocol/frame.ts";
import { compareVersions, type Item, isInitialVersion, type Version } from "../../protocol/item.ts";
import type { StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import type { Snapshot } from "../../protocol/replication/log.ts";
import type { ItemStatus, LeaderlessFrame } from "../../protocol/replication/replicaFrame.ts";
import type { GroundTruth } from "../groundTruth.ts";
import { isInitialItem } from "./leaderlessTruth.ts";

/** Number of written items that a frame shows. */
const MAX_RECENT_ITEMS = 10;
/** Number of an item's writes whose times are kept. A replica that is further behind counts from the oldest of them. */
const MAX_TIMED_WRITES = 64;

interface TimedWrite {
  readonly version: Version;
  /** Time at which the first disk had the version. */
  readonly since: Micros;
}

interface NewestVersion extends TimedWrite {
  readonly item: Item | undefined;
  /** The earlier writes that some replica may not have reached, oldest first. */
  readonly replaced: readonly TimedWrite[];
}

export interface DivergenceState {
  readonly newest: Map<string, NewestVersion>;
  /** For each replica, the items of which it lacks the newest version, each with the time of the oldest missed write. */
  readonly missing: Map<string, Micros>[];
  /** The number of removed replicas, which count as neither up to date nor behind. */
  gone: number;
  /** Ids of the items written last, in the order in which they were first written. */
  written: readonly string[];
  /** The initial data, which a wiped disk lacks too. */
  readonly beginning: Snapshot;
}

/** The state before the first write, in which no replica lacks anything. */
export function createDivergenceState(replicaCount: number, beginning: Snapshot): DivergenceState {
  const missing = Array.from({ length: replicaCount }, () => new Map<string, Micros>());
  return { newest: new Map(), missing, gone: 0, written: [], beginning };
}

/** The newest version of an item on a disk: "start" for the initial version, undefined if the disk has none. */
function newestOnDisk(
  { disk: { peerDisk, snapshot } }: Member,
  id: string,
  beginning: Snapshot,
): StoredVersion | "start" | undefined {
  const held = peerDisk?.versions.get(id);
  if (held !== undefined) return held[held.length - 1];
  return snapshot === beginning && isInitialItem(beginning, id) ? "start" : undefined;
}

/**
 * True if a disk whose newest version is `top` is up to date. Without a `newest` version (the item was never written,
 * or all is forgotten), the disk has to have the item if others have it.
 */
function isUpToDate(
  top: StoredVersion | "start" | undefined,
  newest: NewestVersion | undefined,
  othersHave: () => boolean,
): boolean {
  if (newest === undefined) return top !== undefined || !othersHave();
  // A disk that has forgotten a delete lacks nothing.
  if (top === undefined) return newest.item === undefined;
  if (top === "start") return isInitialVersion(newest.version);
  return compareVersions(top.version, newest.version) >= 0;
}

/** Notes that the disk of `replica` now holds the versions `held` of item `id`. */
export function recordHeldVersions(
  peers: DivergenceState,
  { members }: Pick<ClusterView, "members">,
  replica: ReplicaId,
  id: string,
  held: readonly StoredVersion[],
  at: Micros,
): void {
  const top = held[held.length - 1];
  const known = peers.newest.get(id);
  const order = top === undefined || known === undefined ? 0 : compareVersions(top.version, known.version);
  const isNewer = top !== undefined && !isInitialVersion(top.version) && (known === undefined || order > 0);
  let isWithdrawn = false;
  if (isNewer) {
    const isMissed = known !== undefined && peers.missing.some((lacking) => lacking.has(id));
    const replaced = isMissed
      ? [...known.replaced, { version: known.version, since: known.since }].slice(-MAX_TIMED_WRITES)
      : [];
    peers.newest.set(id, { version: top.version, item: top.item, since: at, replaced });
    if (!peers.written.includes(id)) peers.written = [...peers.written, id].slice(-MAX_RECENT_ITEMS);
  } else if (known !== undefined && (top === undefined || order < 0)) {
    // If no disk has the newest version any more, as after a forgotten delete, the newest of the rest takes its place.
    isWithdrawn = findNewest(peers, members, id, at);
  }
  for (const member of members) {
    if (isWithdrawn || member.id === replica) peers.missing[slotOf(member.id)]?.delete(id);
    else if (!isNewer) continue;
    updateMissing(peers, members, member, id);
  }
}

/** Finds the newest version of an item on all disks. Returns true if that version has changed. */
function findNewest(
  { newest, beginning }: DivergenceState,
  members: ClusterView["members"],
  id: string,
  at: Micros,
): boolean {
  let best: StoredVersion | undefined;
  for (const member of members) {
    const top = newestOnDisk(member, id, beginning);
    if (top === undefined || top === "start") continue;
    if (best === undefined || compareVersions(top.version, best.version) > 0) best = top;
  }
  const known = newest.get(id);
  if (best === undefined) return newest.delete(id);
  if (known !== undefined && compareVersions(best.version, known.version) === 0) return false;
  const { version, item } = best;
  const replaced = known?.replaced.filter((write) => compareVersions(write.version, version) <= 0) ?? [];
  newest.set(id, { version, item, since: at, replaced });
  return true;
}

function findOldestMissedWrite(top: StoredVersion | "start" | undefined, newest: NewestVersion): TimedWrite {
  const isMissed = ({ version }: TimedWrite): boolean =>
    top === undefined || top === "start" || compareVersions(version, top.version) > 0;
  return newest.replaced.find(isMissed) ?? newest;
}

/** Updates if a replica lacks an item's newest version. An item that is already listed keeps its time. */
function updateMissing(
  { missing, newest, beginning }: DivergenceState,
  members: readonly Member[],
  member: Member,
  id: string,
): void {
  const lacking = missing[slotOf(member.id)];
  const known = newest.get(id);
  const top = newestOnDisk(member, id, beginning);
  const othersHave = () => members.some((other) => newestOnDisk(other, id, beginning) !== undefined);
  if (isUpToDate(top, known, othersHave)) lacking?.delete(id);
  else if (!lacking?.has(id)) lacking?.set(id, known === undefined ? ZERO : findOldestMissedWrite(top, known).since);
}

/** Updates all items after a disk was replaced, perhaps the only one with an item's newest version. */
export function recordReplacedDisk(
  peers: DivergenceState,
  { members, now }: Pick<ClusterView, "members" | "now">,
  replica: ReplicaId,
): void {
  const { newest, beginning } = peers;
  for (const id of [...newest.keys()]) {
    findNewest(peers, members, id, now);
    for (const member of members) updateMissing(peers, members, member, id);
  }
  peers.written = peers.written.filter((id) => newest.has(id));
  if (members.find(({ id }) => id === replica)?.disk.snapshot === beginning) return;
  for (const { id } of beginning.items) {
    if (newest.has(id)) continue;
    for (const member of members) {
      // An item that no replica has any more is missing on none.
      if (member.id === replica || peers.missing[slotOf(member.id)]?.has(id)) updateMissing(peers, members, member, id);
    }
  }
}

/** The age of the oldest write that a replica has missed, and the number of items whose newest version it lacks. */
export function behindBy(
  { missing }: DivergenceState,
  { id, addedAt }: Member,
  now: Micros,
): { readonly lag: Micros; readonly entries: number } {
  const lacking = missing[slotOf(id)];
  let oldest = now;
  for (const since of lacking?.values() ?? []) oldest = earlier(oldest, since);
  return { lag: oldest === now ? ZERO : between(later(oldest, addedAt), now), entries: lacking?.size ?? 0 };
}

function countUpToDateReplicas({ missing, gone }: DivergenceState, id: string): number {
  return missing.filter((lacking) => !lacking.has(id)).length - gone;
}

function itemStatusOf(peers: DivergenceState, { id: replica, disk }: Member, id: string): ItemStatus {
  const held = disk.peerDisk?.versions.get(id) ?? [];
  if (held.length > 1) return "conflict";
  if (peers.missing[slotOf(replica)]?.has(id) !== true) {
    return countUpToDateReplicas(peers, id) === peers.missing.length - peers.gone ? "everywhere" : "newest";
  }
  const isThere = held.length > 0 || (disk.snapshot === peers.beginning && isInitialItem(peers.beginning, id));
  return isThere ? "outdated" : "missing";
}

/** The part of a replica's frame that exists only in leaderless clusters. */
export function leaderlessFrame(peers: DivergenceState, member: Member): LeaderlessFrame {
  const lacking = peers.missing[slotOf(member.id)] ?? new Map<string, Micros>();
  const ranges = new Array<boolean>(RANGES).fill(true);
  for (const id of lacking.keys()) ranges[Math.floor(leafOf(id) / RANGES)] = false;
  const hints = new Map<ReplicaId, number>();
  for (const { to } of member.disk.peerDisk?.hints ?? []) hints.set(to, (hints.get(to) ?? 0) + 1);
  return {
    lacks: lacking.size,
    ranges,
    hints: [...hints].map(([to, count]) => ({ to, count })).sort((a, b) => a.to - b.to),
    standings: peers.written.map((id) => itemStatusOf(peers, member, id)),
  };
}

/** The items written last, as a frame shows them. */
export function writtenItems(
  peers: DivergenceState,
  { workload: { catalogue } }: Pick<ClusterView, "workload">,
  { truth }: GroundTruth,
): readonly WrittenItem[] {
  return peers.written.flatMap((id) => {
    const newest = peers.newest.get(id);
    if (newest === undefined) return [];
    const { version, item } = newest;
    const payload = item?.payload ?? catalogue.find((known) => known.id === id)?.drafts[0]?.payload;
    const last = truth.get(id)?.write;
    // A lost write may come back with a message that was under way.
    const isOverwritten = last?.lost === true && compareVersions(last.version, version) !== 0;
    const isDeleted = item === undefined;
    return [
      { id, name: payload?.name ?? id, version, isDeleted, copies: countUpToDateReplicas(peers, id), isOverwritten },
    ];
  });
}
