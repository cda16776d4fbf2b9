/**
 * Finds concurrent versions of items on a leaderless cluster's disks. A conflict lasts until the partition heals, or
 * indefinitely if the conflict rule keeps both versions.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import { mergeVersion } from "../../leaderless/conflictResolution.ts";
import { linkKey } from "../../network/network.ts";
import type { Command } from "../../protocol/commands.ts";
import { hasEffect } from "../../protocol/faults/faultTable.ts";
import { compareVersions, type Item } from "../../protocol/item.ts";
import {
  type ConflictText,
  countDistinctVersions,
  type PartitionConflict,
} from "../../protocol/leaderless/conflict.ts";
import type { StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import { partsOfRequest } from "../../protocol/replication/log.ts";
import { modelOf } from "../../vector/embeddingModels.ts";

/** A version of an item, and the replicas whose disks hold it. */
export interface ConcurrentVersion {
  readonly stored: StoredVersion;
  readonly heldBy: ReplicaId[];
}

/** Versions of written items on any disk, hints included, by item id. */
export function versionsOnDisks({
  members,
}: Pick<ClusterView, "members">): ReadonlyMap<string, readonly ConcurrentVersion[]> {
  const all = new Map<string, ConcurrentVersion[]>();
  const note = (stored: StoredVersion, holder: ReplicaId) => {
    const versions = all.get(stored.id) ?? [];
    all.set(stored.id, versions);
    const known = versions.find((one) => compareVersions(one.stored.version, stored.version) === 0);
    if (known === undefined) versions.push({ stored, heldBy: [holder] });
    else if (!known.heldBy.includes(holder)) known.heldBy.push(holder);
  };
  for (const { id, disk } of members) {
    for (const held of disk.peerDisk?.versions.values() ?? []) for (const stored of held) note(stored, id);
    for (const { stored } of disk.peerDisk?.hints ?? []) note(stored, id);
  }
  return all;
}

/** The versions of an item that no other of its versions replaces, the earliest stamp first. */
export function unreconciled(held: readonly ConcurrentVersion[]): readonly ConcurrentVersion[] {
  const none: readonly StoredVersion[] = [];
  const stay = held.reduce((kept, { stored }) => mergeVersion(kept, stored, "siblings"), none);
  return stay.flatMap((stored) => held.find((one) => one.stored === stored) ?? []);
}

/** An item with conflicting versions, and the two texts that differ most. */
export interface ConflictedItem {
  readonly id: string;
  /** The conflicting versions, the earliest stamp first. */
  readonly versions: readonly ConcurrentVersion[];
  /** The text that is least like the newest one, and the newest; only the newest if all texts and prices agree. */
  readonly texts: readonly StoredVersion[];
  /** Cosine similarity of the two texts; 1 if there is only one. */
  readonly likeness: number;
  /** True if the user or a script wrote one of the versions. */
  readonly isOwn: boolean;
}

function cosineSimilarity(one: Item, other: Item): number {
  const { values } = other.embedding;
  return one.embedding.values.reduce((sum, value, at) => sum + value * (values[at] ?? 0), 0);
}

function textsOf(versions: readonly ConcurrentVersion[]): Pick<ConflictedItem, "texts" | "likeness"> {
  const written = versions.flatMap(({ stored }) => (stored.item === undefined ? [] : [{ stored, item: stored.item }]));
  const newest = written.at(-1);
  if (newest === undefined) return { texts: [], likeness: 1 };
  let earlier: StoredVersion | undefined;
  let likeness = 1;
  for (const { stored, item } of written) {
    const like = cosineSimilarity(item, newest.item);
    if (countDistinctVersions([{ stored }, newest]) < 2 || (earlier !== undefined && like >= likeness)) continue;
    earlier = stored;
    likeness = like;
  }
  return { texts: earlier === undefined ? [newest.stored] : [earlier, newest.stored], likeness };
}

/** The items of `held` with conflicting versions: the user's first, then the most different texts, then the newest. */
export function listConflictedItems(
  held: ReadonlyMap<string, readonly ConcurrentVersion[]>,
  { writes }: Pick<ClusterView, "writes">,
): readonly ConflictedItem[] {
  const ownRequests = new Set(writes.map(({ requestId }) => requestId));
  const apart = [...held].flatMap(([id, all]): readonly ConflictedItem[] => {
    if (all.length < 2) return [];
    const versions = unreconciled(all);
    const isOwn = versions.some(({ stored }) => ownRequests.has(stored.requestId));
    return versions.length < 2 ? [] : [{ id, versions, isOwn, ...textsOf(versions) }];
  });
  const newest = ({ versions }: ConflictedItem) => versions[versions.length - 1]?.stored.version;
  return apart.sort((a, b) => {
    const [one, other] = [newest(a), newest(b)];
    const isLater = one === undefined || other === undefined ? 0 : compareVersions(other, one);
    return Number(b.isOwn) - Number(a.isOwn) || b.texts.length - a.texts.length || a.likeness - b.likeness || isLater;
  });
}

/** A version as the page names it; undefined for a delete, and for an item of the initial data. */
export function versionText({ item, version: { stamp }, requestId }: StoredVersion): ConflictText | undefined {
  if (item === undefined || stamp === undefined) return undefined;
  const { payload, embedding } = item;
  return { payload, writer: stamp.coordinator, client: partsOfRequest(requestId).client, model: modelOf(embedding) };
}

/** The first conflict between the two sides of the current partition; undefined if there is none. */
function findPartitionConflict(cluster: ClusterView, at: Micros): PartitionConflict | undefined {
  const { links, partitionedAt } = cluster.network;
  const isCut = (one: ReplicaId, other: ReplicaId) => links.get(linkKey(one, other))?.cut === true;
  for (const { id, versions, texts } of listConflictedItems(versionsOnDisks(cluster), cluster)) {
    const [earlier, later] = texts.map(versionText);
    if (earlier === undefined || later === undefined || !isCut(earlier.writer, later.writer)) continue;
    // Under some rules no text stays beside a later delete.
    if (versions.at(-1)?.stored.item === undefined) continue;
    return { at, since: partitionedAt, id, count: countDistinctVersions(versions), texts: [earlier, later] };
  }
  return undefined;
}

/** The conflict to show after a command that is about to be executed. `before` is the conflict shown so far. */
export function conflictAfter(
  before: PartitionConflict | undefined,
  { kind }: Command,
  cluster: ClusterView,
  at: Micros,
): PartitionConflict | undefined {
  if (hasEffect({ kind }, "disconnect")) return undefined;
  if (kind !== "heal") return before;
  const stood = [...cluster.network.links.values()].some(({ cut }) => cut);
  return stood ? findPartitionConflict(cluster, at) : before;
}
