/** What the drill opens with: the first cluster's worst result, and the best change for it. */
import { type ReactNode, useLayoutEffect, useRef } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import { drawConclusion } from "../../../../drill/conclusion.ts";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import { describeOtherLosses, UNTESTED_REMEDY } from "../../../../drill/suggestions/remedy.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { identifyCell } from "./cellSelection.ts";
import { getDrillSession } from "./drillSession.ts";
import { type Progress, type SelectedCell, suggestionKey } from "./drillState.ts";
import { SuggestionItem, SuggestionStatus } from "./SuggestionList.tsx";

export function Remedy({ progress: { status, value: table } }: { readonly progress: Progress<DrillTable> }): ReactNode {
  const drill = getDrillSession(useServices());
  const [column, ...otherColumns] = table.columns;
  const search = useStore(drill.store, ({ suggestions, selected }) => {
    const work = column && suggestions.get(suggestionKey(column, "remedy"));
    // An unfinished search rests while a cell is selected, or while the table has other clusters.
    return (selected === undefined && otherColumns.length === 0) || work?.status === "complete" ? work : undefined;
  });
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that cancels can disappear while it has the focus.
  const hadFocus = heading.current?.parentElement?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  });
  if (column === undefined) return null;
  const conclusion = status === "complete" ? drawConclusion(column) : undefined;
  const worstCell = conclusion && { column: 0, failure: conclusion.failure };
  // A provisional change can still be overtaken, or turn out to lose data.
  const bestSuggestion = search?.status === "complete" ? search.value.suggestions[0] : undefined;
  const otherLosses = bestSuggestion && worstCell && describeOtherLosses(bestSuggestion, worstCell.failure);
  const select = (cell: SelectedCell): void => {
    flushSync(() => drill.select(cell));
    document.getElementById(identifyCell(cell))?.focus();
  };
  return (
    <section className="drill-remedy stack gap-1 one-column" aria-labelledby="drill-remedy-title">
      <h3 ref={heading} id="drill-remedy-title" className="small regular muted" tabIndex={-1}>
        The worst result{otherColumns.length === 0 ? "" : " of the first cluster"}, and what to change
      </h3>
      {conclusion === undefined || worstCell === undefined ? (
        <p className="muted">
          {status === "complete" ? "These runs showed no harm." : "Not known until all runs have finished."}
        </p>
      ) : (
        <>
          <p>
            <strong className="drill-cause">{conclusion.text}</strong>{" "}
            <LinkButton onPress={() => select(worstCell)}>
              {search === undefined ? "See why, and try changes" : "See why"}
            </LinkButton>
          </p>
          {conclusion.isOnlyReal ? <p className="small warning">{UNTESTED_REMEDY}</p> : null}
          {bestSuggestion && (
            <ul>
              <SuggestionItem table={table} selected={worstCell} suggestion={bestSuggestion} Title="h4" />
            </ul>
          )}
          {otherLosses && (
            <p className={otherLosses.remaining > 0 ? "small warning" : "small muted"}>{otherLosses.text}</p>
          )}
          {search && <SuggestionStatus progress={search} column={column} purpose="remedy" />}
        </>
      )}
    </section>
  );
}
