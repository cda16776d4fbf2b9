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
const CUTS = [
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

type TakeEntries = Take<(typeof CUTS)[number][0]>;

function addLabel(label: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, at) => padToWidth(at === 0 ? label : "", LABEL_WIDTH) + line);
}

function layOutParagraph(label: string, sentences: readonly string[]): readonly string[] {
  return addLabel(label, wrap(sentences.join(" "), TEXT_WIDTH));
}

/** Breaks only between flags, with the shell's continuation, so that the lines can be pasted. */
function layOutFlags(parts: readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const longer = `${lines.at(-1)} ${part}`;
    if (lines.length > 0 && wrap(`${longer} \\`, TEXT_WIDTH).length === 1) lines[lines.length - 1] = longer;
    else lines.push(part);
  }
  return addLabel(
    "",
    lines.flatMap((line, at) => wrap(at < lines.length - 1 ? `${line} \\` : line, TEXT_WIDTH)),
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
  take: TakeEntries,
): readonly string[] {
  const { columns } = table;
  const { size, changes } = describeColumn(column, columns);
  // A default name repeats the changes.
  const name = columns.length === 1 && column.name === nameSetup(column.setup) ? nameSystem(column.setup) : column.name;
  const search = searches[columns.indexOf(column)];
  const unfinished = column.cells.filter((cell) => "result" in cell && !cell.result.isFinished).length;
  return [
    ...take("setup line", layOutParagraph("Tested", [`${name}, simulated on ${size}.`, ...changes])),
    ...layOutDefaults(column, origin),
    ...layOutParagraph("Worst", [drawConclusion(column)?.text ?? "These runs showed no harm."]),
    ...layOutParagraph(
      "Overall",
      [
        listVerdicts(column),
        unfinished === 0 ? [] : `The drill could not finish ${plural(unfinished, "failure")}.`,
        search === undefined ? [] : `Shortest way to lose a write: ${describeLossSearch(search)}.`,
      ].flat(),
    ),
  ];
}

function layOutRemedy(
  { table, suggestions, isRemedyOnly }: DrillOutcome,
  column: DrillColumn,
  origin: ClusterOrigin,
  take: TakeEntries,
): readonly string[] {
  const conclusion = drawConclusion(column);
  const search = conclusion && suggestions[table.columns.indexOf(column)]?.get(conclusion.failure);
  if (conclusion === undefined || suggestions.length === 0) return [];
  const doubts = conclusion.isOnlyReal ? [UNTESTED_REMEDY] : [];
  const best = search?.suggestions[0];
  if (search === undefined || (best === undefined && conclusion.isOnlyReal)) return layOutParagraph("Change", doubts);
  if (best === undefined)
    return [
      ...layOutParagraph("Change", [
        describeNoSuggestion(search),
        ...(search.tried.length === 0 ? [] : ["--details lists what was tried."]),
        ...(isRemedyOnly ? ["--suggest also tries the other failures."] : []),
      ]),
      // Without a remedy, the cause is the reader's best lead.
      ...layOutParagraph("Cause", [conclusion.cause ?? ""]),
    ];
  const { settings, replaces, caveats } = best.change;
  const otherLosses = describeOtherLosses(best, conclusion.failure);
  const replaced = replaces.length === 0 ? [] : [`This replaces your ${formatList(replaces)}.`];
  return [
    ...layOutParagraph("Change", [`${formatChange(best.change)}.`, ...replaced]),
    ...layOutFlags(describeTest("it", origin, settings)),
    ...layOutParagraph("Gain", [
      "In that failure:",
      ...describeGain(best, conclusion.failure),
      ...(otherLosses === undefined ? [] : [otherLosses.text]),
      ...doubts,
    ]),
    ...layOutParagraph("Price", take("price", describePrice(best) ?? [])),
    ...layOutParagraph(
      "Caveat",
      take("caveat", caveats).map(({ text }) => text),
    ),
  ];
}

function layOutTrust(columns: readonly DrillColumn[], take: TakeEntries): readonly string[] {
  const paragraphs = columns.map((column) => {
    const { calibration = "This is a textbook cluster, not a model of a real database" } = describeColumn(column, [
      column,
    ]);
    const name = columns.length === 1 ? [] : [`${nameSystem(column.setup)}:`];
    const hasRecorded = column.cells.some(({ id }) => listRealFindings(column, id).length > 0);
    const legend = hasRecorded ? ["“Real” marks a worse result that real servers showed."] : [];
    return [...name, ...legend, `${calibration}.`, ...take("assumption", listKeyAssumptions(column))].join(" ");
  });
  return addLabel(
    "Trust",
    [...new Set(paragraphs)].flatMap((text) => wrap(text, TEXT_WIDTH)),
  );
}

function describeRest(omitted: ReadonlyMap<string, number>): string {
  const counts = [...omitted]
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
  exceeded: readonly string[],
  take: TakeEntries,
  omitted: ReadonlyMap<string, number>,
): readonly string[] {
  const { columns } = outcome.table;
  const warnings = take("warning", listDistinctWarnings(columns));
  const failed = take(
    "exceeded limit",
    exceeded.toSorted((a, b) => Number(concernsLoss(b)) - Number(concernsLoss(a))),
  ).flatMap((text) => wrap(text, TEXT_COLUMNS - 4).map((line, at) => (at === 0 ? `  ${line}` : `    ${line}`)));
  const hidden = omitted.get("exceeded limit");
  const isUntried = outcome.suggestions.length === 0 && columns.some((column) => drawConclusion(column) !== undefined);
  return [
    ...columns.flatMap((column, at) => {
      const origin = origins[at] ?? { start: column.setup, flags: [] };
      return [
        ...(at === 0 ? [] : [""]),
        ...layOutVerdict(outcome, column, origin, take),
        ...layOutRemedy(outcome, column, origin, take),
      ];
    }),
    ...(columns.length > 1 && isUntried ? [""] : []),
    ...layOutParagraph("Change", isUntried ? [SUGGEST_HINT] : []),
    "",
    ...layOutBriefTable(columns, warnings),
    "",
    ...layOutTrust(columns, take),
    ...layOutParagraph("Warning", [formatWarnings(warnings)]),
    ...layOutParagraph("More", [describeRest(omitted)]),
    ...(failed.length === 0
      ? []
      : [
          "",
          FAILED_HEADING,
          ...failed,
          ...(hidden === undefined ? [] : [`  and ${hidden} more, which --details lists`]),
        ]),
  ];
}

/** `exceeded` has a line for each exceeded limit. `listsChanges` appends all of the outcome's suggestions. */
export function formatDrillBrief(
  outcome: DrillOutcome,
  exceeded: readonly string[] = [],
  listsChanges = false,
  origins: readonly ClusterOrigin[] = [],
): string {
  const { table, suggestions } = outcome;
  // The warnings about the input have gone to stderr, and take room in the same terminal.
  const printed = table.columns.flatMap(({ warnings }) =>
    warnings.flatMap((text) => wrap(`Warning: ${text}`, TEXT_COLUMNS)),
  );
  const limit = table.columns.length === 1 ? MAX_BRIEF_LINES - printed.length : Number.POSITIVE_INFINITY;
  const lines = fitToLines(limit, CUTS, (take, omitted) => layOutBrief(outcome, origins, exceeded, take, omitted));
  const changes = (listsChanges ? table.columns : []).flatMap((column, at) => {
    const section = explainChanges(column, suggestions[at]);
    return section.items.length === 0 ? [] : ["", ...layOutSection(column, section)];
  });
  return `${[...lines, ...changes].join("\n")}\n`;
}
