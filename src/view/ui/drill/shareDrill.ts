/** The link and the Markdown for the table as it is now. */
import { drillLinkFragment } from "../../../data/drill/drillLink.ts";
import { formatDrillMarkdown } from "../../../data/drill/drillMarkdown.ts";
import type { DrillTable } from "../../../data/drill/drillTypes.ts";
import { buildShareUrl } from "../share/LinkField.tsx";
import { type Searches, type SelectedCell, searchKey } from "./drillState.ts";

/** The link repeats every search that the user has not cancelled. */
export function buildDrillFragment({ columns }: DrillTable, searches: Searches, selected?: SelectedCell): string {
  return drillLinkFragment(
    columns.map((column, at) => {
      const work = searches.get(searchKey(column));
      const isRequested = work !== undefined && work.status !== "cancelled";
      return {
        ...column,
        search: isRequested ? { includesDiskLoss: work.value.includesDiskLoss } : undefined,
        selected: selected?.column === at ? selected.failure : undefined,
      };
    }),
  );
}

export function buildDrillUrl(table: DrillTable, searches: Searches, selected?: SelectedCell): string {
  return buildShareUrl(buildDrillFragment(table, searches, selected));
}

/** The Markdown shows the whole table, so its link selects no cell. */
export function buildDrillMarkdown(table: DrillTable, searches: Searches): string {
  const finished = table.columns.map((column) => {
    const work = searches.get(searchKey(column));
    return work?.status === "complete" ? work.value : undefined;
  });
  return formatDrillMarkdown(table, { searches: finished, link: buildDrillUrl(table, searches) });
}
