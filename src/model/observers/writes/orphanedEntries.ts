/** Log entries that are still in flight although their sender has lost data. They may be a write's last copy. */

import { isReplica, type ReplicaId, slotOf } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Version } from "../../protocol/item.ts";
import { versionOf } from "../../replica/log.ts";

export interface OrphanedEntry extends Version {
  readonly flightId: number;
  readonly appendedAt: Micros;
}

/**
 * Returns the `known` entries that are still on their way to a live replica, plus any that `sender` has in flight. Call
 * it only in a command or at a full second: at other times, the queue's content depends on the execution mode.
 */
export function listOrphanedEntries(
  { queue, members }: ClusterView,
  known: readonly OrphanedEntry[],
  sender?: ReplicaId,
): readonly OrphanedEntry[] {
  const knownFlights = new Set(known.map(({ flightId }) => flightId));
  return queue.inOrder().flatMap((queued) => {
    if (queued.kind !== "message") return [];
    const { id, from, to, message } = queued;
    if (message.kind !== "appendEntries" || !isReplica(to) || members[slotOf(to)]?.alive !== true) return [];
    if (from !== sender && !knownFlights.has(id)) return [];
    return message.entries.map((entry) => ({ flightId: id, appendedAt: entry.appendedAt, ...versionOf(entry) }));
  });
}
