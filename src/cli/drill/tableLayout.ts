/** Lays out the drill's table for a terminal. */
import { removeControlCharacters } from "../../data/formats/controlCharacters.ts";
import type { DrillColumn } from "../../drill/drillTypes.ts";
import type { FailureRows } from "../../drill/textTable.ts";
import { measureWidth, padToWidth, TEXT_COLUMNS, wrapAtSpaces } from "../textLayout.ts";

/** More clusters are printed in several tables. */
const MAX_CLUSTERS_PER_TABLE = 3;
export const GAP = "  ";
const NO_BREAK_SPACE = "\u00a0";
const MIN_CELL_WIDTH = 22;
/** The width of the failures' titles beside several clusters. */
const NARROW_TITLE_WIDTH = 16;
const LABEL_WIDTH = "Searches".length;

/** Each cell is a list of paragraphs. */
type Row = readonly (readonly string[])[];

function breakLongWord(word: string, width: number): readonly string[] {
  if (measureWidth(word) <= width) return [word];
  const pieces: string[] = [];
  for (const { segment } of new Intl.Segmenter("en").segment(word)) {
    const last = pieces.pop() ?? "";
    pieces.push(...(measureWidth(last + segment) <= width ? [last + segment] : [last, segment]));
  }
  return pieces;
}

/** Keeps a number with its unit. Breaks long words, because a name need not have spaces. An empty text has no lines. */
export function wrap(text: string, width: number): readonly string[] {
  const joined = removeControlCharacters(text).replace(/(?<=\d) (?=m?s\b)|(?<=\[\d+\]) /g, NO_BREAK_SPACE);
  const lines = joined === "" ? [] : wrapAtSpaces(joined, width);
  return lines.flatMap((line) => breakLongWord(line.replaceAll(NO_BREAK_SPACE, " "), width));
}

/** Each cell is a list of lines that fit its width. */
function joinCells(cells: Row, widths: readonly number[]): readonly string[] {
  return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
    widths
      .map((width, at) => padToWidth(cells[at]?.[line] ?? "", width))
      .join(GAP)
      .trimEnd(),
  );
}

function layOutRow(row: Row, widths: readonly number[]): readonly string[] {
  return joinCells(
    widths.map((width, at) => (row[at] ?? []).flatMap((paragraph) => wrap(paragraph, width))),
    widths,
  );
}

function drawRule(widths: readonly number[]): string {
  return widths.map((width) => "-".repeat(width)).join(GAP);
}

/** The title runs beside both rows. A stacked cell starts a line for each phrase. */
function layOutFailure(
  { title, rows }: FailureRows,
  [titleWidth = 0, ...widths]: readonly number[],
  isStacked: boolean,
): readonly string[] {
  const lines = rows.flatMap(({ label, cells }) => {
    const texts = cells.map((phrases) => phrases.map(({ text }) => text));
    return layOutRow([[label], ...texts.map((parts) => (isStacked ? parts : [parts.join("; ")]))], widths);
  });
  return joinCells([wrap(title, titleWidth), lines], [titleWidth, 0]);
}

/** Several clusters have narrow cells, so rules separate the failures. */
function layOutColumns(columns: readonly DrillColumn[], failures: readonly FailureRows[]): readonly string[] {
  const isStacked = columns.length > 1;
  const titleWidth = isStacked ? NARROW_TITLE_WIDTH : Math.max(...failures.map(({ title }) => title.length));
  const width = Math.floor((TEXT_COLUMNS - titleWidth - GAP.length - LABEL_WIDTH) / columns.length) - GAP.length;
  const widths = [titleWidth, LABEL_WIDTH, ...columns.map(() => width)];
  return [
    ...layOutRow([["Failure"], [], ...columns.map(({ name }) => [name])], widths),
    ...failures.flatMap((failure, at) => [
      ...(isStacked || at === 0 ? [drawRule(widths)] : []),
      ...layOutFailure(failure, widths, isStacked),
    ]),
  ];
}

/** Gives writes and searches a row each. */
export function layOutClusters(
  columns: readonly DrillColumn[],
  listRows: (columns: readonly DrillColumn[]) => readonly FailureRows[],
): readonly string[] {
  const [first, rest] = [columns.slice(0, MAX_CLUSTERS_PER_TABLE), columns.slice(MAX_CLUSTERS_PER_TABLE)];
  return [
    ...layOutColumns(first, listRows(first)),
    ...(rest.length === 0 ? [] : ["", ...layOutClusters(rest, listRows)]),
  ];
}

/** Gives each phrase its own line if that takes no more room than running text. */
function wrapPhrases(phrases: readonly string[], width: number): readonly string[] {
  const [stacked, running] = [phrases.flatMap((text) => wrap(text, width)), wrap(phrases.join("; "), width)];
  return stacked.length <= running.length ? stacked : running;
}

/** Puts the writes and searches of one cluster side by side, and divides the width so that the fewest cells wrap. */
export function layOutCompactly(failures: readonly FailureRows[]): readonly string[] {
  const table: readonly Row[] = [
    [["FAILURE"], ["WRITES"], ["SEARCHES"]],
    ...failures.map(({ title, rows }) => [[title], ...rows.map(({ cells }) => cells.flat().map(({ text }) => text))]),
  ];
  const titleWidth = Math.max(...failures.map(({ title }) => title.length));
  const rest = TEXT_COLUMNS - titleWidth - 2 * GAP.length;
  return Array.from({ length: rest - 2 * MIN_CELL_WIDTH + 1 }, (_, at) => MIN_CELL_WIDTH + at)
    .map((writesWidth) => {
      const widths = [titleWidth, writesWidth, rest - writesWidth];
      return table.flatMap((row) =>
        joinCells(
          widths.map((width, at) => wrapPhrases(row[at] ?? [], width)),
          widths,
        ),
      );
    })
    .reduce((best, lines) => (lines.length < best.length ? lines : best));
}
