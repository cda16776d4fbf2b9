/** The versions that a replica has of each item, and the store from which it answers and searches. */
import type { ClusterConfig } from "../protocol/config/config.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { Item, Version } from "../protocol/item.ts";
import type { ConflictRule, StoredVersion } from "../protocol/leaderless/leaderless.ts";
import { type ItemStore, replaceItem } from "../replica/itemStore.ts";
import { createEmbedding, unitVector } from "../vector/embedding.ts";
import { modelOf } from "../vector/embeddingModels.ts";
import { updateLeaf } from "./merkleTree.ts";

export interface VersionStore {
  readonly config: ClusterConfig;
  /** The items that the replica shows in answers. */
  readonly store: ItemStore;
  /** The versions of each item written during the run, by item id. The list is empty once a tombstone has expired. */
  readonly versions: Map<string, readonly StoredVersion[]>;
  /** The leaves of the Merkle tree over this replica's versions, for anti-entropy. */
  readonly leaves: number[];
}

/** All versions that a replica has of the item `id`, the oldest first. */
export function getVersions(
  { store, versions }: Pick<VersionStore, "store" | "versions">,
  id: string,
): readonly StoredVersion[] {
  const itemVersions = versions.get(id);
  if (itemVersions !== undefined) return itemVersions;
  const item = store.items.get(id);
  return item === undefined ? [] : [{ id, version: item.version, item, requestId: 0, seen: [] }];
}

/** All versions of an item on this replica, including `stored`, even if a newer version has replaced that one. */
export function versionsIncluding(holder: VersionStore, stored: StoredVersion): readonly StoredVersion[] {
  const versions = getVersions(holder, stored.id);
  return versions.includes(stored) ? versions : [...versions, stored];
}

/** Replaces the versions of the item `id` by `storedVersions`, and updates the hash tree and the shown items. */
export function setVersions(holder: VersionStore, id: string, storedVersions: readonly StoredVersion[]): void {
  const { store, versions, leaves, config } = holder;
  for (const { version } of getVersions(holder, id)) updateLeaf(leaves, id, version, -1);
  for (const { version } of storedVersions) updateLeaf(leaves, id, version, 1);
  const { conflictRule } = leaderlessConfigOf(config);
  const previousVersions = versions.get(id);
  versions.set(id, storedVersions);
  updateVisibleItems(store, id, previousVersions ?? [], storedVersions, conflictRule);
}

/** Updates the searchable items after one item's versions change from `previousVersions` to `versions`. */
export function updateVisibleItems(
  store: ItemStore,
  id: string,
  previousVersions: readonly StoredVersion[],
  versions: readonly StoredVersion[],
  rule: ConflictRule,
): void {
  for (const { version } of previousVersions.slice(0, -1)) {
    const sibling = siblingId(id, version);
    if (store.items.has(sibling)) replaceItem(store, sibling, undefined);
  }
  const [item, ...siblings] = visibleItems(versions, rule);
  replaceItem(store, id, item);
  for (const sibling of siblings)
    replaceItem(store, siblingId(id, sibling.version), { ...sibling, id: siblingId(id, sibling.version) });
}

/** Separates an item's id from the stamp of one of its versions. Ids that users choose do not have this character. */
const SIBLING_SEPARATOR = "\u0001";

/** The id under which a sibling version is stored beside the newest version. */
function siblingId(id: string, { stamp }: Version): string {
  return `${id}${SIBLING_SEPARATOR}${stamp?.at ?? 0}.${stamp?.coordinator ?? 0}.${stamp?.count ?? 0}`;
}

/** The item's own id, given either that id or a sibling id. */
export function itemIdOf(id: string): string {
  const end = id.indexOf(SIBLING_SEPARATOR);
  return end === -1 ? id : id.slice(0, end);
}

/** The items that a replica shows for `versions`, the newest first: several under the rule `siblings`. */
export function visibleItems(versions: readonly StoredVersion[], rule: ConflictRule): readonly Item[] {
  const items = versions.flatMap(({ item }) => item ?? []);
  const newest = items[items.length - 1];
  if (newest === undefined || items.length === 1) return items;
  if (rule === "siblings") return items.toReversed();
  if (rule === "newestModel") return [items.findLast(({ embedding }) => modelOf(embedding) === 2) ?? newest];
  return [rule === "mean" ? meanOf(items, newest) : newest];
}

/** The newest item, with its embedding replaced by the mean of all the items' embeddings. */
function meanOf(items: readonly Item[], newest: Item): Item {
  const sum = new Float32Array(newest.embedding.values.length);
  for (const { embedding } of items) {
    for (const [dimension, value] of embedding.values.entries()) sum[dimension] = (sum[dimension] ?? 0) + value;
  }
  // Opposite vectors have no mean direction.
  if (sum.every((value) => value === 0)) return newest;
  const { model } = newest.embedding;
  const mean = createEmbedding(unitVector(sum));
  return { ...newest, embedding: model === undefined ? mean : { ...mean, model } };
}
