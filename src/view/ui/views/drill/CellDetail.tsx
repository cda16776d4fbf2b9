/** The selected cell: why it is as it is, what real servers did, and the changes that help. */

import { X } from "lucide-react";
import { type ReactNode, useEffect, useMemo, useRef } from "react";
import {
  explainRisk,
  explainTrial,
  listExplainedRuns,
  type TrialExplanation,
} from "../../../../data/drill/causeText.ts";
import { describeCell, describeTrial, NOT_GUARANTEED } from "../../../../data/drill/drillText.ts";
import type { CellResult, DrillColumn, DrillTable, FailureTrial } from "../../../../data/drill/drillTypes.ts";
import { nameFailure } from "../../../../data/drill/failureTable.ts";
import { describeRecordedRuns } from "../../../../data/drill/recordedRuns.ts";
import { isBadCell } from "../../../../data/drill/suggestions/compareCells.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { DETAIL_ID, identifyCell } from "./cellSelection.ts";
import { getDrillSession } from "./drillSession.ts";
import type { SelectedCell } from "./drillState.ts";
import { PhaseBars } from "./PhaseBars.tsx";
import { SuggestionList } from "./SuggestionList.tsx";
import { WatchLabel } from "./WatchLabel.tsx";
import { fitsStage, watchCell } from "./watchTrial.ts";
import "./cellDetail.css";

/** Emphasises the settings, which the sentences name in brackets. */
function Cause({ cause = "", blamed }: Pick<TrialExplanation, "cause" | "blamed">): ReactNode {
  const names = blamed.flatMap((option) => option.names);
  return cause
    .split(/(?<=\()([^()]+)(?=\))/)
    .map((piece, at) =>
      at % 2 === 1 && names.some((name) => piece.startsWith(name)) ? <strong key={at}>{piece}</strong> : piece,
    );
}

interface RunProps {
  readonly id: string;
  readonly column: DrillColumn;
  readonly trial: FailureTrial;
  readonly isOther?: boolean;
}

function WatchButton({ id, column, trial, isOther }: RunProps): ReactNode {
  const services = useServices();
  const isWatchable = fitsStage(column.tested);
  return (
    <Button id={id} kind={isOther ? undefined : "main"} onClick={() => void watchCell(services, { id, column, trial })}>
      <WatchLabel isWatchable={isWatchable} />
      {isOther ? " that run" : isWatchable ? null : " the run"}
    </Button>
  );
}

function RunExplanation(props: RunProps): ReactNode {
  const { trial, column, isOther } = props;
  const explanation = explainTrial(trial, column);
  return (
    <>
      <p className="drill-cause">
        {isOther ? "In another run: " : null}
        {explanation.cause === undefined ? describeTrial(trial) : <Cause {...explanation} />}
      </p>
      <PhaseBars explanation={explanation} />
      {isOther ? (
        <div>
          <WatchButton {...props} />
        </div>
      ) : null}
    </>
  );
}

function RecordedRuns({ column, result }: { readonly column: DrillColumn; readonly result: CellResult }): ReactNode {
  const sentences = useMemo(() => describeRecordedRuns(column.setup, result), [column.setup, result]);
  return sentences.length === 0 ? null : <p className="small strong">{sentences.join(" ")}</p>;
}

export function CellDetail({
  table,
  selected,
}: {
  readonly table: DrillTable;
  readonly selected: SelectedCell;
}): ReactNode {
  const drill = getDrillSession(useServices());
  const why = useRef<HTMLDivElement>(null);
  const cellId = identifyCell(selected);
  useEffect(() => {
    // The cause may lie below the fold, but the cell must stay in sight too.
    why.current?.scrollIntoView({ block: "nearest" });
    document.getElementById(cellId)?.scrollIntoView({ block: "nearest" });
  }, [cellId]);
  const column = table.columns[selected.column];
  const cell = column?.cells.find(({ id }) => id === selected.failure);
  if (column === undefined || cell === undefined) return null;
  const result = "result" in cell ? cell.result : undefined;
  const risk = result?.lostWrites.max === 0 ? explainRisk(result, column) : undefined;
  const text = describeCell(cell, column);
  const notes = text.notes.filter((note) => risk === undefined || note !== NOT_GUARANTEED);
  const close = (): void => {
    document.getElementById(cellId)?.focus();
    drill.select(undefined);
  };
  return (
    <section id={DETAIL_ID} className="drill-detail" aria-labelledby={`${DETAIL_ID}-title`}>
      <div className="row apart whole-row">
        <h3 id={`${DETAIL_ID}-title`} className="large bold narrow breaks">
          {nameFailure(cell.id, column).title}
          {table.columns.length === 1 ? null : <span className="medium plain quiet"> · {column.name}</span>}
        </h3>
        <div className="row fixed">
          {result && <WatchButton id={`${cellId}-run`} column={column} trial={result.worst} />}
          <Button kind="icon" aria-label="Close the details" onClick={close}>
            <X size={16} aria-hidden="true" />
          </Button>
        </div>
      </div>
      {result === undefined ? (
        <p className="quiet">This failure has no result yet.</p>
      ) : (
        <div ref={why} className="drill-why rows one-column">
          {listExplainedRuns(result).map((trial, at) => (
            <RunExplanation key={at} id={`${cellId}-other-run`} column={column} trial={trial} isOther={at > 0} />
          ))}
          {risk === undefined ? null : (
            <p>
              <Cause {...risk} />
            </p>
          )}
          {text.warnings?.map((warning) => (
            <p key={warning} className="warning">
              {warning}
            </p>
          ))}
          <RecordedRuns column={column} result={result} />
          <p className="small quiet">
            {notes.length === 0 ? null : <span className="block">{notes.join(" · ")}</span>}
            Worst run: {result.worst.scenario.about}
          </p>
        </div>
      )}
      {isBadCell(column, cell.id) ? <SuggestionList table={table} column={column} selected={selected} /> : null}
    </section>
  );
}
