/** The drill's default output: what was tested, the worst result, the remedy, the table, and how far to trust it. */
import { formatList, plural } from "../../base/formatText.ts";
import { drawConclusion } from "../../drill/conclusion.ts";
import { describeColumn, listKeyAssumptions } from "../../drill/drillAssumptions.ts";
import { listVerdicts } from "../../drill/drillHeadline.ts";
import type { DrillColumn } from "../../drill/drillTypes.ts";
import { explainChanges } from "../../drill/explanationText.ts";
import { describeLossSearch } from "../../drill/lossSearchText.ts";
import { listRealFindings } from "../../drill/realFindings.ts";
import { presetOfSetup } from "../../drill/setupChanges.ts";
import { nameSetup, nameSystem } from "../../drill/setupText.ts";
import { describeOtherLosses, UNTESTED_REMEDY } from "../../drill/suggestions/remedy.ts";
import {
  describeGain,
  describeNoSuggestion,
  describePrice,
  formatChange,
} from "../../drill/suggestions/suggestionText.ts";
import { compareWithDefaults } from "../../drill/vendorDefaults.ts";
import { padToWidth, TEXT_COLUMNS } from "../textLayout.ts";
import { formatWarnings, layOutBriefTable, listDistinctWarnings, OMITTED_MARK } from "./briefTable.ts";
import { type ClusterOrigin, describeTest } from "./changeFlags.ts";
import { FAILED_HEADING, layOutSection, SUGGEST_HINT } from "./drillDetails.ts";
import type { DrillOutcome } from "./executeDrill.ts";
import { fitToLines, type Take } from "./lineBudget.ts";
import { wrap } from "./tableLayout.ts";

/** For one cluster. What `--suggest` asks for comes on top. */
const MAX_BRIEF_LINES = 40;
const LABEL_WIDTH = "Warning  ".length;
const TEXT_WIDTH = TEXT_COLUMNS - LABEL_WIDTH;

/** The lists that give way when the output is too long, in this order, each down to this many entries. */
const SHORTENABLE_LISTS = [
  ["assumption", 2],
  ["warning", 4],
  ["caveat", 1],
  ["warning", 3],
  ["price", 3],
  ["assumption", 1],
  ["warning", 0],
  ["price", 1],
  ["exceeded limit", 1],
  ["setup line", 1],
  ["assumption", 0],
] as const;

type TakeEntries = Take<(typeof SHORTENABLE_LISTS)[number][0]>;

function addLabel(label: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, index) => padToWidth(index === 0 ? label : "", LABEL_WIDTH) + line);
}

function layOutParagraph(label: string, sentences: readonly string[]): readonly string[] {
  return addLabel(label, wrap(sentences.join(" "), TEXT_WIDTH));
}

/** Breaks only between flags, with the shell's continuation, so that the lines can be pasted. */
function layOutFlags(parts: readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const extendedLine = `${lines.at(-1)} ${part}`;
    if (lines.length > 0 && wrap(`${extendedLine} \\`, TEXT_WIDTH).length === 1) lines[lines.length - 1] = extendedLine;
    else lines.push(part);
  }
  return addLabel(
    "",
    lines.flatMap((line, index) => wrap(index < lines.length - 1 ? `${line} \\` : line, TEXT_WIDTH)),
  );
}

function layOutDefaults(column: DrillColumn, origin: ClusterOrigin): readonly string[] {
  if (presetOfSetup(column.setup) === undefined) return [];
  const { sentences, settings } = compareWithDefaults(column.setup);
  if (sentences.length === 0)
    return layOutParagraph("Default", [
      describeColumn(column, [column]).changes.length === 0
        ? "This result applies to an installation of this size with default settings."
        : "This result includes your changes, so a default installation can behave differently.",
    ]);
  const flags = describeTest("the default", origin, settings);
  return [...layOutParagraph("Default", sentences), ...layOutFlags(flags)];
}

