/** Illustrates a replication mode with one dot per replica. */

import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../../model/protocol/config/effectiveConfig.ts";

/**
 * A replica in the diagram: the leader, one that has the write before it is acknowledged (`copy`), or one that gets it
 * later.
 */
type ModeDot = "leader" | "copy" | "later";

/** Returns at most five dots that illustrate the mode. */
function getModeDots(cluster: ClusterConfig): readonly ModeDot[] {
  const total = Math.min(5, cluster.replicaCount);
  const quorumSize = Math.min(
    total,
    Math.max(1, Math.round((replicasToAcknowledge(cluster) * total) / cluster.replicaCount)),
  );
  return Array.from({ length: total }, (_, index) => {
    if (index === 0 && hasLeader(cluster)) return "leader";
    return index < quorumSize ? "copy" : "later";
  });
}

/** Sizes in CSS pixels: width for each dot, radius of a dot, and radius of the ring around the leader. */
const DOT = { step: 15, radius: 4.2, ring: 6.6 };

/** Width of the row of dots in CSS pixels. */
export function dotsWidth({ replicaCount }: Pick<ClusterConfig, "replicaCount">): number {
  return replicaCount * DOT.step + 2;
}

/** A ring marks the leader. Filled dots store a write before it is acknowledged, and hollow dots receive it later. */
export function ModeDots({ cluster }: { readonly cluster: ClusterConfig }) {
  const dots = getModeDots(cluster);
  return (
    <svg width={dotsWidth(cluster)} height={18} aria-hidden="true">
      {dots.map((dot, index) => (
        <g key={index} transform={`translate(${index * DOT.step + 8.5} 9)`}>
          {dot === "leader" ? <circle r={DOT.ring} fill="none" stroke="currentColor" strokeWidth={1.8} /> : null}
          <circle
            r={DOT.radius}
            fill={dot === "later" ? "none" : "currentColor"}
            stroke="currentColor"
            strokeWidth={1.6}
          />
        </g>
      ))}
    </svg>
  );
}
