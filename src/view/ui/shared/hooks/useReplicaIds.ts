import { useShallow } from "zustand/react/shallow";
import type { ReplicaId } from "../../../../base/ids.ts";
import { holdsItems, listReplicaIds } from "../../../store/membership/membershipView.ts";
import { useViewState } from "./appContext.ts";

/** Returns the ids of the cluster's current replicas, without stand-ins, in ascending order. There may be gaps. */
export function useReplicaIds(): readonly ReplicaId[] {
  return useViewState(useShallow(({ replicas }) => listReplicaIds(replicas.filter(holdsItems))));
}
