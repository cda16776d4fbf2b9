/**
 * The search results table, with a row per item and a column per replica. Items outside the true top k are listed below
 * a divider.
 */

import type { WhyQuestion } from "../../../../../model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../../../model/protocol/events/events.ts";
import type { SearchComparison } from "../../../../../model/protocol/search/searchComparison.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { formatSimilarity } from "../../../../narration/search/similarityText.ts";
import {
  buildSearchTable,
  describeHiddenRows,
  isAnswerWrong,
  isLossMark,
  rowHasDifference,
  type SearchCell,
  type SearchColumn,
  type SearchRow,
  summarizeSearchFaults,
} from "../../../../store/search/searchTable.ts";
import { findWhyQuestion } from "../../../../store/search/searchWhy.ts";
import { Swatch } from "../../../drawing/productImages/Swatch.tsx";
import { useItemHighlight } from "../../../shared/controls/useItemHighlight.ts";
import { WhyButton } from "../../../shared/controls/WhyButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import {
  MARK_NAMES,
  MarkBox,
  MovedArrow,
  SearchLegend,
  ShiftedArrow,
} from "../../../views/parts/search/SearchLegend.tsx";
import { FollowedTag } from "./FollowedResult.tsx";

/** Number of columns above which the name of a row is on a line of its own. */
const STACK_ABOVE_COLUMNS = 5;
/** The similarities of colours have up to six decimals. */
const STACK_COLOURS_ABOVE_COLUMNS = 3;

interface CellProps {
  readonly cell: SearchCell;
  readonly whyQuestion: WhyQuestion | undefined;
}

function Move({ shift, isReordered }: SearchCell) {
  if (!isReordered && shift === 0) return null;
  const Icon = isReordered ? MovedArrow : ShiftedArrow;
  return (
    <>
      <Icon isDown={shift > 0} />
      <span className="sr-only"> {isReordered ? "moved" : "shifted by a result above"}</span>
    </>
  );
}

function Mark({ cell, whyQuestion }: CellProps) {
  if (cell.mark === undefined) return cell.rank ?? "";
  const box = <MarkBox mark={cell.mark} text={cell.rank === undefined ? "" : String(cell.rank)} />;
  if (whyQuestion === undefined) return box;
  const item = cell.rank === undefined ? "The item" : `Rank ${cell.rank}`;
  return (
    <WhyButton
      question={whyQuestion}
      eventText={`${item} is ${MARK_NAMES[cell.mark]} on ${displayName(cell.replicaId)}`}
    >
      {box}
    </WhyButton>
  );
}

/** Shows the replica's own similarity where it differs from the row's. */
function Cell({ cell, whyQuestion, rowScore }: CellProps & { readonly rowScore: number }) {
  const similarity = formatSimilarity(cell.score ?? rowScore);
  if (!cell.alive) {
    return (
      <td className="search-cell text-centre muted">
        <span aria-hidden="true">·</span>
        <span className="sr-only">down</span>
      </td>
    );
  }
  return (
    <td className="search-cell text-centre muted">
      <Mark cell={cell} whyQuestion={whyQuestion} />
      <Move {...cell} />
      {cell.mark === undefined ? null : <span className="sr-only"> {MARK_NAMES[cell.mark]}</span>}
      {similarity === formatSimilarity(rowScore) ? null : (
        <span className="block strong text-main">
          <span className="sr-only">, similarity</span> {similarity}
        </span>
      )}
    </td>
  );
}

function ItemName({ row: { item, score } }: { readonly row: SearchRow }) {
  const services = useServices();
  return (
    <button
      type="button"
      className="search-item row full-width text-main"
      onClick={() => services.store.getState().openResult(item)}
    >
      <Swatch payload={item.payload} />
      <span className="wrap-anywhere grow min-w-0">
        {item.payload.name}
        <FollowedTag id={item.id} />
      </span>{" "}
      <span className="muted nowrap pad-x-1">
        <span className="sr-only">similarity</span> {formatSimilarity(score)}
      </span>
    </button>
  );
}

/** A stable reference, so that rows without a lost write do not re-render on every event. */
const NO_FEED: readonly ClusterEvent[] = [];

interface RowProps {
  readonly row: SearchRow;
  readonly isStacked: boolean;
  readonly comparison: SearchComparison;
}

