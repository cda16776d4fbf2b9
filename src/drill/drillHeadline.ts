/** The sentences above the drill's table. They are true at every stage of the drill. */

import { capitalize, formatList, plural } from "../base/formatText.ts";
import { areSearchesWorse, hasLoss } from "./cellResult.ts";
import { formatOutage } from "./drillText.ts";
import type { CellResult, DrillColumn, DrillTable } from "./drillTypes.ts";
import { type KnownResult, listKnownResults, listRealFindings } from "./realFindings.ts";
import {
  compareFindings,
  listFindings,
  MOST_MISSING_SHARE,
  type RankedFinding,
  type SearchFinding,
} from "./searches/cellSearches.ts";
import { describeSearches, formatSearchSeconds } from "./searches/searchText.ts";

export interface DrillSummary {
  readonly headline: string;
  readonly detail: string;
}

const BEFORE_RESULTS: DrillSummary = {
  headline: "What happens when something fails?",
  detail: "Each cell shows what a failure does to writes and to searches.",
};

function listResults(column: DrillColumn, isBaseline = false): readonly KnownResult[] {
  return listKnownResults(column).filter(({ id }) => (id === "none") === isBaseline);
}

interface Tally {
  readonly count: number;
  /** Follows the count, and is empty if the simulation shows all of these failures itself. */
  readonly source: string;
}

function tally(results: readonly KnownResult[], matches: (result: CellResult) => boolean): Tally {
  const matchingResults = results.filter(matches);
  const realOnlyCount = matchingResults.filter(({ simulated }) => !matches(simulated)).length;
  return {
    count: matchingResults.length,
    source:
      realOnlyCount === 0
        ? ""
        : ` (${realOnlyCount < matchingResults.length ? `${realOnlyCount} ` : ""}seen only on real servers)`,
  };
}

function describeMore(description: string, { count, source }: Tally): string {
  return count === 0 ? "" : `, and ${description} in ${count} more${source}`;
}

function countFailures(column: DrillColumn, isComplete: boolean): string {
  return `${plural(listResults(column).length, "failure")}${isComplete ? "" : " so far"}`;
}

function failsWithoutFault(column: DrillColumn): boolean {
  return listResults(column, true).some(({ recovery }) => recovery !== "alone");
}

/** Losing nothing means nothing in a cluster that does not accept writes. */
function summarizeWrites(column: DrillColumn, isComplete: boolean): string {
  if (failsWithoutFault(column)) return "writes are unsuccessful even when nothing is broken.";
  const results = listResults(column);
  const failures = countFailures(column, isComplete);
  const itemLosses = tally(results, ({ lostItems }) => lostItems.max > 0);
  if (itemLosses.count > 0) {
    const otherLosses = tally(results, (result) => hasLoss(result) && result.lostItems.max === 0);
    return `stored data is gone in ${itemLosses.count} of ${failures}${describeMore("writes are lost", otherLosses)}.`;
  }
  const timelyLosses = tally(results, ({ lostInTime }) => lostInTime.max > 0);
  const lateLosses = tally(results, ({ lostInTime, lostWrites }) => lostInTime.max === 0 && lostWrites.max > 0);
  if (timelyLosses.count > 0)
    return `writes lost in ${timelyLosses.count} of ${failures}${timelyLosses.source}${describeMore("late writes", lateLosses)}.`;
  if (lateLosses.count > 0) return `only late writes lost, in ${lateLosses.count} of ${failures}.`;
  const lastingOutages = tally(results, ({ recovery }) => recovery !== "alone");
  const length = results.some(({ recovery }) => recovery === "never") ? "indefinitely" : "until the fault ends";
  if (lastingOutages.count > 0)
    return `no writes lost in ${failures}, but ${plural(lastingOutages.count, "stops", "stop")} writes ${length}${lastingOutages.source}.`;
  const longest = Math.max(
    ...results.map(({ hasOutage, writeOutageSeconds }) => (hasOutage ? writeOutageSeconds.max : 0)),
  );
  return `no writes lost in ${failures}${longest === 0 ? "" : `, but outages reach ${formatOutage(longest)} s`}.`;
}

