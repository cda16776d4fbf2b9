/** The drill as Markdown for a design review or a pull request. Users' names appear as literal text. */

import { listSettings, type NamedSetting } from "../data/databases/equivalentSettings.ts";
import { escapeMarkdown, formatMarkdownCode, formatMarkdownTable } from "../data/formats/markdown.ts";
import { configOfSetup } from "./clusterSetup.ts";
import { drawConclusion } from "./conclusion.ts";
import { DIFFERENCES_TITLE, describeColumn, describeMethod, listColumnSentences } from "./drillAssumptions.ts";
import { summarizeDrill } from "./drillHeadline.ts";
import type { DrillColumn, DrillTable, LossSearch } from "./drillTypes.ts";
import { type ColumnSuggestions, listExplanations, listSetFlags, type TextItem } from "./explanationText.ts";
import { describeLossSearch } from "./lossSearchText.ts";
import { presetOfSetup, readEnteredSettings } from "./setupChanges.ts";
import { describeOtherLosses } from "./suggestions/remedy.ts";
import { formatChange } from "./suggestions/suggestionText.ts";
import { listFailureRows, type Phrase } from "./textTable.ts";
import { compareWithDefaults } from "./vendorDefaults.ts";

interface MarkdownOptions {
  /** For each column, its search for a lost write, if there was one. */
  readonly searches?: readonly (LossSearch | undefined)[] | undefined;
  /** For each column, the suggestions that were asked for. */
  readonly suggestions?: readonly ColumnSuggestions[] | undefined;
  /** The address that reopens the table. */
  readonly link?: string | undefined;
}

function formatCell(phrases: readonly Phrase[]): string {
  return phrases.map(({ text, isLoss }) => (isLoss ? `**${escapeMarkdown(text)}**` : escapeMarkdown(text))).join("; ");
}

function formatSearch(search: LossSearch | undefined): string {
  if (search === undefined) return "Not searched";
  return search.status === "searching" ? "The search has not finished" : escapeMarkdown(describeLossSearch(search));
}

function formatTable({ columns }: DrillTable, searches: NonNullable<MarkdownOptions["searches"]>): string {
  const rows = listFailureRows(columns).flatMap((failure) =>
    failure.rows.map(({ label, cells }, index) => [index === 0 ? failure.title : "", label, ...cells.map(formatCell)]),
  );
  if (searches.some((search) => search !== undefined))
    rows.push(["Shortest way to lose a write", "", ...columns.map((_, index) => formatSearch(searches[index]))]);
  const header = ["Failure", "Requests", ...columns.map(({ name }) => escapeMarkdown(name))];
  return formatMarkdownTable(header, rows);
}

function formatSetting([name, { kind, text, note }]: NamedSetting): string {
  const value = kind === "setting" ? formatMarkdownCode(text) : escapeMarkdown(text);
  return `${name}: ${value}${note === "" ? "" : ` (${escapeMarkdown(note)})`}`;
}

function formatListBlock(title: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [title, items.map((item) => `- ${item}`).join("\n")];
}

/** What a reader needs to know about a column before reading the table. */
function formatOverview(column: DrillColumn, allColumns: readonly DrillColumn[]): string {
  const sentences = listColumnSentences(describeColumn(column, allColumns));
  const flags = listSetFlags(compareWithDefaults(column.setup).settings).join(" ");
  const test = flags === "" ? "" : ` These settings test a default installation: ${formatMarkdownCode(flags)}`;
  return `- **${escapeMarkdown(column.name)}:** ${escapeMarkdown(sentences.join(" "))}${test}`;
}

function formatConclusion(column: DrillColumn, suggestions: ColumnSuggestions | undefined): readonly string[] {
  const conclusion = drawConclusion(column);
  if (conclusion === undefined) return [];
  const { failure, text, isOnlyReal } = conclusion;
  const bestSuggestion = isOnlyReal ? undefined : suggestions?.get(failure)?.suggestions[0];
  const otherLosses = bestSuggestion && describeOtherLosses(bestSuggestion, failure);
  const remedy =
    bestSuggestion &&
    ` **What to change:** ${escapeMarkdown(formatChange(bestSuggestion.change))}. Its gain and price follow the table.${otherLosses ? ` ${otherLosses.text}` : ""}`;
  return [`**Worst result of ${escapeMarkdown(column.name)}:** ${escapeMarkdown(text)}${remedy ?? ""}`];
}

function formatItem({ title, flags, lines, caveats = [] }: TextItem): string {
  const head = `- **${escapeMarkdown(title)}**${flags === undefined ? "" : `: ${formatMarkdownCode(flags)}`}`;
  const points = [
    ...lines.map(escapeMarkdown),
    ...caveats.map(({ text, source }) => `Caveat: ${escapeMarkdown(text)} [Source](${source})`),
  ];
  return [head, ...points.map((point) => `  - ${point}`)].join("\n");
}

function formatExplanations(column: DrillColumn, suggestions: ColumnSuggestions | undefined): readonly string[] {
  return listExplanations(column, suggestions).flatMap(({ heading, items, note }) => [
    `### ${escapeMarkdown(column.name)}: ${heading}`,
    items.map(formatItem).join("\n"),
    ...(note === undefined ? [] : [note]),
  ]);
}

function formatCluster(column: DrillColumn): readonly string[] {
  const { name, setup, testedSetup, cells } = column;
  const preset = presetOfSetup(setup);
  const failures = cells.flatMap((cell) =>
    cell.id !== "none" && "result" in cell ? [escapeMarkdown(cell.result.worst.scenario.about ?? "")] : [],
  );
  return [
    `### ${escapeMarkdown(name)}: settings and limits`,
    ...(preset === undefined
      ? []
      : formatListBlock(
          `Settings of ${preset.database.name}:`,
          listSettings(preset.database, configOfSetup(testedSetup), readEnteredSettings(setup)).map(formatSetting),
        )),
    ...formatListBlock("Pitfalls of the database:", (preset?.database.traps ?? []).map(escapeMarkdown)),
    ...formatListBlock(DIFFERENCES_TITLE, describeColumn(column, [column]).differences.map(escapeMarkdown)),
    ...formatListBlock("The failures, as in the worst run of each:", failures),
    `To repeat the drill, put these options in a scenario file: ${formatMarkdownCode(JSON.stringify(testedSetup))}`,
  ];
}

export function formatDrillMarkdown(
  table: DrillTable,
  { searches = [], suggestions = [], link }: MarkdownOptions = {},
): string {
  const { headline, detail } = summarizeDrill(table);
  const { columns, finishedRuns, totalRuns } = table;
  const blocks = [
    "## Failover drill",
    `Simulated with Replicascope. ${escapeMarkdown(`${headline} ${detail}`)}`,
    ...(finishedRuns < totalRuns
      ? []
      : columns.flatMap((column, index) => formatConclusion(column, suggestions[index]))),
    columns.map((column) => formatOverview(column, columns)).join("\n"),
    ...(finishedRuns < totalRuns
      ? [`The table is incomplete: ${finishedRuns} of ${totalRuns} runs have finished.`]
      : []),
    describeMethod(table),
    formatTable(table, searches),
    ...(link === undefined ? [] : [`[Open this table in Replicascope](<${link}>)`]),
    ...columns.flatMap((column, index) => [
      ...formatExplanations(column, suggestions[index]),
      ...formatCluster(column),
    ]),
  ];
  return `${blocks.join("\n\n")}\n`;
}