function Row({ row, isStacked, comparison }: RowProps) {
  const highlightProps = useItemHighlight(row.item.id);
  const feed = useViewState((state) => (row.cells.some(({ mark }) => isLossMark(mark)) ? state.eventFeed : NO_FEED));
  const cells = row.cells.map((cell) => (
    <Cell
      key={cell.replicaId}
      cell={cell}
      rowScore={row.score}
      whyQuestion={findWhyQuestion(comparison, cell, row.item.id, feed)}
    />
  ));
  if (!isStacked) {
    return (
      <tr {...highlightProps}>
        <td className="faint pad-x-1">{row.rank}</td>
        <th className="search-name regular" scope="row">
          <ItemName row={row} />
        </th>
        {cells}
      </tr>
    );
  }
  return (
    <>
      <tr {...highlightProps}>
        <th className="search-name regular" scope="row" colSpan={row.cells.length + 2}>
          <div className="row">
            <span className="faint">{row.rank}</span>
            <ItemName row={row} />
          </div>
        </th>
      </tr>
      <tr>
        <td colSpan={2} />
        {cells}
      </tr>
    </>
  );
}

interface HeadProps {
  readonly columns: readonly SearchColumn[];
  readonly total: number;
  readonly isNarrow: boolean;
}

function Head({ columns, total, isNarrow }: HeadProps) {
  return (
    <thead>
      <tr>
        <th className="regular faint" colSpan={2} scope="col">
          <span className="row justify-between">
            {isNarrow ? "top" : "correct top"} {total} {isNarrow ? null : <span className="pad-x-1">similarity</span>}
          </span>
        </th>
        {columns.map(({ replicaId, alive }) => (
          <th key={replicaId} className="search-cell strong text-centre" scope="col">
            {alive ? displayName(replicaId) : <s>{displayName(replicaId)}</s>}
            {alive ? null : <span className="sr-only"> down</span>}
          </th>
        ))}
      </tr>
      <tr>
        <th className="faint strong" colSpan={2} scope="row">
          recall@{total}
        </th>
        {columns.map(({ replicaId, alive, recall }) => (
          <td
            key={replicaId}
            className={`text-centre ${isNarrow ? "" : "pad-x-1"} ${recall === total ? "muted" : "bold"}`}
          >
            {alive ? (isNarrow || total > 9 ? recall : `${recall}/${total}`) : "–"}
          </td>
        ))}
      </tr>
    </thead>
  );
}

function isDivergent(column: SearchColumn): boolean {
  return column.alive && summarizeSearchFaults(column) !== "correct";
}

function Differences({ columns }: { readonly columns: readonly SearchColumn[] }) {
  return (
    <ul className="search-differences row wrap small faint" aria-label="Differences">
      {columns.map((column) => (
        <li key={column.replicaId} className={isAnswerWrong(column) ? "text-main" : undefined}>
          <b>{displayName(column.replicaId)}</b>: {summarizeSearchFaults(column)}
        </li>
      ))}
    </ul>
  );
}

interface RankTableProps {
  readonly comparison: SearchComparison;
  readonly similarity: string;
}

export function RankTable({ comparison, similarity }: RankTableProps) {
  const showsOnlyDifferences = useViewState((state) => state.showsOnlyDifferences);
  const table = buildSearchTable(comparison);
  const { columns, extraRows, outOf, marks } = table;
  if (table.rows.length === 0 && extraRows.length === 0) {
    return <p className="stack muted justify-start pad-y-2">There are no acknowledged items to find.</p>;
  }
  const rows = showsOnlyDifferences ? table.rows.filter(rowHasDifference) : table.rows;
  const hiddenCount = table.rows.length - rows.length;
  const showsColours = table.rows[0]?.item.payload.kind === "colour";
  const isNarrow = columns.length > (showsColours ? STACK_COLOURS_ABOVE_COLUMNS : STACK_ABOVE_COLUMNS);
  const hasFaults = columns.some(isDivergent);
  const liveCount = columns.filter((column) => column.alive).length;
  return (
    <>
      {hasFaults ? <Differences columns={columns} /> : null}
      <table className="search-table full-width small">
        <caption className="sr-only">Rank of each item in each replica’s results</caption>
        <Head columns={columns} total={outOf} isNarrow={isNarrow} />
        <tbody>
          {rows.map((row) => (
            <Row key={row.item.id} row={row} isStacked={isNarrow} comparison={comparison} />
          ))}
          {hiddenCount === 0 ? null : (
            <tr>
              <td className="faint" colSpan={columns.length + 2}>
                {describeHiddenRows(hiddenCount, liveCount)}
              </td>
            </tr>
          )}
        </tbody>
        {extraRows.length === 0 ? null : (
          <tbody className="border-above">
            <tr>
              <th className="muted regular" colSpan={columns.length + 2} scope="rowgroup">
                Not in the correct top {outOf}
              </th>
            </tr>
            {extraRows.map((row) => (
              <Row key={row.item.id} row={row} isStacked={isNarrow} comparison={comparison} />
            ))}
          </tbody>
        )}
      </table>
      <SearchLegend marks={marks} moves={table} answeringCount={liveCount} askedCount={columns.length} />
      <p className="note pad-y-1">
        Ranked by {similarity}. A number under a rank is that replica’s own similarity. Choose an item to see its
        vector.
      </p>
    </>
  );
}
