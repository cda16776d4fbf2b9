/** Lays out a finished drill for a terminal. */

import { present } from "../../base/assert.ts";
import { removeControlCharacters } from "../../data/controlCharacters.ts";
import {
  DIFFERENCES_TITLE,
  describeColumn,
  describeMethod,
  listColumnSentences,
} from "../../data/drill/drillAssumptions.ts";
import { summarizeDrill } from "../../data/drill/drillHeadline.ts";
import { describeCell, formatCell } from "../../data/drill/drillText.ts";
import type { DrillColumn } from "../../data/drill/drillTypes.ts";
import { listExplanations, type TextSection } from "../../data/drill/explanationText.ts";
import { FAILURE_IDS } from "../../data/drill/failures.ts";
import { nameFailure } from "../../data/drill/failureTable.ts";
import { describeLossSearch } from "../../data/drill/lossSearchText.ts";
import { TEXT_COLUMNS, wrapAtSpaces } from "../textLayout.ts";
import type { DrillOutcome } from "./executeDrill.ts";

/** More clusters are printed in several tables. */
const MAX_CLUSTERS_PER_TABLE = 3;
const GAP = "  ";
/** The width of the failures' titles when the cells have to be wrapped. */
const NARROW_TITLE_WIDTH = 23;

/** Each cell is a list of paragraphs. */
type Row = readonly (readonly string[])[];

/** Also breaks long words, because a name need not have spaces. */
function wrap(text: string, width: number): readonly string[] {
  const pieces = new RegExp(`.{1,${width}}`, "gu");
  return wrapAtSpaces(removeControlCharacters(text), width).flatMap((line) => line.match(pieces) ?? []);
}

function layOutRow(row: Row, widths: readonly number[]): readonly string[] {
  const cells = widths.map((width, at) => (row[at] ?? []).flatMap((paragraph) => wrap(paragraph, width)));
  return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
    widths
      .map((width, at) => (cells[at]?.[line] ?? "").padEnd(width))
      .join(GAP)
      .trimEnd(),
  );
}

function drawRule(widths: readonly number[]): string {
  return widths.map((width) => "-".repeat(width)).join(GAP);
}

function listRows(columns: readonly DrillColumn[], isStacked: boolean): readonly Row[] {
  return FAILURE_IDS.map((id, at) => [
    [nameFailure(id, ...columns).title],
    ...columns.map((column) => {
      const cell = present(column.cells[at], "a cell");
      if (!isStacked) return [formatCell(cell, column)];
      const { main, lost, gone, notes, warnings = [] } = describeCell(cell, column);
      return [main, lost ?? [], gone ?? [], notes, warnings].flat();
    }),
  ]);
}

/** Gives each failure one line if that fits. If several clusters have to be wrapped, rules separate the rows. */
function layOutColumns(columns: readonly DrillColumn[]): readonly string[] {
  const head: Row = [["Failure"], ...columns.map(({ name }) => [name])];
  const lines = listRows(columns, false);
  const natural = head.map((_, at) => Math.max(...[head, ...lines].map((row) => row[at]?.[0]?.length ?? 0)));
  const [titleWidth = 0] = natural;
  const compact =
    columns.length > 1 ? natural : natural.map((width) => Math.min(width, TEXT_COLUMNS - titleWidth - GAP.length));
  if (drawRule(compact).length <= TEXT_COLUMNS)
    return [...layOutRow(head, compact), drawRule(compact), ...lines.flatMap((row) => layOutRow(row, compact))];
  const width = Math.floor((TEXT_COLUMNS - NARROW_TITLE_WIDTH) / columns.length) - GAP.length;
  const widths = [NARROW_TITLE_WIDTH, ...columns.map(() => width)];
  const rows = listRows(columns, true).flatMap((row) => [drawRule(widths), ...layOutRow(row, widths)]);
  return [...layOutRow(head, widths), ...rows];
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
