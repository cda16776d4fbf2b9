/** The causes and the suggestions of a whole column, as the terminal and Markdown list them. */

import { formatList } from "../../base/formatText.ts";
import { groupBy } from "../../base/groupBy.ts";
import type { Caveat } from "../databases/settings/settingTable.ts";
import { describeCause, explainTrial, formatPhase, listVisiblePhases } from "./causeText.ts";
import type { CellResult, DrillColumn } from "./drillTypes.ts";
import type { FailureId } from "./failures.ts";
import { nameFailure } from "./failureTable.ts";
import { describeRecordedRuns } from "./recordedRuns.ts";
import { explainSearches } from "./searches/searchCauseText.ts";
import { describeFlaws } from "./searches/searchText.ts";
import { gradeAddedLoss, listGains } from "./suggestions/rankSuggestions.ts";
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
  return [
    ...(cause === undefined ? [] : [`Searches: ${cause}`]),
    ...(wrongSeconds === 0 ? [] : [`Worst answer: ${describeFlaws(worstAnswer)}.`]),
  ];
}

function listCauses(column: DrillColumn): readonly TextItem[] {
  return column.cells.flatMap((cell) => {
    const lines =
      "result" in cell ? [...explainWrites(cell.result, column), ...listSearchLines(cell.result, column)] : [];
    return lines.length === 0 ? [] : [{ title: nameFailure(cell.id, column).title, lines }];
  });
}

/** Quoted for a POSIX shell where that is needed. */
function formatFlag(assignment: string): string {
  return `--set ${/^[\w.=-]+$/.test(assignment) ? assignment : `'${assignment.replaceAll("'", "'\\''")}'`}`;
}

/** A change has one price, so it appears once, with every failure for which it is suggested. */
function listChanges(column: DrillColumn, searches: ColumnSuggestions): readonly TextItem[] {
  const all = [...searches].flatMap(([failure, { suggestions }]) => suggestions.map((one) => ({ failure, one })));
  const grade = (same: Readonly<typeof all>): number =>
    Math.max(...same.map(({ one, failure }) => gradeAddedLoss(one, failure)));
  const preventsLoss = (same: Readonly<typeof all>): number =>
    Number(same.some(({ one, failure }) => listGains(one, failure).some(({ aspect }) => aspect === "loss")));
  const groups = groupBy(all, ({ one }) => one.change.title).toSorted(
    (a, b) => grade(a) - grade(b) || preventsLoss(b) - preventsLoss(a),
  );
  const changes = groups.map((same): TextItem => {
    const [{ one: first }] = same;
    const gains = same.map(
      ({ failure, one }) => `${nameFailure(failure, column).title}: ${describeGain(one, failure).join(" ")}`,
    );
    const { replaces, caveats } = first.change;
    const price = describePrice(first)?.join(" ") ?? "Not known yet.";
    return {
      title: formatChange(first.change),
      flags: listSetArguments(first.change).map(formatFlag).join(" "),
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
    .map(([failure, search]) => ({ title: nameFailure(failure, column).title, lines: [describeNoSuggestion(search)] }));
  return [...changes, ...helpless];
}

export function listExplanations(column: DrillColumn, searches: ColumnSuggestions = new Map()): readonly TextSection[] {
  return [
    { heading: "causes", items: listCauses(column) },
    { heading: "changes that help", items: listChanges(column, searches), note: PRICE_CAVEAT },
  ].filter(({ items }) => items.length > 0);
}
