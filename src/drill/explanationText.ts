/** The causes and the suggestions of a whole column, as the terminal and Markdown list them. */

import { formatList } from "../base/formatText.ts";
import { groupBy } from "../base/groupBy.ts";
import type { FailureId } from "../data/databases/failures.ts";
import type { Caveat } from "../data/databases/settings/settingTable.ts";
import type { SweptSetting } from "../data/scenarios/config/applySettings.ts";
import { describeCause, explainTrial, formatPhase, listVisiblePhases } from "./causeText.ts";
import type { CellResult, DrillColumn } from "./drillTypes.ts";
import { nameFailure } from "./failureTable.ts";
import { describeRealFinding, listRealFindings } from "./realFindings.ts";
import { describeRecordedRuns } from "./recordedRuns.ts";
import { explainSearches } from "./searches/searchCauseText.ts";
import { describeFlaws } from "./searches/searchText.ts";
import { presetOfSetup } from "./setupChanges.ts";
import { sortAdvice } from "./suggestions/rankSuggestions.ts";
import {
  describeGain,
  describeNoSuggestion,
  describePrice,
  formatChange,
  listSetArguments,
  PRICE_CAVEAT,
} from "./suggestions/suggestionText.ts";
import type { SuggestionSearch } from "./suggestions/suggestionTypes.ts";

/** The finished searches of one column. */
export type ColumnSuggestions = ReadonlyMap<FailureId, SuggestionSearch>;

export interface TextItem {
  readonly title: string;
  /** Arguments for the command line. */
  readonly flags?: string;
  readonly lines: readonly string[];
  readonly caveats?: readonly Caveat[];
}

export interface TextSection {
  readonly heading: string;
  readonly items: readonly TextItem[];
  readonly note?: string;
}

function explainWrites(result: CellResult, column: DrillColumn): readonly string[] {
  const cause = describeCause(result, column);
  if (cause === undefined) return [];
  const phases = listVisiblePhases(explainTrial(result.worst, column)).map(formatPhase);
  return [
    cause,
    ...(phases.length === 0 ? [] : [`Worst run: ${phases.join(", ")}.`]),
    ...describeRecordedRuns(column.setup, result),
  ];
}

function listSearchLines({ searches: { worst } }: CellResult, column: DrillColumn): readonly string[] {
  const cause = explainSearches(worst, column);
  const { wrongSeconds, worstAnswer } = worst.searches;
  const remedy = presetOfSetup(column.setup)?.database.realRemedies?.[worst.failure];
  return [
    ...(cause === undefined ? [] : [`Searches: ${cause}`]),
    ...(wrongSeconds === 0
      ? []
      : [`Worst answer: ${describeFlaws(worstAnswer)}.`, ...(remedy === undefined ? [] : [remedy])]),
  ];
}

function listCauses(column: DrillColumn): readonly TextItem[] {
  return column.cells.flatMap((cell) => {
    const lines =
      "result" in cell
        ? [
            ...explainWrites(cell.result, column),
            ...listSearchLines(cell.result, column),
            ...listRealFindings(column, cell.id).map(describeRealFinding),
          ]
        : [];
    return lines.length === 0 ? [] : [{ title: nameFailure(cell.id, column).title, lines }];
  });
}

/** Quoted for a POSIX shell where that is needed. */
function formatFlag(assignment: string): string {
  return `--set ${/^[\w.=-]+$/.test(assignment) ? assignment : `'${assignment.replaceAll("'", "'\\''")}'`}`;
}

export function listSetFlags(settings: readonly SweptSetting[]): readonly string[] {
  return listSetArguments({ settings }).map(formatFlag);
}

/** A change has one price, so it appears once, with every failure for which it is suggested. */
function listChanges(column: DrillColumn, searches: ColumnSuggestions): readonly TextItem[] {
  const allAdvice = [...searches].flatMap(([failure, { suggestions }]) =>
    suggestions.map((suggestion) => ({ failure, suggestion })),
  );
  const changes = groupBy(sortAdvice(allAdvice), ({ suggestion }) => suggestion.change.title).map((group): TextItem => {
    const [{ suggestion: firstSuggestion }] = group;
    // The failures keep the order of the table.
    const gains = allAdvice
      .filter((advice) => group.includes(advice))
      .map(
        ({ failure, suggestion }) =>
          `${nameFailure(failure, column).title}: ${describeGain(suggestion, failure).join(" ")}`,
      );
    const { replaces, caveats } = firstSuggestion.change;
    const price = describePrice(firstSuggestion)?.join(" ") ?? "Not known yet.";
    return {
      title: formatChange(firstSuggestion.change),
      flags: listSetFlags(firstSuggestion.change.settings).join(" "),
      lines: [
        ...(replaces.length === 0 ? [] : [`This replaces your ${formatList(replaces)}.`]),
        ...gains,
        `Price: ${price}`,
      ],
      caveats,
    };
  });
  const helpless = [...searches]
    .filter(([, { suggestions }]) => suggestions.length === 0)
    .map(([failure, search]) => ({
      title: nameFailure(failure, column).title,
      lines: [describeNoSuggestion(search), ...search.tried.map(({ title }) => `Tried: ${title}.`)],
    }));
  return [...changes, ...helpless];
}

export function explainChanges(column: DrillColumn, searches: ColumnSuggestions = new Map()): TextSection {
  return { heading: "changes that help", items: listChanges(column, searches), note: PRICE_CAVEAT };
}

export function listExplanations(column: DrillColumn, searches?: ColumnSuggestions): readonly TextSection[] {
  return [{ heading: "causes", items: listCauses(column) }, explainChanges(column, searches)].filter(
    ({ items }) => items.length > 0,
  );
}
