/** Outlines of the replicas that a lesson mentions before they join. */

import { centreOf } from "../../../../layout/geometry.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { glyphTextMetrics } from "../../../drawing/figures/replicaGlyph.ts";

export function ReplicaOutlines({ layout: { size, sizes, announcedReplicas = [] } }: { readonly layout: StageLayout }) {
  const name = announcedReplicas.map(({ replicaId }) => `replica ${displayName(replicaId)}, not added yet`).join("; ");
  return (
    <svg
      className="stage-drawing stage-outlines muted"
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={name}
    >
      {announcedReplicas.map(({ replicaId, x, y, card }) => (
        <g key={replicaId}>
          <circle cx={x} cy={y} r={sizes.ringRadius} strokeWidth={2.5} strokeDasharray="0 7" strokeLinecap="round" />
          <text className="bold centred" x={x} y={y} fontSize={glyphTextMetrics(sizes.discRadius).name}>
            {displayName(replicaId)}
          </text>
          {sizes.visibleParts === "words" ? (
            <text className="strong centred" {...centreOf(card)} fontSize={sizes.isTerse ? 13 : 15}>
              {sizes.isTerse ? "will join" : "not added yet"}
            </text>
          ) : null}
        </g>
      ))}
    </svg>
  );
}
