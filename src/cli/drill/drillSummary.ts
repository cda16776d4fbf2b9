/** Lays out a finished drill for a terminal. */

import { removeControlCharacters } from "../../data/controlCharacters.ts";
import {
  DIFFERENCES_TITLE,
  describeColumn,
  describeMethod,
  listColumnSentences,
} from "../../data/drill/drillAssumptions.ts";
import { summarizeDrill } from "../../data/drill/drillHeadline.ts";
import type { DrillColumn } from "../../data/drill/drillTypes.ts";
import { listExplanations, type TextSection } from "../../data/drill/explanationText.ts";
import { describeLossSearch } from "../../data/drill/lossSearchText.ts";
import { type FailureRows, listFailureRows } from "../../data/drill/textTable.ts";
import { TEXT_COLUMNS, wrapAtSpaces } from "../textLayout.ts";
import type { DrillOutcome } from "./executeDrill.ts";

/** More clusters are printed in several tables. */
const MAX_CLUSTERS_PER_TABLE = 3;
const GAP = "  ";
/** The width of the failures' titles beside several clusters. */
const NARROW_TITLE_WIDTH = 16;
const LABEL_WIDTH = "Searches".length;

/** Each cell is a list of paragraphs. */
type Row = readonly (readonly string[])[];

/** Keeps a number with its unit. Breaks long words, because a name need not have spaces. */
function wrap(text: string, width: number): readonly string[] {
  const pieces = new RegExp(`.{1,${width}}`, "gu");
  const joined = removeControlCharacters(text).replace(/(?<=\d) (?=m?s\b)/g, "\0");
  return wrapAtSpaces(joined, width).flatMap((line) => line.replaceAll("\0", " ").match(pieces) ?? []);
}

/** Each cell is a list of lines that fit its width. */
function joinCells(cells: Row, widths: readonly number[]): readonly string[] {
  return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
    widths
      .map((width, at) => (cells[at]?.[line] ?? "").padEnd(width))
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
function layOutColumns(columns: readonly DrillColumn[]): readonly string[] {
  const failures = listFailureRows(columns);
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

function layOutNotes({ table, searches }: DrillOutcome, column: DrillColumn): readonly string[] {
  const search = searches[table.columns.indexOf(column)];
  const text = describeColumn(column, table.columns);
  const notes = [
    ...listColumnSentences(text),
    ...(search === undefined ? [] : [`Shortest way to lose a write: ${describeLossSearch(search)}.`]),
    ...(text.differences.length === 0 ? [] : [DIFFERENCES_TITLE]),
  ];
  const indented = notes.flatMap((note) => wrap(note, TEXT_COLUMNS - GAP.length)).map((line) => GAP + line);
  const points = text.differences.flatMap((point) =>
    wrap(point, TEXT_COLUMNS - 2 * GAP.length).map((line, at) => `${GAP}${at === 0 ? "- " : GAP}${line}`),
  );
  return [...wrap(column.name, TEXT_COLUMNS), ...indented, ...points];
}

/** Flags stay on one line, so that they can be copied. */
function layOutSection({ name }: DrillColumn, { heading, items, note }: TextSection): readonly string[] {
  const indent = (text: string, depth: number): readonly string[] =>
    wrap(text, TEXT_COLUMNS - depth * GAP.length).map((line) => GAP.repeat(depth) + line);
  return [
    ...indent(`${name}: ${heading}`, 0),
    ...items.flatMap(({ title, flags, lines, caveats = [] }) => [
      ...indent(title, 1),
      ...(flags === undefined ? [] : [GAP.repeat(2) + removeControlCharacters(flags)]),
      ...lines.flatMap((line) => indent(line, 2)),
      ...caveats.flatMap(({ text, source }) => [...indent(`Caveat: ${text}`, 2), GAP.repeat(2) + source]),
    ]),
    ...(note === undefined ? [] : indent(note, 1)),
  ];
}

export function formatDrillSummary(outcome: DrillOutcome): string {
  const { table, suggestions } = outcome;
  const { headline, detail } = summarizeDrill(table);
  const groups = Array.from({ length: Math.ceil(table.columns.length / MAX_CLUSTERS_PER_TABLE) }, (_, at) =>
    table.columns.slice(at * MAX_CLUSTERS_PER_TABLE, (at + 1) * MAX_CLUSTERS_PER_TABLE),
  );
  const blocks = [
    [headline, detail].flatMap((text) => wrap(text, TEXT_COLUMNS)),
    ...groups.map(layOutColumns),
    wrap(describeMethod(table), TEXT_COLUMNS),
    ...table.columns.flatMap((column, at) => [
      layOutNotes(outcome, column),
      ...listExplanations(column, suggestions[at]).map((section) => layOutSection(column, section)),
    ]),
  ];
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}
