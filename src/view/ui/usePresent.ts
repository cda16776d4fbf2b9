import { useShallow } from "zustand/react/shallow";
import type { ReplicaId } from "../../base/ids.ts";
import { useView } from "./appContext.ts";

/** The numbers of the replicas that are present, in rising order. They may have gaps. */
export function usePresent(): readonly ReplicaId[] {
  return useView(useShallow(({ replicas }) => replicas.map(({ replicaId }) => replicaId)));
}
