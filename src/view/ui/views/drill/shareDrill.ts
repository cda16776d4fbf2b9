/** The link and the Markdown for the table as it is now. */
import { drillLinkFragment } from "../../../../drill/drillLink.ts";
import { formatDrillMarkdown } from "../../../../drill/drillMarkdown.ts";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import type { ColumnSuggestions } from "../../../../drill/explanationText.ts";
import { findWorstFailure } from "../../../../drill/worstFailure.ts";
import { buildShareUrl } from "../../shared/controls/LinkField.tsx";
import { type DrillState, type Searches, type SelectedCell, searchKey, suggestionKey } from "./drillState.ts";

/** The link repeats every search that the user has not cancelled. */
export function buildDrillFragment({ columns }: DrillTable, searches: Searches, selected?: SelectedCell): string {
  return drillLinkFragment(
    columns.map((column, index) => {
      const work = searches.get(searchKey(column));
      const isRequested = work !== undefined && work.status !== "cancelled";
      return {
        ...column,
        search: isRequested ? { includesDiskLoss: work.value.includesDiskLoss } : undefined,
        selected: selected?.column === index ? selected.failure : undefined,
      };
    }),
  );
}

export function buildDrillUrl(table: DrillTable, { searches, selected }: DrillState): string {
  return buildShareUrl(buildDrillFragment(table, searches, selected));
}

/** The Markdown has the finished searches and suggestions. It shows the whole table, so its link selects no cell. */
export function buildDrillMarkdown(table: DrillTable, state: DrillState): string {
  const searches = table.columns.map((column) => {
    const work = state.searches.get(searchKey(column));
    return work?.status === "complete" ? work.value : undefined;
  });
  const suggestions = table.columns.map((column): ColumnSuggestions => {
    const worstFailure = findWorstFailure(column);
    const finishedSearches = column.cells.flatMap(({ id }) => {
      const work = (id === worstFailure ? ([id, "remedy"] as const) : [id])
        .map((purpose) => state.suggestions.get(suggestionKey(column, purpose)))
        .find((candidate) => candidate?.status === "complete");
      return work === undefined ? [] : [[id, work.value] as const];
    });
    return new Map(finishedSearches);
  });
  return formatDrillMarkdown(table, {
    searches,
    suggestions,
    link: buildDrillUrl(table, { ...state, selected: undefined }),
  });
}
