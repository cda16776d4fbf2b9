/**
 * Tracks divergence in a leaderless cluster: the newest version of each written item, and the replicas that are missing
 * it.
 */
import { type ReplicaId, slotOf } from "../../../base/ids.ts";
import { between, later, type Micros, ZERO } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Member } from "../../cluster/world.ts";
import { leafOf, RANGES } from "../../leaderless/merkleTree.ts";
import type { ItemStatus, LeaderlessFrame, WrittenItem } from "../../protocol/frame.ts";
import { compareVersions, type Item, isInitialVersion, type Version } from "../../protocol/item.ts";
import type { StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import type { Snapshot } from "../../protocol/replication/log.ts";
import type { GroundTruth } from "../groundTruth.ts";
import { isInitialItem } from "./leaderlessTruth.ts";

/** Number of written items that a frame shows. */
const MAX_RECENT_ITEMS = 10;

interface NewestVersion {
  readonly version: Version;
  readonly item: Item | undefined;
  /** Time at which the first disk had the version. */
  readonly since: Micros;
}

export interface DivergenceState {
  readonly newest: Map<string, NewestVersion>;
  /** For each replica, the items of which it lacks the newest version, and since when a disk has had that version. */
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
  let isChanged = false;
  if (top !== undefined && !isInitialVersion(top.version) && (known === undefined || order > 0)) {
    peers.newest.set(id, { version: top.version, item: top.item, since: at });
    if (!peers.written.includes(id)) peers.written = [...peers.written, id].slice(-MAX_RECENT_ITEMS);
    isChanged = true;
  } else if (known !== undefined && (top === undefined || order < 0)) {
    // If no disk has the newest version any more, as after a forgotten delete, the newest of the rest takes its place.
    isChanged = findNewest(peers, members, id, at);
  }
  for (const member of members) if (isChanged || member.id === replica) updateMissing(peers, members, member, id);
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
  newest.set(id, { version: best.version, item: best.item, since: at });
  return true;
}

/** Updates if a replica lacks an item's newest version. An item that it still lacks keeps its place in the map. */
function updateMissing(
  { missing, newest, beginning }: DivergenceState,
  members: readonly Member[],
  member: Member,
  id: string,
): void {
  const lacking = missing[slotOf(member.id)];
  const known = newest.get(id);
  const since = known?.since ?? ZERO;
  const othersHave = () => members.some((other) => newestOnDisk(other, id, beginning) !== undefined);
  const isLacking = !isUpToDate(newestOnDisk(member, id, beginning), known, othersHave);
  if (isLacking && lacking?.get(id) === since) return;
  lacking?.delete(id);
  if (isLacking) lacking?.set(id, since);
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
  for (const lacking of peers.missing) sortBySince(lacking);
  if (members.find(({ id }) => id === replica)?.disk.snapshot === beginning) return;
  for (const { id } of beginning.items) {
    if (newest.has(id)) continue;
    for (const member of members) {
      // An item that no replica has any more is missing on none.
      if (member.id === replica || peers.missing[slotOf(member.id)]?.has(id)) updateMissing(peers, members, member, id);
    }
  }
}

function sortBySince(lacking: Map<string, Micros>): void {
  const inOrder = [...lacking].sort(([, a], [, b]) => a - b);
  lacking.clear();
  for (const [id, since] of inOrder) lacking.set(id, since);
}

/** Longest time for which a replica has lacked an item's newest version, and the number of such items. */
export function behindBy(
  { missing }: DivergenceState,
  { id, addedAt }: Member,
  now: Micros,
): { readonly lag: Micros; readonly entries: number } {
  const lacking = missing[slotOf(id)];
  const oldest = lacking?.values().next().value;
  return { lag: oldest === undefined ? ZERO : between(later(oldest, addedAt), now), entries: lacking?.size ?? 0 };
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