const SEARCH_CLAUSES: Readonly<Record<SearchFinding, (time: string) => string>> = {
  staysWrong: () => "searches stay wrong",
  neverResumes: () => "searches do not resume",
  neverAgrees: () => "replicas never agree again",
  wrongUntilRepair: () => "searches are wrong until the fault ends",
  failsUntilRepair: () => "searches fail until the fault ends",
  wrong: (time) => `searches are wrong for up to ${time}`,
  fails: (time) => `searches fail for up to ${time}`,
  differs: (time) => `replicas differ for up to ${time}`,
  realDiffer: () => "real replicas may never agree again",
};

function describeFindings(finding: SearchFinding, allFindings: readonly RankedFinding[]): string {
  const max = Math.max(...allFindings.map(({ seconds }) => seconds));
  return SEARCH_CLAUSES[finding](formatSearchSeconds({ min: max, max }));
}

/** A clause on the worst finding of one cell. */
export function describeSearchHarm(result: CellResult): string {
  const [worstFinding] = listFindings(result.searches);
  if (worstFinding === undefined) return "searches are correct";
  const { missingShare, onlyIsolated, wrongSeconds } = result.searches;
  // The share is what makes these answers worse than others that are wrong for longer.
  if (worstFinding.finding === "wrong" && !onlyIsolated && missingShare > MOST_MISSING_SHARE)
    return `searches miss up to ${Math.floor(100 * missingShare)}% of the items for ${formatSearchSeconds(wrongSeconds)}`;
  const { note } = describeSearches(result);
  return `${describeFindings(worstFinding.finding, [worstFinding])}${note === undefined ? "" : ` (${note})`}`;
}

/** The worst kind of finding, and the failures that have it. */
function describeWorstSearches(column: DrillColumn, isComplete: boolean): string {
  const list = (isBaseline: boolean) =>
    listResults(column, isBaseline)
      .flatMap(({ searches }) =>
        listFindings(searches).map((entry) => ({ ...entry, onlyIsolated: searches.onlyIsolated })),
      )
      .sort(compareFindings);
  const [[baselineFinding], allFindings] = [list(true), list(false)];
  if (baselineFinding !== undefined && allFindings.every((entry) => compareFindings(baselineFinding, entry) <= 0))
    return `${describeFindings(baselineFinding.finding, [baselineFinding])} even when nothing is broken.`;
  const finding = allFindings[0]?.finding;
  if (finding === undefined) return `no search failed or was wrong${isComplete ? "" : " so far"}.`;
  const select = (wantedFinding: SearchFinding): typeof allFindings =>
    allFindings.filter((entry) => entry.finding === wantedFinding);
  const countWith = (wantedFinding: SearchFinding): Tally =>
    tally(listResults(column), ({ searches }) =>
      listFindings(searches).some((entry) => entry.finding === wantedFinding),
    );
  const isWrong = finding === "wrong" || finding === "wrongUntilRepair";
  // Either kind of wrong answers would understate the other: one is longer, and the other may be commoner.
  const [otherFinding, length] =
    finding === "wrong" ? (["wrongUntilRepair", "until the fault ends"] as const) : (["wrong", "temporarily"] as const);
  const isIsolated = (wantedFinding: SearchFinding): boolean =>
    select(wantedFinding).every(({ onlyIsolated }) => onlyIsolated);
  const subject = isWrong && isIsolated(finding) ? "isolated clients’ " : "";
  const othersText = isWrong
    ? describeMore(`${subject && !isIsolated(otherFinding) ? "anyone’s " : ""}${length}`, countWith(otherFinding))
    : "";
  const baseline = baselineFinding === undefined ? "" : ", and suffer even when nothing is broken";
  const { count, source } = countWith(finding);
  return `${subject}${describeFindings(finding, select(finding))} in ${count} of ${countFailures(column, isComplete)}${source}${othersText}${baseline}.`;
}