function layOutVerdict(
  { table, searches }: DrillOutcome,
  column: DrillColumn,
  origin: ClusterOrigin,
  takeEntries: TakeEntries,
): readonly string[] {
  const { columns } = table;
  const { size, changes } = describeColumn(column, columns);
  // A default name repeats the changes.
  const name = columns.length === 1 && column.name === nameSetup(column.setup) ? nameSystem(column.setup) : column.name;
  const search = searches[columns.indexOf(column)];
  const unfinishedCount = column.cells.filter((cell) => "result" in cell && !cell.result.isFinished).length;
  return [
    ...takeEntries("setup line", layOutParagraph("Tested", [`${name}, simulated on ${size}.`, ...changes])),
    ...layOutDefaults(column, origin),
    ...layOutParagraph("Worst", [drawConclusion(column)?.text ?? "These runs showed no harm."]),
    ...layOutParagraph(
      "Overall",
      [
        listVerdicts(column),
        unfinishedCount === 0 ? [] : `The drill could not finish ${plural(unfinishedCount, "failure")}.`,
        search === undefined ? [] : `Shortest way to lose a write: ${describeLossSearch(search)}.`,
      ].flat(),
    ),
  ];
}

function layOutRemedy(
  { table, suggestions, isRemedyOnly }: DrillOutcome,
  column: DrillColumn,
  origin: ClusterOrigin,
  takeEntries: TakeEntries,
): readonly string[] {
  const conclusion = drawConclusion(column);
  const search = conclusion && suggestions[table.columns.indexOf(column)]?.get(conclusion.failure);
  if (conclusion === undefined || suggestions.length === 0) return [];
  const doubts = conclusion.isOnlyReal ? [UNTESTED_REMEDY] : [];
  const bestSuggestion = search?.suggestions[0];
  if (search === undefined || (bestSuggestion === undefined && conclusion.isOnlyReal))
    return layOutParagraph("Change", doubts);
  if (bestSuggestion === undefined)
    return [
      ...layOutParagraph("Change", [
        describeNoSuggestion(search),
        ...(search.tried.length === 0 ? [] : ["--details lists what was tried."]),
        ...(isRemedyOnly ? ["--suggest also tries the other failures."] : []),
      ]),
      // Without a remedy, the cause is the reader's best lead.
      ...layOutParagraph("Cause", [conclusion.cause ?? ""]),
    ];
  const { settings, replaces, caveats } = bestSuggestion.change;
  const otherLosses = describeOtherLosses(bestSuggestion, conclusion.failure);
  const replacementNote = replaces.length === 0 ? [] : [`This replaces your ${formatList(replaces)}.`];
  return [
    ...layOutParagraph("Change", [`${formatChange(bestSuggestion.change)}.`, ...replacementNote]),
    ...layOutFlags(describeTest("it", origin, settings)),
    ...layOutParagraph("Gain", [
      "In that failure:",
      ...describeGain(bestSuggestion, conclusion.failure),
      ...(otherLosses === undefined ? [] : [otherLosses.text]),
      ...doubts,
    ]),
    ...layOutParagraph("Price", takeEntries("price", describePrice(bestSuggestion) ?? [])),
    ...layOutParagraph(
      "Caveat",
      takeEntries("caveat", caveats).map(({ text }) => text),
    ),
  ];
}

function layOutTrust(columns: readonly DrillColumn[], takeEntries: TakeEntries): readonly string[] {
  const paragraphs = columns.map((column) => {
    const { calibration = "This is a textbook cluster, not a model of a real database" } = describeColumn(column, [
      column,
    ]);
    const name = columns.length === 1 ? [] : [`${nameSystem(column.setup)}:`];
    const hasRecorded = column.cells.some(({ id }) => listRealFindings(column, id).length > 0);
    const legend = hasRecorded ? ["“Real” marks a worse result that real servers showed."] : [];
    return [...name, ...legend, `${calibration}.`, ...takeEntries("assumption", listKeyAssumptions(column))].join(" ");
  });
  return addLabel(
    "Trust",
    [...new Set(paragraphs)].flatMap((text) => wrap(text, TEXT_WIDTH)),
  );
}

