import type { ClusterState } from "../../cluster/state.ts";
import type { ItemCopy } from "../../protocol/guarantees/itemHistory.ts";
import { findMirror, findSearchableMirror } from "./replicaMirror.ts";

/** What each running replica holds of an item. */
export function listItemCopies(state: ClusterState, id: string): readonly ItemCopy[] {
  return state.replicas.flatMap((replica) => {
    const mirror = findMirror(replica);
    const searchable = findSearchableMirror(replica)?.items.get(id);
    return mirror === undefined ? [] : { replicaId: replica.id, payload: mirror.items.get(id)?.payload, searchable };
  });
}
