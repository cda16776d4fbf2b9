/** A large-type comparison for the classroom: the runs play side by side, followed by the result and a short table. */
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { toSeconds } from "../../../../base/units.ts";
import type { ComparedSpan } from "../../../../model/protocol/comparison.ts";
import { REDUCED_MOTION_QUERY } from "../../shared/browser/reducedMotion.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { CompareStages } from "./CompareStages.tsx";
import { CompareTable } from "./CompareTable.tsx";
import {
  concludeRuns,
  describeBacklogWrites,
  describeMissingEvidence,
  describeSharedFault,
  describeWhoLostWhat,
} from "./comparisonSummary.ts";
import { Findings } from "./Findings.tsx";
import { describeOmittedActions } from "./omittedActions.ts";
import { PlayheadBar } from "./PlayheadBar.tsx";
import { COMPARISON_PLAYBACK_RATES } from "./playhead.ts";
import { completedRuns, namedColumns } from "./runNames.ts";
import type { ComparisonResults } from "./useRunComparison.ts";

/** Wall-clock limit on playback. It is exceeded only if even the fastest rate takes longer. */
const MAX_PLAYBACK_SECONDS = 20;

/** The slowest rate, 1× or above, that plays the span within {@link MAX_PLAYBACK_SECONDS}. */
export function choosePlaybackRate({ from, to }: ComparedSpan): number {
  const rates = COMPARISON_PLAYBACK_RATES.filter((rate) => rate >= 1);
  return rates.find((rate) => toSeconds(to) - toSeconds(from) <= rate * MAX_PLAYBACK_SECONDS) ?? Math.max(...rates);
}

/** Plays the runs from the beginning. With reduced motion, it only rewinds them. */
function useAutoplay({ playhead }: ComparisonResults): void {
  const prefersReducedMotion = useMediaQuery(REDUCED_MOTION_QUERY);
  useEffect(() => {
    const { rate, span } = playhead;
    playhead.seek(span.from);
    playhead.setRate(choosePlaybackRate(span));
    if (!prefersReducedMotion) playhead.play();
    return () => {
      playhead.pause();
      playhead.setRate(rate);
    };
  }, [playhead, prefersReducedMotion]);
}

/** Lets a presentation remote turn pages: Page Down shows the table, Page Up the stages. */
function usePageKeys(onPageChange: (isTable: boolean) => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== "PageDown" && event.key !== "PageUp") return;
      event.preventDefault();
      onPageChange(event.key === "PageDown");
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [onPageChange]);
}

interface ProjectorComparisonProps {
  readonly results: ComparisonResults;
  /** The state in which all runs began, and their faults. */
  readonly setUp: string;
}

export function ProjectorComparison({ results, setUp }: ProjectorComparisonProps) {
  const { request, runs, playhead } = results;
  const columns = useMemo(() => namedColumns(request, runs), [request, runs]);
  const [isTable, setTable] = useState(false);
  const isFinished = useSyncExternalStore(playhead.onPanel, () => playhead.panelAt() >= playhead.span.to);
  const faultText = useSyncExternalStore(playhead.onDraw, () => describeSharedFault(request, playhead.frames));
  const { conclusion, caveat, answer, omittedNotes, backlogNote } = useMemo(() => {
    const finishedRuns = completedRuns(columns);
    return {
      conclusion: concludeRuns(finishedRuns, request),
      caveat: describeMissingEvidence(finishedRuns, request),
      answer: describeWhoLostWhat(finishedRuns),
      omittedNotes: describeOmittedActions(request, finishedRuns),
      backlogNote: describeBacklogWrites(finishedRuns, request.from),
    };
  }, [columns, request]);
  const notes = [setUp, ...omittedNotes].join(" ").trim();
  const question = `${faultText === undefined ? "" : `${faultText} `}Who loses what?`;
  useAutoplay(results);
  usePageKeys(setTable);
  return (
    <div className="compare-class column gap-3 medium">
      {notes === "" ? null : <p>{notes}</p>}
      <p className="compare-answer bold balanced" role="status">
        {isTable ? conclusion.verdict : (caveat ?? (isFinished ? answer : question))}
      </p>
      {backlogNote === "" ? null : <p className="muted">{backlogNote}</p>}
      {isTable ? (
        <div className="compare-outcome">
          <CompareTable columns={columns} span={request} />
          <Findings findings={conclusion.findings} />
        </div>
      ) : (
        <>
          <CompareStages columns={columns} playhead={playhead} hasCounts />
          <PlayheadBar playhead={playhead} />
        </>
      )}
      <div>
        <Button kind={isFinished && !isTable ? "main" : undefined} onClick={() => setTable(!isTable)}>
          {isTable ? "Back to the clusters" : "Show the table"}
        </Button>
      </div>
    </div>
  );
}
