/** Marks a write conflict on the stage. */
import { interpolatePoint } from "../../../../layout/geometry.ts";
import type { StageLayout } from "../../../../layout/stageLayout.ts";
import { placeTag } from "../../../../layout/tagPlacement.ts";
import { findRecentConflict, formatConflictLabel } from "../../../../narration/conflictText.ts";
import { coordinatorHue } from "../../../drawing/figures/coordinatorHues.ts";
import { VersionIcon } from "../../../drawing/productImages/VersionIcon.tsx";
import { actionById } from "../../../shared/actions/actions.ts";
import { performAction } from "../../../shared/actions/performAction.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { computeTagStyle } from "./tagStyle.ts";
import "./conflictTag.css";

/**
 * A tag between two replicas that accepted conflicting writes during a partition. Clicking it opens the conflict view.
 */
export default function ConflictTag({ layout }: { readonly layout: StageLayout }) {
  const services = useServices();
  const conflict = useView(findRecentConflict);
  const cluster = useView(({ config }) => config?.cluster);
  const { replicas, taken } = layout;
  const [a, b] = conflict?.texts.map(({ writer }) => replicas.find(({ replicaId }) => replicaId === writer)) ?? [];
  if (conflict === undefined || cluster === undefined || a === undefined || b === undefined) return null;
  const [first, rest] = formatConflictLabel(conflict);
  const place = placeTag([[interpolatePoint(a, b, 0.2), interpolatePoint(a, b, 0.8)]], taken);
  if (place === undefined) return null;
  const { style, hasSentence, hasWord } = computeTagStyle(place);
  return (
    <button
      type="button"
      className="stage-tag conflict-tag box small strong ink digits"
      style={style}
      onClick={() => void performAction(actionById("view-conflicts"), services)}
    >
      <VersionIcon
        payload={conflict.texts[0].payload}
        hues={conflict.texts.map(({ writer }) => coordinatorHue(writer, cluster))}
      />
      <span className={hasWord ? undefined : "only-read"}>
        {first}
        <span className={hasSentence ? undefined : "only-read"}>{rest}</span>
      </span>
    </button>
  );
}
