/** Items on their way to a replica: in messages, in the part of its log that is not applied yet, and in snapshots. */
import type { ClusterView } from "../../cluster/observer.ts";
import type { ReplicaRecord } from "../../cluster/world.ts";
import { linkKey } from "../../network/network.ts";
import type { Item } from "../../protocol/item.ts";
import type { Entry } from "../../protocol/replication/log.ts";
import { itemOf } from "../../replica/itemStore.ts";
import { mirrorOf } from "./replicaMirror.ts";

function itemsOf(entries: readonly Entry[]): readonly Item[] {
  return entries.flatMap((entry) => itemOf(entry) ?? []);
}

function inMessages({ queue }: ClusterView, { id }: ReplicaRecord): readonly Item[] {
  return queue.unordered().flatMap((queued) => {
    if (queued.to !== id || queued.kind !== "message") return [];
    const { message } = queued;
    if (message.kind === "appendEntries") return itemsOf(message.entries);
    if (message.kind === "store") return message.versions.flatMap(({ item }) => item ?? []);
    return message.kind === "installSnapshot" ? message.items : [];
  });
}

/** Items in snapshots under way: a leader sends them all to a replica that needs entries from before its snapshot. */
function inSnapshots({ replicas, network }: ClusterView, { id }: ReplicaRecord): readonly Item[] {
  return replicas.flatMap((leader) => {
    const progress = leader.status.progress.find((follower) => follower.replicaId === id);
    if (!leader.alive || progress?.state !== "snapshot") return [];
    if (network.links.get(linkKey(leader.id, id))?.isDisconnected !== false) return [];
    return [...(mirrorOf(leader)?.items.values() ?? [])];
  });
}

/** Written items that will reach the store of the live replica `replica`, unless something prevents that. */
export function listIncomingItems(state: ClusterView, replica: ReplicaRecord): readonly Item[] {
  const { disk, status } = replica;
  const inLog = itemsOf(disk.entries.slice(status.lastApplied - disk.snapshot.lastIncludedIndex));
  return [...inMessages(state, replica), ...inLog, ...inSnapshots(state, replica)];
}
