/** Marks the replica from which a client would get the previewed search results. */
import { type ReactElement, useMemo } from "react";
import { type Box, centreOf, direction, movePoint } from "../../../../layout/geometry.ts";
import { LARGE_BADGE_SIZE, placeAnswerBadge } from "../../../../layout/search/answerBadgePlacement.ts";
import type { StageLayout } from "../../../../layout/stage/stageLayout.ts";
import { findRecentConflict } from "../../../../narration/leaderless/conflictText.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { useSearchPreview } from "../../../shared/hooks/useSearchPreview.ts";
import { getAnswerPins, placePins } from "../../../teaching/lessons/replicaPins.ts";
import { placeConflictTag } from "./conflictTagPlacement.ts";
import { computeTagStyle } from "./tagStyle.ts";
import "./answerBadge.css";

/** The badge moves this far from its free space onto its replica's ring, so that it cannot belong to a client. */
const RING_OVERLAP = 6;

interface AnswerBadgeProps {
  readonly layout: StageLayout;
  readonly getLinkLabels: () => readonly Box[] | undefined;
}

/** Hidden from screen readers, because the search panel names the same replica. */
export default function AnswerBadge({ layout, getLinkLabels }: AnswerBadgeProps): ReactElement | null {
  const preview = useSearchPreview();
  const progress = useViewState(selectLessonProgress);
  const linkLabels = useViewState(getLinkLabels);
  const conflict = useViewState(findRecentConflict);
  const replicaId = preview?.answer === undefined || preview.isReplicaChosen ? undefined : preview.replicaId;
  const box = useMemo(() => {
    if (replicaId === undefined) return undefined;
    const pins = progress ? placePins(layout, getAnswerPins(progress)) : [];
    return placeAnswerBadge(layout, replicaId, [
      ...(linkLabels ?? []),
      ...pins.map(({ box: room }) => room),
      placeConflictTag(layout, conflict),
    ]);
  }, [layout, replicaId, progress, linkLabels, conflict]);
  const replica = layout.replicas.find((candidate) => candidate.replicaId === replicaId);
  if (box === undefined || replica === undefined) return null;
  const corner = movePoint(box, direction(centreOf(box), replica), RING_OVERLAP);
  return (
    <span
      className="answer-badge strong"
      data-large={box.width === LARGE_BADGE_SIZE.width ? "" : undefined}
      style={computeTagStyle({ ...box, ...corner })}
      aria-hidden="true"
    >
      would answer
    </span>
  );
}
