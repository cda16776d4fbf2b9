/** The selected cell: why it is as it is, what real servers did, and the changes that help. */

import { X } from "lucide-react";
import { type ReactNode, useEffect, useRef } from "react";
import { type CellText, describeCell } from "../../../../drill/drillText.ts";
import type { CellResult, DrillColumn, DrillTable } from "../../../../drill/drillTypes.ts";
import { nameFailure } from "../../../../drill/failureTable.ts";
import { describeRealFinding, isRealDamage, listRealFindings } from "../../../../drill/realFindings.ts";
import { isBadCell } from "../../../../drill/suggestions/compareCells.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { DETAIL_ID, identifyCell } from "./cellSelection.ts";
import { type CellSide, getWorstRun, nameFold, orderSides } from "./cellSides.ts";
import { getDrillSession } from "./drillSession.ts";
import type { SelectedCell } from "./drillState.ts";
import { SearchDetail } from "./SearchDetail.tsx";
import { SuggestionList } from "./SuggestionList.tsx";
import { WatchButton } from "./WatchButton.tsx";
import { WriteDetail } from "./WriteDetail.tsx";
import "./cellDetail.css";

interface ResultProps {
  readonly cellId: string;
  readonly column: DrillColumn;
  readonly result: CellResult;
}

function MainWatchButton({ cellId, column, result }: ResultProps): ReactNode {
  const [side] = orderSides(result);
  return <WatchButton id={`${cellId}-run`} column={column} trial={getWorstRun(result, side)} side={side} />;
}

function Sides({ text, ...props }: ResultProps & { readonly text: CellText }): ReactNode {
  const { cellId, column, result } = props;
  const [mainSide, foldedSide] = orderSides(result);
  const explain = (side: CellSide): ReactNode =>
    side === "writes" ? (
      <WriteDetail {...props} notes={text.notes} />
    ) : (
      <SearchDetail column={column} result={result} />
    );
  return (
    <>
      {explain(mainSide)}
      {listRealFindings(column, result.worst.failure).map((finding) => (
        <p key={finding.text} className={isRealDamage(finding) ? "small strong lost" : "small strong"}>
          {describeRealFinding(finding)}
        </p>
      ))}
      {text.warnings?.map((warning) => (
        <p key={warning} className="small warning">
          {warning}
        </p>
      ))}
      {foldedSide === undefined ? null : (
        <details>
          <summary className="small muted">{nameFold(result, foldedSide)}</summary>
          <div className="stack one-column">
            {explain(foldedSide)}
            <div>
              <WatchButton
                id={`${cellId}-${foldedSide}-run`}
                column={column}
                trial={getWorstRun(result, foldedSide)}
                side={foldedSide}
                targetName={`the run for ${foldedSide}`}
              />
            </div>
          </div>
        </details>
      )}
    </>
  );
}

export function CellDetail({
  table,
  selected,
}: {
  readonly table: DrillTable;
  readonly selected: SelectedCell;
}): ReactNode {
  const drill = getDrillSession(useServices());
  const explanationRef = useRef<HTMLDivElement>(null);
  const cellId = identifyCell(selected);
  useEffect(() => {
    // The cause may lie below the fold, but the cell must stay in sight too.
    explanationRef.current?.scrollIntoView({ block: "nearest" });
    document.getElementById(cellId)?.scrollIntoView({ block: "nearest" });
  }, [cellId]);
  const column = table.columns[selected.column];
  const cell = column?.cells.find(({ id }) => id === selected.failure);
  if (column === undefined || cell === undefined) return null;
  const result = "result" in cell ? cell.result : undefined;
  const close = (): void => {
    document.getElementById(cellId)?.focus();
    drill.select(undefined);
  };
  return (
    <section id={DETAIL_ID} className="drill-detail" aria-labelledby={`${DETAIL_ID}-title`}>
      <div className="row justify-between whole-row">
        <h3 id={`${DETAIL_ID}-title`} className="large bold min-w-0 wrap-anywhere">
          {nameFailure(cell.id, column).title}
          {table.columns.length === 1 ? null : <span className="medium regular muted"> · {column.name}</span>}
        </h3>
        <div className="row flex-none">
          {result && <MainWatchButton cellId={cellId} column={column} result={result} />}
          <Button kind="icon" aria-label="Close the details" onClick={close}>
            <X size={16} aria-hidden="true" />
          </Button>
        </div>
      </div>
      {result === undefined ? (
        <p className="muted">This failure has no result yet.</p>
      ) : (
        <div ref={explanationRef} className="drill-why stack one-column">
          <Sides cellId={cellId} column={column} result={result} text={describeCell(cell, column)} />
        </div>
      )}
      {isBadCell(column, cell.id) ? <SuggestionList table={table} column={column} selected={selected} /> : null}
    </section>
  );
}
