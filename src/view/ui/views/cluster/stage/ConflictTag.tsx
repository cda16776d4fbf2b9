/** Marks a write conflict on the stage. */

import { placeTag } from "../../../../layout/faults/tagPlacement.ts";
import { midpoint, pointsAlong } from "../../../../layout/geometry.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { findRecentConflict, formatConflictLabel } from "../../../../narration/leaderless/conflictText.ts";
import { coordinatorHue } from "../../../drawing/figures/coordinatorHues.ts";
import { toStagePosition } from "../../../drawing/figures/stagePosition.ts";
import { VersionIcon } from "../../../drawing/productImages/VersionIcon.tsx";
import { actionById } from "../../../shared/actions/actions.ts";
import { performAction } from "../../../shared/actions/performAction.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import "./conflictTag.css";

const TAG_STEP = 8;
/** The largest comes first. */
const CONFLICT_TAG_SIZES = {
  sentence: { width: 204, height: 34 },
  word: { width: 116, height: 30 },
  icon: { width: 64, height: 28 },
};

/**
 * A tag between two replicas that accepted conflicting writes during a partition. Clicking it opens the conflict view.
 */
export default function ConflictTag({ layout }: { readonly layout: StageLayout }) {
  const services = useServices();
  const conflict = useViewState(findRecentConflict);
  const cluster = useViewState(({ config }) => config?.cluster);
  const [a, b] =
    conflict?.texts.map(({ writer }) => layout.replicas.find(({ replicaId }) => replicaId === writer)) ?? [];
  const points = a && b ? [a, b].flatMap((end) => pointsAlong([midpoint(a, b), end], TAG_STEP)) : [];
  const box = placeTag(points, layout.obstacles, Object.values(CONFLICT_TAG_SIZES));
  if (conflict === undefined || cluster === undefined || box === undefined) return null;
  const [first, rest] = formatConflictLabel(conflict);
  const hasSentence = box.width >= CONFLICT_TAG_SIZES.sentence.width;
  const fitsLabel = box.width >= CONFLICT_TAG_SIZES.word.width;
  return (
    <button
      type="button"
      className="stage-tag conflict-tag box small strong text-main tabular-nums"
      style={{ ...toStagePosition(box), width: box.width, height: box.height }}
      onClick={() => void performAction(actionById("view-conflicts"), services)}
    >
      <VersionIcon
        payload={conflict.texts[0].payload}
        hues={conflict.texts.map(({ writer }) => coordinatorHue(writer, cluster))}
      />
      <span className={fitsLabel ? undefined : "sr-only"}>
        {first}
        <span className={hasSentence ? undefined : "sr-only"}>{rest}</span>
      </span>
    </button>
  );
}
