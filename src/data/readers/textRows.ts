/** Reads an id and a text from each row of a sheet, within the limits on rows and characters. */
import { hasWords } from "../texts/textEmbedder.ts";
import { quoteCell } from "./cellParsing.ts";
import { cellLabel } from "./cellValues.ts";
import { describeColumn } from "./columnDetection.ts";
import type { RowSink, Sheet, SheetColumn } from "./sheet.ts";
import { PROGRESS_INTERVAL_ROWS } from "./tableBuilder.ts";
import { joinTextCells, readCellText } from "./textColumns.ts";
import {
  describeSample,
  describeSkippedRows,
  formatCountedNoun,
  formatRowLocation,
  isInSample,
  MAX_ROWS,
  rejectFile,
  rejectTooManyRows,
  type VectorReadOptions,
} from "./vectorTable.ts";

/** Limit on the length of all texts together. Every replica holds a copy of them. */
export const MAX_TOTAL_CHARACTERS = 20_000_000;

export interface TextRows {
  readonly ids: readonly string[];
  readonly texts: readonly string[];
  readonly notes: readonly string[];
  /** True if the ids are row numbers. */
  readonly isNumbered: boolean;
}

interface TextRow {
  readonly rowNumber: number;
  readonly location: string;
  readonly id: string;
  readonly text: string;
}

function findIdProblem(rows: readonly TextRow[], column: SheetColumn): string | undefined {
  const seenIds = new Set<string>();
  for (const { id, location } of rows) {
    if (id === "" || seenIds.has(id))
      return `${describeColumn(column)} ${id === "" ? "is empty" : `repeats ${quoteCell(id)}`} in ${location.toLowerCase()}`;
    seenIds.add(id);
  }
  return undefined;
}

function rejectTooMuchText(location: string, rowsThatFit: number): never {
  const limit = MAX_TOTAL_CHARACTERS.toLocaleString("en-US");
  rejectFile(
    `At most ${limit} characters of text can be loaded, and the file exceeds that in ${location.toLowerCase()}.`,
    rowsThatFit > 0 ? { samples: [{ first: rowsThatFit }] } : {},
  );
}

/** If a guessed id is missing or repeated, the rows are numbered instead, so that no text is lost. */
export async function readTextRows(
  sheet: Sheet,
  columns: readonly SheetColumn[],
  id: SheetColumn | undefined,
  readOptions: VectorReadOptions,
): Promise<TextRows> {
  const { sample, idColumn, onProgress, queries, textVersion } = readOptions;
  // A tag in a query, or in Markdown that has already been rendered, is an example of code.
  const keepsMarkup = textVersion === 1 || queries || sheet.documentFormat === "markdown";
  const removeMarkup = keepsMarkup ? undefined : (await import("./visibleText.ts")).removeMarkup;
  let markupCount = 0;
  const unreadable: string[] = [];
  const rows: TextRow[] = [];
  let [skippedCount, firstSkipped, characters, exceedsLimit] = [0, "", 0, false];
  const skip = (location: string, count: number): void => {
    if (!isInSample(table.rows, sample)) return;
    firstSkipped ||= location;
    skippedCount += count;
  };
  const table: RowSink["table"] = {
    rows: 0,
    skipsNextRow() {
      if (isInSample(table.rows, sample) && !exceedsLimit) return false;
      table.rows += 1;
      return true;
    },
    leaveOut(location) {
      // Skipping a query would shift the answers to all later ones.
      if (queries) rejectFile(`${location} has no letters or digits to search for. Correct or remove it.`);
      skip(location, 1);
      table.rows += 1;
    },
  };
  const sheetNotes = await sheet.feed({
    table,
    readOptions,
    id: id?.index,
    neededColumns: columns.concat(id ?? []).map(({ index }) => index),
    dimension: 0,
    skipLines: (line, count) => skip(`Line ${line}`, count),
    addRow(cells, progress, line) {
      if (table.skipsNextRow()) return;
      if (table.rows % PROGRESS_INTERVAL_ROWS === 0) onProgress?.(progress);
      const [location, text] = [formatRowLocation(table.rows + 1, line), joinTextCells(cells, columns, removeMarkup)];
      if (removeMarkup && text !== joinTextCells(cells, columns)) markupCount += 1;
      for (const { index } of columns)
        if (readCellText(cells[index]) === undefined) unreadable.push(location.toLowerCase());
      if (!hasWords(text)) return table.leaveOut(queries && line ? `Line ${line}` : location);
      characters += text.length;
      if (characters > MAX_TOTAL_CHARACTERS) rejectTooMuchText(location, rows.length);
      rows.push({ rowNumber: table.rows, location, text, id: (id && cellLabel(cells[id.index])?.trim()) ?? "" });
      exceedsLimit = rows.length > MAX_ROWS;
      table.rows += 1;
    },
  });
  if (exceedsLimit) rejectTooManyRows(table.rows, 0);
  if (rows.length === 0) rejectFile("No texts were found: the chosen cells have no letters or digits.");
  const idProblem = id && findIdProblem(rows, id);
  if (idProblem && idColumn !== undefined) rejectFile(`${idProblem}. Choose another column for the ids.`);
  const isNumbered = id === undefined || idProblem !== undefined;
  const notes = [
    sample && describeSample(sample, rows.length, table.rows),
    skippedCount > 0 && describeSkippedRows("without text", skippedCount, firstSkipped),
    unreadable.length > 0 &&
      `${formatCountedNoun(unreadable.length, "cell")} could not be read as text, first in ${unreadable[0]}. Use a string or a list of strings.`,
    markupCount > 0 && `HTML markup was removed from ${formatCountedNoun(markupCount, "row")}.`,
    idProblem && `${idProblem}, so it is not used for ids. Rows are numbered from 0.`,
    sheet.width > 1 &&
      /^(?:grand )?(?:totals?|sum):?$/i.test(rows.at(-1)?.text ?? "") &&
      "The last row may be a total. It was read as an item.",
    ...sheetNotes,
  ].filter((note) => typeof note === "string");
  return {
    ids: rows.map((row) => (isNumbered ? String(row.rowNumber) : row.id)),
    texts: rows.map(({ text }) => text),
    notes,
    isNumbered,
  };
}
