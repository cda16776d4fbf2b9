/** One failure's figures for one cluster. A cell with a result is a button that shows its details. */

import { ChevronRight } from "lucide-react";
import type { ReactNode } from "react";
import { describeCell } from "../../../../data/drill/drillText.ts";
import type { DrillCell, DrillColumn } from "../../../../data/drill/drillTypes.ts";
import { nameFailure } from "../../../../data/drill/failureTable.ts";
import { DETAIL_ID } from "./cellSelection.ts";

interface ResultCellProps {
  readonly id: string;
  readonly cell: DrillCell;
  readonly column: DrillColumn;
  readonly isRunning: boolean;
  readonly isSelected: boolean;
  readonly onToggle: () => void;
}

export function ResultCell({ id, cell, column, isRunning, isSelected, onToggle }: ResultCellProps): ReactNode {
  const { main, tone, lost, gone, brief } = describeCell(cell, column);
  if (cell.status === "notApplicable") return <td className="drill-plain small faint">{main}</td>;
  const hasLossFigure = cell.id !== "none" || (lost ?? brief?.caveat) !== undefined;
  // The button exists before its result, so that it keeps the focus when a new column fills in.
  return (
    <td>
      <button
        type="button"
        id={id}
        className="drill-cell digits"
        data-partial={cell.status === "partial" ? "" : undefined}
        aria-expanded={isSelected}
        aria-controls={isSelected ? DETAIL_ID : undefined}
        onClick={onToggle}
      >
        <span className="only-read">
          {nameFailure(cell.id, column).title}, {column.name}:
        </span>{" "}
        {brief === undefined ? (
          <span className="faint">{isRunning ? "Waiting…" : "Not run"}</span>
        ) : (
          <>
            <span className={tone === "outage" ? "ink" : hasLossFigure ? "faint" : "faint whole-row"}>
              {tone === "outage" ? <span className="only-read">Write outage: </span> : null}
              {main}
            </span>{" "}
            {hasLossFigure ? (
              <span className="drill-lost">
                <span className={lost === undefined ? "faint" : "strong lost"}>
                  {brief.lost}
                  <span className="drill-unit"> lost</span>
                </span>{" "}
                {brief.caveat === undefined ? null : <span className="small faint">{brief.caveat}</span>}
              </span>
            ) : null}{" "}
            {gone === undefined ? null : <span className="whole-row small strong lost">{gone}</span>}{" "}
            {brief.notes.length === 0 ? null : <span className="whole-row small faint">{brief.notes.join(" · ")}</span>}{" "}
            {brief.warnings.length === 0 ? null : (
              <span className="whole-row small warning">{brief.warnings.join(" · ")}</span>
            )}{" "}
            {cell.status === "partial" ? <span className="only-read">provisional</span> : null}
          </>
        )}
        <ChevronRight className="drill-opens" size={16} aria-hidden="true" />
      </button>
    </td>
  );
}
