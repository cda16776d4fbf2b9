/** Why a cell's writes stopped or were lost, and what real servers did. */
import { Fragment, type ReactNode, useMemo } from "react";
import { explainRisk, explainTrial, listExplainedRuns } from "../../../../drill/causeText.ts";
import { describeTrial, NOT_GUARANTEED } from "../../../../drill/drillText.ts";
import type { CellResult, DrillColumn } from "../../../../drill/drillTypes.ts";
import { describeRecordedRuns } from "../../../../drill/recordedRuns.ts";
import { Cause } from "./Cause.tsx";
import { PhaseBars } from "./PhaseBars.tsx";
import { WatchButton } from "./WatchButton.tsx";

interface WriteDetailProps {
  readonly cellId: string;
  readonly column: DrillColumn;
  readonly result: CellResult;
  readonly notes: readonly string[];
}

export function WriteDetail({ cellId, column, result, notes }: WriteDetailProps): ReactNode {
  const recorded = useMemo(() => describeRecordedRuns(column.setup, result), [column.setup, result]);
  const risk = result.lostWrites.max === 0 ? explainRisk(result, column) : undefined;
  const shownNotes = notes.filter((note) => risk === undefined || note !== NOT_GUARANTEED);
  return (
    <>
      {listExplainedRuns(result).map((trial, index) => {
        const explanation = explainTrial(trial, column);
        return (
          <Fragment key={index}>
            <p className="drill-cause">
              {index === 0 ? null : "In another run: "}
              {explanation.cause === undefined ? describeTrial(trial) : <Cause {...explanation} />}
            </p>
            <PhaseBars explanation={explanation} />
            {index === 0 ? null : (
              <div>
                <WatchButton
                  id={`${cellId}-other-run`}
                  column={column}
                  trial={trial}
                  side="writes"
                  targetName="that run"
                />
              </div>
            )}
          </Fragment>
        );
      })}
      {risk === undefined ? null : (
        <p>
          <Cause {...risk} />
        </p>
      )}
      {recorded.length === 0 ? null : <p className="small strong">{recorded.join(" ")}</p>}
      <p className="small muted">
        {shownNotes.length === 0 ? null : <span className="block">{shownNotes.join(" · ")}</span>}
        Worst run: {result.worst.scenario.about}
      </p>
    </>
  );
}
