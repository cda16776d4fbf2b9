/** The bottom of the presenter panel: the what-if numbers, the leader strip, the clock and the tools. */

import { NotebookText, Pause, Play, QrCodeIcon, X } from "lucide-react";
import type { ReactNode } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { openSearch } from "../../../controllers/storefront.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import { getSceneQuestion, selectLessonProgress, selectSceneDiagram } from "../../../store/lessons/lessonProgress.ts";
import { isSearchOpen } from "../../../store/search/searchPanel.ts";
import { VIEWS } from "../../../store/views.ts";
import { stopPresenting } from "../../shared/actions/dismissibleLayers.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { LessonWhatIf } from "../lessons/LessonWhatIf.tsx";
import { LeaderTimeline } from "./LeaderTimeline.tsx";
import { openLecturerWindow } from "./presentationLifecycle.ts";
import { handlePresenterInput } from "./presenterActions.ts";

/** What-if values apply only to a lesson's original run, and orders from phones change that run. */
function WhatIfUnavailableNote(): ReactNode {
  const progress = useView(selectLessonProgress);
  if (progress?.step !== "answered" || !progress.isChanged || getSceneQuestion(progress)?.drag === undefined)
    return null;
  return <p className="small quiet">The class has changed this run. Restart the lesson to try its what-if numbers.</p>;
}

/** A lesson plays and searches by itself. Without one, the presenter does. */
function RunControls(): ReactNode {
  const services = useServices();
  const isPlaying = useView(({ playing }) => playing);
  const isOpen = useView(isSearchOpen);
  const closePanel = useView((state) => state.closePanel);
  if (useView((state) => selectLessonProgress(state) !== undefined || isLessonLoading(state))) return null;
  const Sign = isPlaying ? Pause : Play;
  return (
    <>
      <IconButton
        name={isPlaying ? "Pause" : "Play"}
        title="Play or pause (P)"
        Icon={Sign}
        onClick={() => handlePresenterInput(services, "pause")}
      />
      <Button
        aria-expanded={isOpen}
        aria-controls="side"
        onClick={isOpen ? closePanel : () => void openSearch(services)}
      >
        Search
      </Button>
    </>
  );
}

function Tools(): ReactNode {
  const services = useServices();
  const lecture = useView(({ presenting }) => presenting?.lecture);
  const hasClassSession = useView(({ presenting }) => presenting?.classSession !== undefined);
  return (
    <>
      {hasClassSession ? (
        <IconButton
          name="Show the join code"
          title="Show the join code (S)"
          Icon={QrCodeIcon}
          onClick={() => handlePresenterInput(services, "code")}
        />
      ) : null}
      <IconButton
        name="Open the lecturer’s window"
        title="The lecturer’s window (L)"
        Icon={NotebookText}
        onClick={() => lecture !== undefined && void openLecturerWindow(lecture)}
      />
      <IconButton
        name="End the presentation"
        title="End the presentation (Escape)"
        Icon={X}
        onClick={() => stopPresenting(services)}
      />
    </>
  );
}

function Clock(): ReactNode {
  const now = useView(({ virtualNow }) => virtualNow);
  return (
    <span className="small unbroken" role="timer" aria-label="Virtual time">
      {formatClock(now)}
    </span>
  );
}

export function PresentationFooter(): ReactNode {
  const diagram = useView(selectSceneDiagram);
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
        <RunControls />
        {hasStrip ? <LeaderTimeline /> : <div className="grow">{whatIf}</div>}
        <Clock />
        <Tools />
      </div>
    </>
  );
}