function summarizeSearches(column: DrillColumn, isComplete: boolean): string {
  const { length } = column.cells.filter(({ id }) =>
    listRealFindings(column, id).some(({ kind }) => kind === "unsearchable"),
  );
  const realServersNote = length === 0 ? "" : ` Real servers left items unsearchable in ${plural(length, "failure")}.`;
  return describeWorstSearches(column, isComplete) + realServersNote;
}

function leadsWithSearches(column: DrillColumn): boolean {
  return !failsWithoutFault(column) && areSearchesWorse(...listResults(column, true), ...listResults(column));
}

/** The headline of a complete column, without its name. It always says what happened to the writes. */
export function listVerdicts(column: DrillColumn): readonly string[] {
  const sides = leadsWithSearches(column) ? [summarizeSearches, summarizeWrites] : [summarizeWrites];
  return sides.map((summarize) => capitalize(summarize(column, true)));
}

function summarizeColumn(column: DrillColumn, isComplete: boolean): string {
  return `${column.name}: ${(leadsWithSearches(column) ? summarizeSearches : summarizeWrites)(column, isComplete)}`;
}

function summarizeOutages(column: DrillColumn, isComplete: boolean): string {
  if (listResults(column, true).some(({ hasOutage }) => hasOutage))
    return "Its writes stall without any failure, so check the timeouts against the network.";
  const outages = listResults(column).filter(({ hasOutage }) => hasOutage);
  if (outages.length === 0) return isComplete ? "Its writes never stopped." : "Its writes have not stopped so far.";
  const longest = Math.max(
    0,
    ...outages.map(({ recovery, writeOutageSeconds }) => (recovery === "alone" ? writeOutageSeconds.max : 0)),
  );
  const lengths = [
    ["alone", `for up to ${formatOutage(longest)} s`],
    ["afterRepair", "until the repair"],
    ["never", "without resuming"],
  ] as const;
  const parts = lengths.flatMap(([recovery, durationText]) => {
    const { count, source } = tally(outages, (result) => result.recovery === recovery);
    return count === 0 ? [] : [`${durationText} in ${plural(count, "failure")}${source}`];
  });
  return `${isComplete ? "Its" : "So far, its"} writes stopped ${formatList(parts)}.`;
}

/** Empty if the summary of the searches already says this, which it does if they have no worse finding. */
function summarizeRealDifferences(column: DrillColumn): readonly string[] {
  const findings = listResults(column)
    .flatMap(({ searches }) => listFindings(searches))
    .sort(compareFindings);
  const realDifferences = findings.filter(({ finding }) => finding === "realDiffer");
  if (realDifferences.length === 0 || realDifferences[0] === findings[0]) return [];
  return [
    `${capitalize(describeFindings("realDiffer", realDifferences))} in ${plural(realDifferences.length, "failure")}.`,
  ];
}

/** The headline names the worst finding for the first cluster. */
export function summarizeDrill({ columns, finishedRuns, totalRuns }: DrillTable): DrillSummary {
  const [firstColumn, ...otherColumns] = columns;
  if (firstColumn === undefined || listResults(firstColumn).length === 0) return BEFORE_RESULTS;
  const isComplete = finishedRuns === totalRuns;
  const comparisons = otherColumns
    .filter((column) => listResults(column).length > 0)
    .map((column) => summarizeColumn(column, isComplete));
  const unfinishedCount = listResults(firstColumn).filter(({ isFinished }) => !isFinished).length;
  const caveat = unfinishedCount === 0 ? [] : [`The drill could not finish ${plural(unfinishedCount, "failure")}.`];
  const otherSide = leadsWithSearches(firstColumn)
    ? `No write ${isComplete ? "was lost" : "has been lost so far"}.`
    : capitalize(summarizeSearches(firstColumn, isComplete));
  return {
    headline: summarizeColumn(firstColumn, isComplete),
    detail: [
      summarizeOutages(firstColumn, isComplete),
      otherSide,
      ...summarizeRealDifferences(firstColumn),
      ...caveat,
      ...comparisons,
    ].join(" "),
  };
}
