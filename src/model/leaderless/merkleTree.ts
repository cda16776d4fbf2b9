/** A hash tree by which two replicas find their differences. A leaf is the sum of the hashes of its items' versions. */
import { createHash, feedText, feedUint32, type HashState } from "../../base/hash.ts";
import type { Version } from "../protocol/item.ts";
import type { Snapshot } from "../protocol/replication/log.ts";
import { feedStamp } from "../replica/itemStore.ts";

const LEAVES = 256;
/** Number of ranges of leaves that the page shows for each replica, and number of leaves in each range. */
export const RANGES = 16;

function hashOfId(id: string): HashState {
  const hash = createHash();
  feedText(hash, id);
  return hash;
}

export function leafOf(id: string): number {
  return hashOfId(id).high & (LEAVES - 1);
}

/** Adds a version of an item to its leaf, or removes it if `sign` is -1. */
export function updateLeaf(leaves: number[], id: string, version: Version, sign: 1 | -1): void {
  const hash = hashOfId(id);
  const leaf = hash.high & (LEAVES - 1);
  feedUint32(hash, version.logIndex);
  if (version.stamp !== undefined) feedStamp(hash, version.stamp);
  leaves[leaf] = ((leaves[leaf] ?? 0) + sign * hash.low) | 0;
}

/** The leaves for each initial dataset, which never changes and is the same on all replicas. */
const initialLeavesCache = new WeakMap<Snapshot, readonly number[]>();

/** The leaves of the tree of a replica that has exactly the items of `snapshot`. */
export function buildMerkleTree(snapshot: Snapshot): number[] {
  let leaves = initialLeavesCache.get(snapshot);
  if (leaves === undefined) {
    const newLeaves = new Array<number>(LEAVES).fill(0);
    for (const { id, version } of snapshot.items) updateLeaf(newLeaves, id, version, 1);
    leaves = newLeaves;
    initialLeavesCache.set(snapshot, leaves);
  }
  return leaves.slice();
}

export function differingLeaves(localLeaves: readonly number[], remoteLeaves: readonly number[]): readonly number[] {
  return localLeaves.flatMap((leaf, index) => (leaf === remoteLeaves[index] ? [] : [index]));
}