function describeRest(omittedCounts: ReadonlyMap<string, number>): string {
  const counts = [...omittedCounts]
    .filter(([noun]) => noun !== "assumption" && noun !== "exceeded limit")
    .map(([noun, count]) => `${plural(count, `more ${noun}`)}${noun === "warning" ? ` [${OMITTED_MARK}]` : ""}`);
  return `--details adds ${formatList([...counts, "the causes", "all assumptions"])}.`;
}

function concernsLoss(exceededLimit: string): boolean {
  return exceededLimit.includes("--max-lost");
}

function layOutBrief(
  outcome: DrillOutcome,
  origins: readonly ClusterOrigin[],
  exceededLimits: readonly string[],
  takeEntries: TakeEntries,
  omittedCounts: ReadonlyMap<string, number>,
): readonly string[] {
  const { columns } = outcome.table;
  const warnings = takeEntries("warning", listDistinctWarnings(columns));
  const failed = takeEntries(
    "exceeded limit",
    exceededLimits.toSorted((a, b) => Number(concernsLoss(b)) - Number(concernsLoss(a))),
  ).flatMap((text) => wrap(text, TEXT_COLUMNS - 4).map((line, index) => (index === 0 ? `  ${line}` : `    ${line}`)));
  const hiddenLimitCount = omittedCounts.get("exceeded limit");
  const isUntried = outcome.suggestions.length === 0 && columns.some((column) => drawConclusion(column) !== undefined);
  return [
    ...columns.flatMap((column, index) => {
      const origin = origins[index] ?? { start: column.setup, flags: [] };
      return [
        ...(index === 0 ? [] : [""]),
        ...layOutVerdict(outcome, column, origin, takeEntries),
        ...layOutRemedy(outcome, column, origin, takeEntries),
      ];
    }),
    ...(columns.length > 1 && isUntried ? [""] : []),
    ...layOutParagraph("Change", isUntried ? [SUGGEST_HINT] : []),
    "",
    ...layOutBriefTable(columns, warnings),
    "",
    ...layOutTrust(columns, takeEntries),
    ...layOutParagraph("Warning", [formatWarnings(warnings)]),
    ...layOutParagraph("More", [describeRest(omittedCounts)]),
    ...(failed.length === 0
      ? []
      : [
          "",
          FAILED_HEADING,
          ...failed,
          ...(hiddenLimitCount === undefined ? [] : [`  and ${hiddenLimitCount} more, which --details lists`]),
        ]),
  ];
}

/** `exceededLimits` has a line for each exceeded limit. `listsChanges` appends all of the outcome's suggestions. */
export function formatDrillBrief(
  outcome: DrillOutcome,
  exceededLimits: readonly string[] = [],
  listsChanges = false,
  origins: readonly ClusterOrigin[] = [],
): string {
  const { table, suggestions } = outcome;
  // The warnings about the input have gone to stderr, and take room in the same terminal.
  const warningLines = table.columns.flatMap(({ warnings }) =>
    warnings.flatMap((text) => wrap(`Warning: ${text}`, TEXT_COLUMNS)),
  );
  const limit = table.columns.length === 1 ? MAX_BRIEF_LINES - warningLines.length : Number.POSITIVE_INFINITY;
  const lines = fitToLines(limit, SHORTENABLE_LISTS, (takeEntries, omittedCounts) =>
    layOutBrief(outcome, origins, exceededLimits, takeEntries, omittedCounts),
  );
  const changes = (listsChanges ? table.columns : []).flatMap((column, index) => {
    const section = explainChanges(column, suggestions[index]);
    return section.items.length === 0 ? [] : ["", ...layOutSection(column, section)];
  });
  return `${[...lines, ...changes].join("\n")}\n`;
}
