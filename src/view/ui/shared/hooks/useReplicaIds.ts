import { useShallow } from "zustand/react/shallow";
import type { ReplicaId } from "../../../../base/ids.ts";
import { useViewState } from "./appContext.ts";

/** Returns the ids of the cluster's current replicas in ascending order. There may be gaps. */
export function useReplicaIds(): readonly ReplicaId[] {
  return useViewState(useShallow(({ replicas }) => replicas.map(({ replicaId }) => replicaId)));
}
