/** The drill's table: one row for each failure, one column for each cluster, and the details below the selected row. */

import { Fragment, type ReactNode } from "react";
import { FAILURE_IDS } from "../../../../data/databases/failures.ts";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import { nameFailure } from "../../../../drill/failureTable.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import { CellDetail } from "./CellDetail.tsx";
import { ClusterFacts, ClusterNames, type ColumnActions, FigureLabels } from "./ClusterHeads.tsx";
import { identifyCell } from "./cellSelection.ts";
import { getDrillSession } from "./drillSession.ts";
import { type Searches, type SelectedCell, searchKey } from "./drillState.ts";
import { LossSearchCell } from "./LossSearchCell.tsx";
import { ResultCell } from "./ResultCell.tsx";
import { VendorDefaults } from "./VendorDefaults.tsx";
import { fitsStage } from "./watchTrial.ts";
import "./resultsTable.css";

interface ResultsTableProps extends ColumnActions {
  readonly table: DrillTable;
  readonly searches: Searches;
  readonly selected: SelectedCell | undefined;
  readonly isRunning: boolean;
  /** A phone shows the results before the facts of the clusters. */
  readonly isPhone: boolean;
}

export function ResultsTable({
  table,
  searches,
  selected,
  isRunning,
  isPhone,
  ...actions
}: ResultsTableProps): ReactNode {
  const drill = getDrillSession(useServices());
  const { columns } = table;
  const facts = <ClusterFacts columns={columns} {...actions} />;
  return (
    <table className="drill-table" aria-label="Failover drill">
      <thead>
        <ClusterNames columns={columns} onEdit={actions.onEdit} />
        {isPhone ? null : facts}
        <VendorDefaults columns={columns} />
        <FigureLabels count={columns.length} />
      </thead>
      <tbody>
        {FAILURE_IDS.map((failure, row) => (
          <Fragment key={failure}>
            <tr className="drill-row" data-selected={selected?.failure === failure ? "" : undefined}>
              <th scope="row">{nameFailure(failure, ...columns).title}</th>
              {columns.map((column, index) => {
                const [cell, position] = [column.cells[row], { column: index, failure }];
                const isSelected = selected?.column === index && selected.failure === failure;
                return (
                  cell && (
                    <ResultCell
                      key={index}
                      id={identifyCell(position)}
                      cell={cell}
                      column={column}
                      isRunning={isRunning}
                      isSelected={isSelected}
                      onToggle={() => drill.select(isSelected ? undefined : position)}
                    />
                  )
                );
              })}
            </tr>
            {selected?.failure === failure ? (
              <tr className="drill-detail-row">
                <td colSpan={columns.length + 1} className="whole-row">
                  <CellDetail key={selected.column} table={table} selected={selected} />
                </td>
              </tr>
            ) : null}
          </Fragment>
        ))}
        <tr className="drill-row">
          <th scope="row">Shortest way to lose a write</th>
          {columns.map((column, index) => (
            <LossSearchCell
              key={index}
              id={`drill-${index + 1}-lost-write`}
              column={column}
              progress={searches.get(searchKey(column))}
              isWatchable={fitsStage(column.testedSetup)}
            />
          ))}
        </tr>
      </tbody>
      {isPhone ? <tfoot>{facts}</tfoot> : null}
    </table>
  );
}
