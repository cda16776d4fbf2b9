/** The results of a comparison: first the verdict and the table, and then the runs themselves with their charts. */
import { useMemo, useState } from "react";
import { kindOfCluster } from "../../../../model/protocol/config/config.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { CompareCharts } from "./CompareCharts.tsx";
import { CompareStages } from "./CompareStages.tsx";
import { CompareTable, ExportButtons, MetricNotes } from "./CompareTable.tsx";
import { concludeRuns, describeBacklogWrites } from "./comparisonSummary.ts";
import { DrillOffer } from "./DrillOffer.tsx";
import { FaultTargetNotes } from "./FaultTargetNotes.tsx";
import { Findings } from "./Findings.tsx";
import { describeOmittedActions } from "./omittedActions.ts";
import { PlayheadBar } from "./PlayheadBar.tsx";
import { completedRuns, namedColumns } from "./runNames.ts";
import type { ComparisonResults } from "./useRunComparison.ts";

interface OutcomeProps {
  readonly results: ComparisonResults;
  /** The state in which all runs began, and their faults. */
  readonly setUp: string;
}

export function CompareOutcome({ results: { request, runs }, setUp }: OutcomeProps) {
  const [showsAll, setShowsAll] = useState(false);
  const columns = namedColumns(request, runs);
  const finishedRuns = completedRuns(columns);
  const conclusion = finishedRuns.length === columns.length ? concludeRuns(finishedRuns, request) : undefined;
  const notes = [
    setUp,
    ...describeOmittedActions(request, finishedRuns),
    describeBacklogWrites(finishedRuns, request.from),
  ]
    .filter(Boolean)
    .join(" ");
  return (
    <>
      <div>
        <p className="compare-answer bold balanced" role="status">
          {conclusion?.verdict}
        </p>
        {notes === "" ? null : <p>{notes}</p>}
        <DrillOffer request={request} />
      </div>
      <div className="compare-outcome">
        <CompareTable columns={columns} span={request} showsAll={showsAll}>
          <div className="buttons">
            <Button onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? "Show fewer metrics" : "Show all metrics"}
            </Button>
            {conclusion === undefined ? null : <ExportButtons runs={finishedRuns} request={request} notes={notes} />}
          </div>
        </CompareTable>
        <Findings findings={conclusion?.findings ?? []} />
      </div>
    </>
  );
}

const MAX_STAGES_PER_ROW = 4;

interface PlaybackProps {
  readonly results: ComparisonResults;
  /** True if the columns' settings, with their titles, are directly above. */
  readonly isBelowEditor: boolean;
}

export function ComparePlayback({ results: { request, runs, playhead }, isBelowEditor }: PlaybackProps) {
  const columns = useMemo(() => namedColumns(request, runs), [request, runs]);
  return (
    <div className="stack gap-3 one-column">
      <CompareStages
        columns={columns}
        playhead={playhead}
        isBelowTitles={isBelowEditor && columns.length <= MAX_STAGES_PER_ROW}
      />
      {/* The bar with the play button stays visible within this element, so that it never covers the table. */}
      <div className="stack gap-3 one-column">
        <PlayheadBar playhead={playhead} />
        <FaultTargetNotes
          runs={completedRuns(columns)}
          kind={request.kind === "runs" ? "led" : kindOfCluster(request.inputs.config.cluster)}
        />
        <CompareCharts columns={columns} playhead={playhead} />
        <MetricNotes columns={columns} />
      </div>
    </div>
  );
}
