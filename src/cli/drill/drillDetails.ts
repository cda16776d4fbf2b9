/** The output of `--details`: every note, warning, assumption and cause. */

import { removeControlCharacters } from "../../data/formats/controlCharacters.ts";
import { drawConclusion } from "../../drill/conclusion.ts";
import {
  DIFFERENCES_TITLE,
  describeColumn,
  describeMethod,
  listColumnSentences,
} from "../../drill/drillAssumptions.ts";
import { summarizeDrill } from "../../drill/drillHeadline.ts";
import type { DrillColumn } from "../../drill/drillTypes.ts";
import { listExplanations, type TextSection } from "../../drill/explanationText.ts";
import { describeLossSearch } from "../../drill/lossSearchText.ts";
import { listFailureRows } from "../../drill/textTable.ts";
import { compareWithDefaults } from "../../drill/vendorDefaults.ts";
import { TEXT_COLUMNS } from "../textLayout.ts";
import { type ClusterOrigin, describeTest } from "./changeFlags.ts";
import type { DrillOutcome } from "./executeDrill.ts";
import { GAP, layOutClusters, wrap } from "./tableLayout.ts";

export const FAILED_HEADING = "FAILED (exit code 3)";
export const SUGGEST_HINT = "No change was tried. Add --suggest to try some.";
const REMEDY_HINT = "Changes were tried only for the worst failure. Add --suggest for more changes and failures.";

function layOutNotes({ table, searches }: DrillOutcome, column: DrillColumn): readonly string[] {
  const search = searches[table.columns.indexOf(column)];
  const text = describeColumn(column, table.columns);
  const notes = [
    ...listColumnSentences(text),
    ...(search === undefined ? [] : [`Shortest way to lose a write: ${describeLossSearch(search)}.`]),
    ...(text.differences.length === 0 ? [] : [DIFFERENCES_TITLE]),
  ];
  const noteLines = notes.flatMap((note) => wrap(note, TEXT_COLUMNS - GAP.length)).map((line) => GAP + line);
  const points = text.differences.flatMap((point) =>
    wrap(point, TEXT_COLUMNS - 2 * GAP.length).map((line, index) => `${GAP}${index === 0 ? "- " : GAP}${line}`),
  );
  return [...wrap(column.name, TEXT_COLUMNS), ...noteLines, ...points];
}

/** Flags stay on one line, so that they can be copied. */
export function layOutSection({ name }: DrillColumn, { heading, items, note }: TextSection): readonly string[] {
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

/** The worst result, and how the cluster compares with a default installation. */
function layOutOpening({ table }: DrillOutcome, column: DrillColumn, origin?: ClusterOrigin): readonly string[] {
  const { sentences, settings } = compareWithDefaults(column.setup);
  const text = [drawConclusion(column)?.text ?? [], sentences].flat().join(" ");
  if (text === "") return [];
  const flags = describeTest("the default", origin ?? { start: column.setup, flags: [] }, settings).join(" ");
  return [
    ...wrap(table.columns.length === 1 ? text : `${column.name}: ${text}`, TEXT_COLUMNS),
    ...(flags === "" ? [] : [removeControlCharacters(flags)]),
  ];
}

export function formatDrillDetails(
  outcome: DrillOutcome,
  exceededLimits: readonly string[] = [],
  origins: readonly ClusterOrigin[] = [],
): string {
  const { table, suggestions, isRemedyOnly } = outcome;
  const { headline, detail } = summarizeDrill(table);
  const blocks = [
    [headline, detail].flatMap((text) => wrap(text, TEXT_COLUMNS)),
    ...table.columns
      .map((column, index) => layOutOpening(outcome, column, origins[index]))
      .filter(({ length }) => length > 0),
    layOutClusters(table.columns, listFailureRows),
    wrap(describeMethod(table), TEXT_COLUMNS),
    ...table.columns.flatMap((column, index) => [
      layOutNotes(outcome, column),
      ...listExplanations(column, suggestions[index]).map((section) => layOutSection(column, section)),
    ]),
    ...(suggestions.length === 0 ? [[SUGGEST_HINT]] : []),
    ...(isRemedyOnly ? [[REMEDY_HINT]] : []),
    ...(exceededLimits.length === 0 ? [] : [[FAILED_HEADING, ...exceededLimits.map((line) => GAP + line)]]),
  ];
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}
