/** A small map for each server, with a wall between those that are cut off from each other. */
import type { Address } from "../../../base/ids.ts";
import type { ReplicaSummary } from "../../store/runFacts.ts";
import { useView } from "../appContext.ts";
import { useDigits } from "../controls/useDigits.ts";
import type { MapScene } from "./mapScene.ts";
import { SmallMap } from "./SmallMap.tsx";

/** The replicas in each part of a cut network; a single part when nothing is cut. */
function networkParts(
  replicas: readonly ReplicaSummary[],
  groups: readonly (readonly Address[])[],
): readonly (readonly ReplicaSummary[])[] {
  if (groups.length === 0) return [replicas];
  const isIn = ({ replicaId }: ReplicaSummary) => groups.findIndex((group) => group.includes(replicaId));
  const parts = [...groups.keys(), -1].map((part) => replicas.filter((replica) => isIn(replica) === part));
  return parts.filter((part) => part.length > 0);
}

export function MapServers({ scene }: { readonly scene: MapScene }) {
  const replicas = useView((state) => state.replicas);
  const groups = useView((state) => state.groups);
  const parts = networkParts(replicas, groups);
  // A digit shows that server on the large map. A second press of the same key shows all servers.
  useDigits((digit) => {
    const replica = replicas.find(({ replicaId }) => replicaId === digit);
    if (replica !== undefined) scene.choose(replica.replicaId);
    return replica !== undefined;
  });
  return (
    <div className="map-servers" data-over="" role="group" aria-label="The large map shows">
      <h3 className="large strong">
        {replicas.length === 1 ? "The server has a map of its own." : "Every server has its own map."}
      </h3>
      <div className="line wrap">
        {parts.map((part, at) => (
          <div className="line" key={part.map(({ replicaId }) => replicaId).join(" ")}>
            {at === 0 ? null : (
              <p className="map-wall centre rows gap-0 fine">
                <span className="only-read">cut off from each other</span>
              </p>
            )}
            <ul
              className="line wrap"
              aria-label={parts.length > 1 ? `Part ${at + 1} of the cut network` : "A map per replica"}
            >
              {part.map((replica) => (
                <SmallMap key={replica.replicaId} scene={scene} replica={replica} />
              ))}
            </ul>
          </div>
        ))}
      </div>
    </div>
  );
}
