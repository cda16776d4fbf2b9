/** Outlines of the replicas that a lesson mentions before they join. */

import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { displayName } from "../../../../names/shownNames.ts";

export function ReplicaOutlines({ layout: { size, sizes, announcedReplicas } }: { readonly layout: StageLayout }) {
  const name = announcedReplicas.map(({ replicaId }) => `replica ${displayName(replicaId)}, not added yet`).join("; ");
  return (
    <svg
      className="stage-drawing stage-outlines muted"
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={name}
    >
      {announcedReplicas.map(({ replicaId, x, y, box }) => (
        <g key={replicaId}>
          <rect
            {...box}
            rx={8}
            fill="none"
            stroke="currentColor"
            strokeWidth={2.5}
            strokeDasharray="0 7"
            strokeLinecap="round"
          />
          <text className="bold centred" x={x} y={y - 9} fontSize={sizes.isTerse ? 15 : 20}>
            {displayName(replicaId)}
          </text>
          <text className="strong centred" x={x} y={y + 10} fontSize={sizes.textSize}>
            {sizes.isTerse ? "will join" : "not added yet"}
          </text>
        </g>
      ))}
    </svg>
  );
}
