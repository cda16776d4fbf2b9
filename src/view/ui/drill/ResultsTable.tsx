/** The drill's table: one row for each failure, and one column for each cluster. */
import type { ReactNode } from "react";
import type { DrillTable } from "../../../data/drill/drillTypes.ts";
import { FAILURE_IDS, FAILURE_TITLES } from "../../../data/drill/failures.ts";
import { ClusterHeads, type ColumnActions } from "./ClusterHeads.tsx";
import { type Searches, searchKey } from "./drillState.ts";
import { LossSearchCell } from "./LossSearchCell.tsx";
import { ResultCell } from "./ResultCell.tsx";
import { fitsStage } from "./watchTrial.ts";

interface ResultsTableProps extends ColumnActions {
  readonly table: DrillTable;
  readonly searches: Searches;
  readonly isRunning: boolean;
}

export function ResultsTable({ table, searches, isRunning, ...actions }: ResultsTableProps): ReactNode {
  const columns = table.columns.map((column, index) => ({
    column,
    prefix: `drill-${index + 1}`,
    isWatchable: fitsStage(column.tested),
  }));
  return (
    <table className="drill-table" data-columns={columns.length} aria-label="Failover drill">
      <ClusterHeads table={table} watchable={columns.map(({ isWatchable }) => isWatchable)} {...actions} />
      <tbody>
        {FAILURE_IDS.map((failure, row) => (
          <tr key={failure}>
            <th scope="row">{FAILURE_TITLES[failure]}</th>
            {columns.map(({ column, prefix, isWatchable }) => {
              const cell = column.cells[row];
              return (
                cell && (
                  <ResultCell
                    key={prefix}
                    id={`${prefix}-${failure}`}
                    cell={cell}
                    column={column}
                    longestFault={table.longestFault}
                    isRunning={isRunning}
                    isWatchable={isWatchable}
                  />
                )
              );
            })}
          </tr>
        ))}
        <tr>
          <th scope="row">Shortest way to lose a write</th>
          {columns.map(({ column, prefix, isWatchable }) => (
            <LossSearchCell
              key={prefix}
              id={`${prefix}-lost-write`}
              column={column}
              work={searches.get(searchKey(column))}
              isWatchable={isWatchable}
            />
          ))}
        </tr>
      </tbody>
    </table>
  );
}
