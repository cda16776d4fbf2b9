/**
 * Finds concurrent versions of items on a leaderless cluster's disks. A conflict lasts until the partition heals, or
 * indefinitely if the conflict rule keeps both versions.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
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
  replicas,
}: Pick<ClusterView, "replicas">): ReadonlyMap<string, readonly ConcurrentVersion[]> {
  const versionsById = new Map<string, ConcurrentVersion[]>();
  const addHolder = (stored: StoredVersion, holder: ReplicaId) => {
    const versions = versionsById.get(stored.id) ?? [];
    versionsById.set(stored.id, versions);
    const existing = versions.find((version) => compareVersions(version.stored.version, stored.version) === 0);
    if (existing === undefined) versions.push({ stored, heldBy: [holder] });
    else if (!existing.heldBy.includes(holder)) existing.heldBy.push(holder);
  };
  for (const { id, disk } of replicas) {
    for (const storedVersions of disk.leaderlessDisk?.versions.values() ?? [])
      for (const stored of storedVersions) addHolder(stored, id);
    for (const { stored } of disk.leaderlessDisk?.hints ?? []) addHolder(stored, id);
  }
  return versionsById;
}

/** The versions of an item that no other of its versions replaces, the earliest stamp first. */
export function keepConcurrent(versions: readonly ConcurrentVersion[]): readonly ConcurrentVersion[] {
  const noVersions: readonly StoredVersion[] = [];
  const stay = versions.reduce((merged, { stored }) => mergeVersion(merged, stored, "siblings"), noVersions);
  return stay.flatMap((stored) => versions.find((version) => version.stored === stored) ?? []);
}

/** True if `replica` has one of several versions of the item `id`, none of which replaces another. */
export function holdsConcurrentVersion({ replicas }: ClusterView, replica: ReplicaRecord, id: string): boolean {
  const versionsOn = ({ disk }: ReplicaRecord) => disk.leaderlessDisk?.versions.get(id) ?? [];
  if (versionsOn(replica).length === 0) return false;
  const concurrent = keepConcurrent(
    [replica, ...replicas].flatMap(versionsOn).map((stored) => ({ stored, heldBy: [] })),
  );
  return concurrent.length > 1 && concurrent.some(({ stored }) => versionsOn(replica).includes(stored));
}

/** An item with conflicting versions, and the two texts that differ most. */
export interface ConflictedItem {
  readonly id: string;
  /** The conflicting versions, the earliest stamp first. */
  readonly versions: readonly ConcurrentVersion[];
  /** The text that is least like the newest one, and the newest; only the newest if all texts and prices agree. */
  readonly texts: readonly StoredVersion[];
  /** Cosine similarity of the two texts; 1 if there is only one. */
  readonly similarity: number;
  /** True if the user or a script wrote one of the versions. */
  readonly isOwn: boolean;
}

function cosineSimilarity(a: Item, b: Item): number {
  const { values } = b.embedding;
  return a.embedding.values.reduce((sum, value, index) => sum + value * (values[index] ?? 0), 0);
}

function textsOf(versions: readonly ConcurrentVersion[]): Pick<ConflictedItem, "texts" | "similarity"> {
  const writtenItems = versions.flatMap(({ stored }) =>
    stored.item === undefined ? [] : [{ stored, item: stored.item }],
  );
  const newest = writtenItems.at(-1);
  if (newest === undefined) return { texts: [], similarity: 1 };
  let leastSimilar: StoredVersion | undefined;
  let lowestSimilarity = 1;
  for (const { stored, item } of writtenItems) {
    const similarity = cosineSimilarity(item, newest.item);
    if (
      countDistinctVersions([{ stored }, newest]) < 2 ||
      (leastSimilar !== undefined && similarity >= lowestSimilarity)
    )
      continue;
    leastSimilar = stored;
    lowestSimilarity = similarity;
  }
  return {
    texts: leastSimilar === undefined ? [newest.stored] : [leastSimilar, newest.stored],
    similarity: lowestSimilarity,
  };
}

/**
 * The items of `versionsById` with conflicting versions: the user's first, then the most different texts, then the
 * newest.
 */
export function listConflictedItems(
  versionsById: ReadonlyMap<string, readonly ConcurrentVersion[]>,
  { writes }: Pick<ClusterView, "writes">,
): readonly ConflictedItem[] {
  const ownRequests = new Set(writes.map(({ requestId }) => requestId));
  const conflicts = [...versionsById].flatMap(([id, itemVersions]): readonly ConflictedItem[] => {
    if (itemVersions.length < 2) return [];
    const versions = keepConcurrent(itemVersions);
    const isOwn = versions.some(({ stored }) => ownRequests.has(stored.requestId));
    return versions.length < 2 ? [] : [{ id, versions, isOwn, ...textsOf(versions) }];
  });
  const newest = ({ versions }: ConflictedItem) => versions[versions.length - 1]?.stored.version;
  return conflicts.sort((a, b) => {
    const [version, newestOfB] = [newest(a), newest(b)];
    const isLater = version === undefined || newestOfB === undefined ? 0 : compareVersions(newestOfB, version);
    return (
      Number(b.isOwn) - Number(a.isOwn) || b.texts.length - a.texts.length || a.similarity - b.similarity || isLater
    );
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
  const isDisconnected = (from: ReplicaId, to: ReplicaId) => links.get(linkKey(from, to))?.isDisconnected === true;
  for (const { id, versions, texts } of listConflictedItems(versionsOnDisks(cluster), cluster)) {
    const [earlierText, laterText] = texts.map(versionText);
    if (earlierText === undefined || laterText === undefined || !isDisconnected(earlierText.writer, laterText.writer))
      continue;
    // Under some rules no text stays beside a later delete.
    if (versions.at(-1)?.stored.item === undefined) continue;
    return { at, since: partitionedAt, id, count: countDistinctVersions(versions), texts: [earlierText, laterText] };
  }
  return undefined;
}

/** The conflict to show after a command that is about to be executed. `previous` is the conflict shown so far. */
export function conflictAfter(
  previous: PartitionConflict | undefined,
  { kind }: Command,
  cluster: ClusterView,
  at: Micros,
): PartitionConflict | undefined {
  if (hasEffect({ kind }, "disconnect")) return undefined;
  if (kind !== "heal") return previous;
  const isPartitioned = [...cluster.network.links.values()].some(({ isDisconnected }) => isDisconnected);
  return isPartitioned ? findPartitionConflict(cluster, at) : previous;
}
