/** Marks a write conflict on the stage. */
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { findRecentConflict, formatConflictLabel } from "../../../../narration/leaderless/conflictText.ts";
import { coordinatorHue } from "../../../drawing/figures/coordinatorHues.ts";
import { VersionIcon } from "../../../drawing/productImages/VersionIcon.tsx";
import { actionById } from "../../../shared/actions/actions.ts";
import { performAction } from "../../../shared/actions/performAction.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { CONFLICT_TAG_SIZES, placeConflictTag } from "./conflictTagPlacement.ts";
import { computeTagStyle } from "./tagStyle.ts";
import "./conflictTag.css";

/**
 * A tag between two replicas that accepted conflicting writes during a partition. Clicking it opens the conflict view.
 */
export default function ConflictTag({ layout }: { readonly layout: StageLayout }) {
  const services = useServices();
  const conflict = useViewState(findRecentConflict);
  const cluster = useViewState(({ config }) => config?.cluster);
  const box = placeConflictTag(layout, conflict);
  if (conflict === undefined || cluster === undefined || box === undefined) return null;
  const [first, rest] = formatConflictLabel(conflict);
  const hasSentence = box.width >= CONFLICT_TAG_SIZES.sentence.width;
  const fitsLabel = box.width >= CONFLICT_TAG_SIZES.word.width;
  return (
    <button
      type="button"
      className="stage-tag conflict-tag box small strong text-main tabular-nums"
      style={computeTagStyle(box)}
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
