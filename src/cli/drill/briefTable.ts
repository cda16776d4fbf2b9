/** The table of the short output. A cell has only its main findings, and refers to its warnings by number. */
import { capitalize } from "../../base/formatText.ts";
import { groupBy } from "../../base/groupBy.ts";
import { type CellWarning, concernsSearches, type WarnedError } from "../../data/databases/cellWarnings.ts";
import { describeCell } from "../../drill/drillText.ts";
import type { DrillCell, DrillColumn } from "../../drill/drillTypes.ts";
import { isConfirmed, listRealFindings } from "../../drill/realFindings.ts";
import { describeSearches } from "../../drill/searches/searchText.ts";
import { listFailureRows, type Phrase, type Side } from "../../drill/textTable.ts";
import { listCellWarnings } from "../../drill/warnedResults.ts";
import { layOutClusters, layOutCompactly } from "./tableLayout.ts";

const ERRORS_BY_SEVERITY: readonly WarnedError[] = ["loss", "recovery", "answers", "agreement", "searches", "time"];

/** Stands for the number of a warning that is not printed. */
export const OMITTED_MARK = "*";

/** Recorded findings begin like this, which is too long for a cell. */
const REAL_FINDING_PREFIX = /^real (servers|searches) (were )?/;

function repeatsRecording(column: DrillColumn, warning: CellWarning): boolean {
  return warning.failures.every((id) => isConfirmed(warning, listRealFindings(column, id)));
}

/** The warnings of all cells that have a result, each once. Those that a reader can best do without come last. */
export function listDistinctWarnings(columns: readonly DrillColumn[]): readonly CellWarning[] {
  const allWarnings = columns
    .flatMap((column) =>
      column.cells
        .flatMap((cell) => ("result" in cell ? listCellWarnings(column, cell.id) : []))
        .map((warning) => ({ ...warning, isMinor: warning.error === "time" || repeatsRecording(column, warning) })),
    )
    .sort(
      (a, b) =>
        Number(a.isMinor) - Number(b.isMinor) ||
        ERRORS_BY_SEVERITY.indexOf(a.error) - ERRORS_BY_SEVERITY.indexOf(b.error),
    );
  return groupBy(allWarnings, ({ text }) => text).map(([firstWarning]) => firstWarning);
}

/** Numbers the warnings. If all concern one server, it is named only once. */
export function formatWarnings(warnings: readonly CellWarning[]): string {
  const server = warnings[0]?.server;
  const prefix = `In ${server}, `;
  const sharesPrefix = warnings.length > 1 && warnings.every(({ text }) => text.startsWith(prefix));
  const notes = warnings.map(
    ({ text }, index) => `[${index + 1}] ${sharesPrefix ? capitalize(text.slice(prefix.length)) : text}`,
  );
  return [...(sharesPrefix ? [`In ${server}:`] : []), ...notes].join(" ");
}

function formatMarks(cellWarnings: readonly CellWarning[], footnotes: readonly CellWarning[]): string {
  const texts = new Set(cellWarnings.map(({ text }) => text));
  const numbers = footnotes.flatMap(({ text }, index) => (texts.has(text) ? `${index + 1}` : []));
  const marks = numbers.length < texts.size ? [...numbers, OMITTED_MARK] : numbers;
  return marks.length === 0 ? "" : ` [${marks.join(",")}]`;
}

function listPhrases(
  side: Side,
  cell: DrillCell,
  column: DrillColumn,
  footnotes: readonly CellWarning[],
): readonly Phrase[] {
  const { main, lost, dataLoss, brief } = describeCell(cell, column);
  if (!("result" in cell) || brief === undefined) return side === "Writes" ? [{ text: main }] : [];
  const searches = describeSearches(cell.result);
  const phrases =
    side === "Writes"
      ? [brief.main, lost ?? [], dataLoss === undefined ? [] : "stored data is gone", brief.notes].flat()
      : [searches.note === undefined ? searches.main : `${searches.main} (${searches.note})`];
  const findings = listRealFindings(column, cell.id).filter((finding) => finding.side === side.toLowerCase());
  // "Correct" beside a recorded failure would contradict it.
  const isOverruled = side === "Searches" && searches.tone === "ok" && findings.length > 0;
  const texts = [
    ...(isOverruled ? [] : phrases),
    ...findings.map(({ text }) => text.replace(REAL_FINDING_PREFIX, "real: ")),
  ];
  const warnings = listCellWarnings(column, cell.id).filter(
    (warning) => concernsSearches(warning) === (side === "Searches"),
  );
  return texts.map((text, index) => ({
    text:
      (index === 0 ? capitalize(text) : text) + (index === texts.length - 1 ? formatMarks(warnings, footnotes) : ""),
  }));
}

/** Leaves out the failures that apply to no cluster. */
export function layOutBriefTable(
  columns: readonly DrillColumn[],
  footnotes: readonly CellWarning[],
): readonly string[] {
  const listRows: typeof listFailureRows = (subset) =>
    listFailureRows(subset, (side, cell, column) => listPhrases(side, cell, column, footnotes)).filter(({ rows }) =>
      rows.some(({ label }) => label !== ""),
    );
  return columns.length === 1 ? layOutCompactly(listRows(columns)) : layOutClusters(columns, listRows);
}
