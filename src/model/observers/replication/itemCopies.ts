import type { ClusterState } from "../../cluster/state.ts";
import type { ItemCopy } from "../../protocol/guarantees/itemHistory.ts";
import { findMirror, findSearchableMirror } from "./replicaMirror.ts";

/** What each running replica holds of an item. */
export function listItemCopies(state: ClusterState, id: string): readonly ItemCopy[] {
  return state.members.flatMap((member) => {
    const mirror = findMirror(member);
    const searchable = findSearchableMirror(member)?.items.get(id);
    return mirror === undefined ? [] : { replicaId: member.id, payload: mirror.items.get(id)?.payload, searchable };
  });
}
