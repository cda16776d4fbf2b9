/**
 * The table as the terminal and Markdown print it. Unlike the page, they show every note, so writes and searches get a
 * row each instead of a column each.
 */
import { concernsSearches } from "../data/databases/cellWarnings.ts";
import { FAILURE_IDS } from "../data/databases/failures.ts";
import { describeCell } from "./drillText.ts";
import type { DrillCell, DrillColumn } from "./drillTypes.ts";
import { nameFailure } from "./failureTable.ts";
import { isRealDamage, listRealFindings } from "./realFindings.ts";
import { describeSearches, formatSearches, listSearchCounts } from "./searches/searchText.ts";
import { listCellWarnings } from "./warnedResults.ts";

export interface Phrase {
  readonly text: string;
  /** True for what the page shows in red. */
  readonly isLoss?: boolean;
}

export type Side = "Writes" | "Searches";

export interface FailureRows {
  readonly title: string;
  /** Each has one cell for each cluster. A failure without any result has a single row, without a label. */
  readonly rows: readonly { readonly label: Side | ""; readonly cells: readonly (readonly Phrase[])[] }[];
}

function listPhrases(side: Side, cell: DrillCell, column: DrillColumn): readonly Phrase[] {
  const { main, lost, dataLoss, notes } = describeCell(cell, column);
  if (!("result" in cell)) return side === "Writes" ? [{ text: main }] : [];
  const { id, result, status } = cell;
  const warnings = listCellWarnings(column, id)
    .filter((warning) => concernsSearches(warning) === (side === "Searches"))
    .map(({ text }) => `Warning: ${text}`);
  const remarks = [
    ...(side === "Writes" ? notes : listSearchCounts(result)),
    ...(status === "partial" ? ["provisional"] : []),
    ...(warnings.length === 0 ? [] : [warnings.join(" ")]),
  ].map((text) => ({ text }));
  const realFindings = listRealFindings(column, id)
    .filter((finding) => finding.side === side.toLowerCase())
    .map((finding) => ({ text: finding.text, isLoss: isRealDamage(finding) }));
  if (side === "Searches")
    return [
      { text: formatSearches(result), isLoss: describeSearches(result).tone === "loss" },
      ...realFindings,
      ...remarks,
    ];
  return [
    { text: main },
    ...[lost ?? [], dataLoss ?? []].flat().map((text) => ({ text, isLoss: true })),
    ...realFindings,
    ...remarks,
  ];
}

export function listFailureRows(
  columns: readonly DrillColumn[],
  describe: typeof listPhrases = listPhrases,
): readonly FailureRows[] {
  return FAILURE_IDS.map((id) => {
    const [writes = [], searches = []] = (["Writes", "Searches"] as const).map((side) =>
      columns.map((column) => column.cells.flatMap((cell) => (cell.id === id ? describe(side, cell, column) : []))),
    );
    return {
      title: nameFailure(id, ...columns).title,
      rows:
        searches.flat().length === 0
          ? [{ label: "", cells: writes }]
          : [
              { label: "Writes", cells: writes },
              { label: "Searches", cells: searches },
            ],
    };
  });
}
