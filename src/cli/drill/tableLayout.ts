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
    const lastPiece = pieces.pop() ?? "";
    pieces.push(...(measureWidth(lastPiece + segment) <= width ? [lastPiece + segment] : [lastPiece, segment]));
  }
  return pieces;
}

/** Keeps a number with its unit. Breaks long words, because a name need not have spaces. An empty text has no lines. */
export function wrap(text: string, width: number): readonly string[] {
  const unbreakableText = removeControlCharacters(text).replace(/(?<=\d) (?=m?s\b)|(?<=\[\d+\]) /g, NO_BREAK_SPACE);
  const lines = unbreakableText === "" ? [] : wrapAtSpaces(unbreakableText, width);
  return lines.flatMap((line) => breakLongWord(line.replaceAll(NO_BREAK_SPACE, " "), width));
}

/** Each cell is a list of lines that fit its width. */
function joinCells(cells: Row, widths: readonly number[]): readonly string[] {
  return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
    widths
      .map((width, index) => padToWidth(cells[index]?.[line] ?? "", width))
      .join(GAP)
      .trimEnd(),
  );
}

function layOutRow(row: Row, widths: readonly number[]): readonly string[] {
  return joinCells(
    widths.map((width, index) => (row[index] ?? []).flatMap((paragraph) => wrap(paragraph, width))),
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
    ...failures.flatMap((failure, index) => [
      ...(isStacked || index === 0 ? [drawRule(widths)] : []),
      ...layOutFailure(failure, widths, isStacked),
    ]),
  ];
}

/** Gives writes and searches a row each. */
export function layOutClusters(
  columns: readonly DrillColumn[],
  listRows: (columns: readonly DrillColumn[]) => readonly FailureRows[],
): readonly string[] {
  const [head, tail] = [columns.slice(0, MAX_CLUSTERS_PER_TABLE), columns.slice(MAX_CLUSTERS_PER_TABLE)];
  return [
    ...layOutColumns(head, listRows(head)),
    ...(tail.length === 0 ? [] : ["", ...layOutClusters(tail, listRows)]),
  ];
}

/** Gives each phrase its own line if that takes no more room than running text. */
function wrapPhrases(phrases: readonly string[], width: number): readonly string[] {
  const [stackedLines, inlineLines] = [phrases.flatMap((text) => wrap(text, width)), wrap(phrases.join("; "), width)];
  return stackedLines.length <= inlineLines.length ? stackedLines : inlineLines;
}

/** Puts the writes and searches of one cluster side by side, and divides the width so that the fewest cells wrap. */
export function layOutCompactly(failures: readonly FailureRows[]): readonly string[] {
  const table: readonly Row[] = [
    [["FAILURE"], ["WRITES"], ["SEARCHES"]],
    ...failures.map(({ title, rows }) => [[title], ...rows.map(({ cells }) => cells.flat().map(({ text }) => text))]),
  ];
  const titleWidth = Math.max(...failures.map(({ title }) => title.length));
  const remainingWidth = TEXT_COLUMNS - titleWidth - 2 * GAP.length;
  return Array.from({ length: remainingWidth - 2 * MIN_CELL_WIDTH + 1 }, (_, index) => MIN_CELL_WIDTH + index)
    .map((writesWidth) => {
      const widths = [titleWidth, writesWidth, remainingWidth - writesWidth];
      return table.flatMap((row) =>
        joinCells(
          widths.map((width, index) => wrapPhrases(row[index] ?? [], width)),
          widths,
        ),
      );
    })
    .reduce((shortest, lines) => (lines.length < shortest.length ? lines : shortest));
}
