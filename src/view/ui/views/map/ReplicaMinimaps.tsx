/** The compact cluster, with a minimap for each replica. */
import { type ReactNode, useCallback } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import { useDigitKeys } from "../../shared/controls/useDigitKeys.ts";
import { CompactCluster } from "../parts/compactCluster/CompactCluster.tsx";
import { Minimap, MinimapButton } from "./Minimap.tsx";
import type { MapScene } from "./mapScene.ts";

export function ReplicaMinimaps({ scene }: { readonly scene: MapScene }): ReactNode {
  // A digit key shows that replica on the main map. Pressing it again shows all replicas.
  useDigitKeys((digit) => {
    const replica = scene.services.store.getState().replicas.find(({ replicaId }) => replicaId === digit);
    if (replica !== undefined) scene.choose(replica.replicaId);
    return replica !== undefined;
  });
  const detail = useCallback((id: ReplicaId) => <MinimapButton scene={scene} replicaId={id} />, [scene]);
  const figure = useCallback((id: ReplicaId) => <Minimap scene={scene} replicaId={id} />, [scene]);
  return <CompactCluster detail={detail} figure={figure} />;
}
