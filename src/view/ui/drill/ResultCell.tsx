/** One failure's result for one cluster. A cell with a result is a button that opens its worst run. */
import { Check, Download, Play, X } from "lucide-react";
import type { ReactNode } from "react";
import { type Micros, toSeconds } from "../../../base/units.ts";
import { describeCell } from "../../../data/drill/drillText.ts";
import type { CellResult, DrillCell, DrillColumn } from "../../../data/drill/drillTypes.ts";
import { FAILURE_TITLES } from "../../../data/drill/failures.ts";
import { useServices } from "../hooks/appContext.ts";
import { watchCell } from "./watchTrial.ts";

interface ResultCellProps {
  readonly id: string;
  readonly cell: DrillCell;
  readonly column: DrillColumn;
  readonly longestFault: Micros;
  readonly isRunning: boolean;
  readonly isWatchable: boolean;
}

/** All columns share one scale. A full bar is an outage that lasts until the repair, or as long as the longest fault. */
function OutageBar({
  result,
  longestFault,
}: {
  readonly result: CellResult;
  readonly longestFault: Micros;
}): ReactNode {
  const share = result.recovery === "alone" ? Math.min(1, result.writeOutageSeconds.max / toSeconds(longestFault)) : 1;
  return <span className="drill-bar" style={{ width: `calc(${share.toFixed(3)} * var(--full-bar))` }} />;
}

export function WatchLabel({ isWatchable }: { readonly isWatchable: boolean }): ReactNode {
  const Icon = isWatchable ? Play : Download;
  return (
    <>
      <Icon className="drill-sign" size={12} fill={isWatchable ? "currentColor" : "none"} aria-hidden="true" />
      {isWatchable ? "Watch" : "Download"}
    </>
  );
}

export function ResultCell({ id, cell, column, longestFault, isRunning, isWatchable }: ResultCellProps): ReactNode {
  const services = useServices();
  if (cell.status === "pending") return <td className="drill-plain faint">{isRunning ? "Waiting…" : "Not run"}</td>;
  const { main, tone, lost, notes } = describeCell(cell, column);
  if (cell.status === "notApplicable") return <td className="drill-plain small faint">{main}</td>;
  const { result } = cell;
  const isPartial = cell.status === "partial";
  const watch = (): void => void watchCell(services, { id, column, trial: result.worst });
  return (
    <td data-lost={lost === undefined ? undefined : ""}>
      <button type="button" id={id} className="drill-cell" data-partial={isPartial ? "" : undefined} onClick={watch}>
        <span className="only-read">
          {FAILURE_TITLES[cell.id]}, {column.name}:
        </span>{" "}
        <span className="drill-figures">
          {tone === "outage" ? <OutageBar result={result} longestFault={longestFault} /> : null}
          <span className={tone === "outage" ? "strong warning" : "quiet"}>
            {tone === "ok" ? <Check className="drill-sign" size={15} aria-hidden="true" /> : null}
            {tone === "outage" ? <span className="only-read">Write outage: </span> : null}
            {main}
          </span>{" "}
          {lost === undefined ? null : (
            <span className="strong lost">
              <X className="drill-sign" size={15} strokeWidth={3} aria-hidden="true" />
              {lost}
            </span>
          )}{" "}
          {isPartial ? <span className="small faint">provisional</span> : null}
        </span>{" "}
        {notes.length === 0 ? null : <span className="small quiet">{notes.join(" · ")}</span>}{" "}
        <span className="drill-watch">
          <WatchLabel isWatchable={isWatchable} />
        </span>
      </button>
    </td>
  );
}
