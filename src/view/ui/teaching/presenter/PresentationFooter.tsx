/** The bottom of the presenter panel: the what-if numbers, the leader strip, the clock and the tools. */

import type { ReactNode } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { getSceneQuestion, selectLessonProgress, selectSceneDiagram } from "../../../store/lessons/lessonProgress.ts";
import { VIEWS } from "../../../store/views.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { LessonWhatIf } from "../lessons/LessonWhatIf.tsx";
import { LeaderTimeline } from "./LeaderTimeline.tsx";
import PresenterTools from "./PresenterTools.tsx";

/** What-if values apply only to a lesson's original run, and orders from phones change that run. */
function WhatIfUnavailableNote(): ReactNode {
  const progress = useViewState(selectLessonProgress);
  if (progress?.step !== "answered" || !progress.isChanged || getSceneQuestion(progress)?.drag === undefined)
    return null;
  return <p className="small muted">The class has changed this run. Restart the lesson to try its what-if numbers.</p>;
}

function Clock(): ReactNode {
  const now = useViewState(({ virtualNow }) => virtualNow);
  return (
    <span className="small nowrap" role="timer" aria-label="Virtual time">
      {formatClock(now)}
    </span>
  );
}

export function PresentationFooter(): ReactNode {
  const diagram = useViewState(selectSceneDiagram);
  const hasStrip = diagram === undefined || VIEWS[diagram].hasLeaderStrip;
  const whatIf = (
    <>
      <LessonWhatIf />
      <WhatIfUnavailableNote />
    </>
  );
  return (
    <>
      {hasStrip ? whatIf : null}
      <div className="present-footer row">
        {hasStrip ? <LeaderTimeline /> : <div className="grow">{whatIf}</div>}
        <Clock />
        <PresenterTools />
      </div>
    </>
  );
}
