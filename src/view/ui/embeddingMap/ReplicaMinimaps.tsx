/** A minimap for each replica, with a divider between the sides of a partition. */
import type { Address } from "../../../base/ids.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { useDigitKeys } from "../controls/useDigitKeys.ts";
import { useView } from "../hooks/appContext.ts";
import { Minimap } from "./Minimap.tsx";
import type { MapScene } from "./mapScene.ts";

/** Returns a single group if there is no partition. */
function groupByPartition(
  replicas: readonly ReplicaSummary[],
  groups: readonly (readonly Address[])[],
): readonly (readonly ReplicaSummary[])[] {
  if (groups.length === 0) return [replicas];
  const isIn = ({ replicaId }: ReplicaSummary) => groups.findIndex((group) => group.includes(replicaId));
  const parts = [...groups.keys(), -1].map((part) => replicas.filter((replica) => isIn(replica) === part));
  return parts.filter((part) => part.length > 0);
}

export function ReplicaMinimaps({ scene }: { readonly scene: MapScene }) {
  const replicas = useView((state) => state.replicas);
  const groups = useView((state) => state.groups);
  const parts = groupByPartition(replicas, groups);
  // A digit key shows that replica on the main map. Pressing it again shows all replicas.
  useDigitKeys((digit) => {
    const replica = replicas.find(({ replicaId }) => replicaId === digit);
    if (replica !== undefined) scene.choose(replica.replicaId);
    return replica !== undefined;
  });
  return (
    <div className="map-replicas" data-over="" role="group" aria-label="Shown on the main map">
      <h3 className="large strong">
        {replicas.length === 1 ? "The replica has its own map." : "Each replica has its own map."}
      </h3>
      <div className="line wrap">
        {parts.map((part, at) => (
          <div className="line" key={part.map(({ replicaId }) => replicaId).join(" ")}>
            {at === 0 ? null : (
              <p className="map-partition centre rows gap-0 fine">
                <span className="only-read">partitioned from each other</span>
              </p>
            )}
            <ul
              className="line wrap"
              aria-label={parts.length > 1 ? `Side ${at + 1} of the partition` : "Replica maps"}
            >
              {part.map((replica) => (
                <Minimap key={replica.replicaId} scene={scene} replica={replica} />
              ))}
            </ul>
          </div>
        ))}
      </div>
    </div>
  );
}
