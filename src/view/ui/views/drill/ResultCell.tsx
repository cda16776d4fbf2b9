/** One failure's figures for one cluster. A cell with a result is a button that shows its details. */

import { ChevronRight } from "lucide-react";
import type { ReactNode } from "react";
import { abbreviateWarnings } from "../../../../data/databases/cellWarnings.ts";
import { type CellText, describeCell } from "../../../../drill/drillText.ts";
import type { CellResult, DrillCell, DrillColumn } from "../../../../drill/drillTypes.ts";
import { nameFailure } from "../../../../drill/failureTable.ts";
import { isConfirmed, isRealDamage, listRealFindings } from "../../../../drill/realFindings.ts";
import { describeSearches, type SearchTone } from "../../../../drill/searches/searchText.ts";
import { listCellWarnings } from "../../../../drill/warnedResults.ts";
import { DETAIL_ID } from "./cellSelection.ts";

interface ResultCellProps {
  readonly id: string;
  readonly cell: DrillCell;
  readonly column: DrillColumn;
  readonly isRunning: boolean;
  readonly isSelected: boolean;
  readonly onToggle: () => void;
}

const SEARCH_STYLES: Readonly<Record<SearchTone, string>> = { ok: "faint", outage: "text-main", loss: "strong lost" };

/** Keeps a closing figure, such as "5.5–21 s", on one line. */
function Finding({ text }: { readonly text: string }): ReactNode {
  const [label, figure] = text.split(/(\d\S* m?s)$/);
  return (
    <>
      {label}
      {figure === undefined ? null : <span className="nowrap">{figure}</span>}
    </>
  );
}

function WriteFigures({ text: { main, lost, dataLoss, tone, brief } }: { readonly text: CellText }): ReactNode {
  const notes = brief?.notes ?? [];
  return (
    <span className="drill-figures">
      <span className={tone === "outage" ? "text-main" : "faint"}>
        <span className="drill-side faint">Writes: </span>
        <Finding text={brief?.main ?? main} />
      </span>{" "}
      {lost === undefined ? null : <span className="strong lost">{lost}</span>}{" "}
      {dataLoss === undefined ? null : <span className="small strong lost">{dataLoss}</span>}{" "}
      {notes.length === 0 ? null : <span className="small faint">{notes.join(" · ")}</span>}
    </span>
  );
}

function SearchFigures({ result }: { readonly result: CellResult }): ReactNode {
  const { main, tone, note } = describeSearches(result);
  return (
    <span className="drill-figures">
      <span>
        <span className="drill-side faint">Searches: </span>
        <span className={SEARCH_STYLES[tone]}>
          <Finding text={main} />
        </span>
      </span>{" "}
      {note === undefined ? null : <span className="small faint">{note}</span>}
    </span>
  );
}

export function ResultCell({ id, cell, column, isRunning, isSelected, onToggle }: ResultCellProps): ReactNode {
  const text = describeCell(cell, column);
  if (cell.status === "notApplicable") return <td className="drill-plain small faint">{text.main}</td>;
  const real = listRealFindings(column, cell.id);
  const warnings = abbreviateWarnings(
    listCellWarnings(column, cell.id).filter((warning) => !isConfirmed(warning, real)),
  );
  // The button exists before its result, so that it keeps the focus when a new column fills in.
  return (
    <td>
      <button
        type="button"
        id={id}
        className="drill-cell tabular-nums"
        data-partial={cell.status === "partial" ? "" : undefined}
        aria-expanded={isSelected}
        aria-controls={isSelected ? DETAIL_ID : undefined}
        onClick={onToggle}
      >
        <span className="sr-only">
          {nameFailure(cell.id, column).title}, {column.name}:
        </span>{" "}
        {cell.status === "pending" ? (
          <span className="faint">{isRunning ? "Waiting…" : "Not run"}</span>
        ) : (
          <>
            <WriteFigures text={text} /> <SearchFigures result={cell.result} />{" "}
            {real.map((finding) => (
              <span
                key={finding.text}
                className={isRealDamage(finding) ? "whole-row small strong lost" : "whole-row small text-main"}
              >
                <Finding text={finding.text} />{" "}
              </span>
            ))}
            {warnings.length === 0 ? null : <span className="whole-row small warning">{warnings.join(" · ")}</span>}{" "}
            {cell.status === "partial" ? <span className="sr-only">provisional</span> : null}
          </>
        )}
        <ChevronRight className="drill-opens" size={16} aria-hidden="true" />
      </button>
    </td>
  );
}
