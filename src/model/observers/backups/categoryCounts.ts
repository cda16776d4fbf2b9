/** Counts the products of a category that a replica holds. */
import { isInCategory } from "../../cluster/bulkDelete.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { ALL_ITEMS } from "../../protocol/backups/backups.ts";
import type { ItemPayload } from "../../protocol/item.ts";
import { findMirror } from "../replication/replicaMirror.ts";

export function isCounted(payload: ItemPayload | undefined, category: string): boolean {
  return payload?.kind === "product"
    ? isInCategory(payload, category)
    : payload !== undefined && category === ALL_ITEMS;
}

/** Returns undefined while the replica is down. */
export function countCategoryAt(replica: ReplicaRecord | undefined, category: string): number | undefined {
  const mirror = replica?.alive ? findMirror(replica) : undefined;
  return mirror && [...mirror.items.values()].filter(({ payload }) => isCounted(payload, category)).length;
}
