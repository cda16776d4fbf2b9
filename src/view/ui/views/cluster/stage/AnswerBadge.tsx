/** Marks the replica from which a client would get the previewed search results. */

import type { ReactElement } from "react";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { findTagPoint } from "../../../../layout/stage/stageLayout.ts";
import { toStagePosition } from "../../../drawing/figures/stagePosition.ts";
import { useSearchPreview } from "../../../shared/hooks/useSearchPreview.ts";

/** Hidden from screen readers, because the search panel names the same replica. */
export default function AnswerBadge({ layout }: { readonly layout: StageLayout }): ReactElement | null {
  const preview = useSearchPreview();
  const replicaId = preview?.answer === undefined || preview.isReplicaChosen ? undefined : preview.replicaId;
  const point = findTagPoint(layout, replicaId);
  if (point === undefined) return null;
  return (
    <span className="answer-badge strong nowrap" style={toStagePosition(point)} aria-hidden="true">
      would answer
    </span>
  );
}
