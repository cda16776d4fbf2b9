/** The sentences above the drill's table. They are true at every stage of the drill. */

import { capitalize, formatList, plural } from "../../base/formatText.ts";
import { areSearchesWorse, hasLoss } from "./cellResult.ts";
import { formatOutage } from "./drillText.ts";
import type { CellResult, DrillColumn, DrillTable, Recovery } from "./drillTypes.ts";
import { compareFindings, listFindings, type RankedFinding, type SearchFinding } from "./searches/cellSearches.ts";
import { formatSearchSeconds } from "./searches/searchText.ts";

export interface DrillSummary {
  readonly headline: string;
  readonly detail: string;
}

const BEFORE_RESULTS: DrillSummary = {
  headline: "What happens when something fails?",
  detail: "Each cell shows what a failure does to writes and to searches.",
};

function listResults({ cells }: DrillColumn, isBaseline = false): readonly CellResult[] {
  return cells.flatMap((cell) => ((cell.id === "none") === isBaseline && "result" in cell ? [cell.result] : []));
}

function countFailures(column: DrillColumn, isComplete: boolean): string {
  return `${plural(listResults(column).length, "failure")}${isComplete ? "" : " so far"}`;
}

function failsWithoutFault(column: DrillColumn): boolean {
  return listResults(column, true).some(({ recovery }) => recovery !== "alone");
}

/** Losing nothing means nothing in a cluster that does not accept writes. */
function summarizeWrites(column: DrillColumn, isComplete: boolean): string {
  if (failsWithoutFault(column)) return "writes fail even when nothing is broken.";
  const results = listResults(column);
  const losing = results.filter(({ lostInTime }) => lostInTime.max > 0).length;
  const late = results.filter(({ lostWrites }) => lostWrites.max > 0).length - losing;
  const failures = countFailures(column, isComplete);
  const gone = results.filter(({ lostItems }) => lostItems.max > 0).length;
  if (gone > 0) {
    const more = results.filter(hasLoss).length - gone;
    return `stored data is gone in ${gone} of ${failures}${more === 0 ? "" : `, and writes are lost in ${more} more`}.`;
  }
  if (losing > 0)
    return `writes lost in ${losing} of ${failures}${late === 0 ? "" : `, and late writes in ${late} more`}.`;
  if (late > 0) return `only late writes lost, in ${late} of ${failures}.`;
  const stopped = results.filter(({ recovery }) => recovery !== "alone").length;
  if (stopped > 0) return `no writes lost in ${failures}, but ${plural(stopped, "needs", "need")} a repair.`;
  const longest = Math.max(
    ...results.map(({ hasOutage, writeOutageSeconds }) => (hasOutage ? writeOutageSeconds.max : 0)),
  );
  return `no writes lost in ${failures}${longest === 0 ? "" : `, but outages reach ${formatOutage(longest)} s`}.`;
}

const SEARCH_CLAUSES: Readonly<Record<SearchFinding, (time: string) => string>> = {
  staysWrong: () => "searches stay wrong",
  neverResumes: () => "searches do not resume",
  neverAgrees: () => "replicas never agree again",
  failsUntilRepair: () => "searches fail until the fault ends",
  wrong: (time) => `searches are wrong for up to ${time}`,
  fails: (time) => `searches fail for up to ${time}`,
  differs: (time) => `replicas differ for up to ${time}`,
  realDiffer: () => "real replicas may never agree again",
};

function describeFindings(finding: SearchFinding, all: readonly RankedFinding[]): string {
  const max = Math.max(...all.map(({ seconds }) => seconds));
  return SEARCH_CLAUSES[finding](formatSearchSeconds({ min: max, max }));
}

/** The worst kind of finding, and the failures that have it. */
function summarizeSearches(column: DrillColumn, isComplete: boolean): string {
  const list = (isBaseline: boolean) =>
    listResults(column, isBaseline)
      .flatMap(({ searches }) => listFindings(searches).map((one) => ({ ...one, onlyIsolated: searches.onlyIsolated })))
      .sort(compareFindings);
  const [[usual], all] = [list(true), list(false)];
  if (usual !== undefined && all.every((one) => compareFindings(usual, one) <= 0))
    return `${describeFindings(usual.finding, [usual])} even when nothing is broken.`;
  const finding = all[0]?.finding;
  if (finding === undefined) return `no search failed or was wrong${isComplete ? "" : " so far"}.`;
  const same = all.filter((one) => one.finding === finding);
  const whose = finding === "wrong" && same.every(({ onlyIsolated }) => onlyIsolated) ? "isolated clients’ " : "";
  const baseline = usual === undefined ? "" : ", and suffer even when nothing is broken";
  return `${whose}${describeFindings(finding, same)} in ${same.length} of ${countFailures(column, isComplete)}${baseline}.`;
}

function leadsWithSearches(column: DrillColumn): boolean {
  return !failsWithoutFault(column) && areSearchesWorse(...listResults(column, true), ...listResults(column));
}

function summarizeColumn(column: DrillColumn, isComplete: boolean): string {
  return `${column.name}: ${(leadsWithSearches(column) ? summarizeSearches : summarizeWrites)(column, isComplete)}`;
}

function summarizeOutages(column: DrillColumn, isComplete: boolean): string {
  if (listResults(column, true).some(({ hasOutage }) => hasOutage))
    return "Its writes stall without any failure, so check the timeouts against the network.";
  const outages = listResults(column).filter(({ hasOutage }) => hasOutage);
  if (outages.length === 0) return isComplete ? "Its writes never stopped." : "Its writes have not stopped so far.";
  const ending = (wanted: Recovery): readonly CellResult[] => outages.filter(({ recovery }) => recovery === wanted);
  const longest = Math.max(0, ...ending("alone").map(({ writeOutageSeconds }) => writeOutageSeconds.max));
  const lengths = [
    ["alone", `for up to ${formatOutage(longest)} s`],
    ["afterRepair", "until the repair"],
    ["never", "without resuming"],
  ] as const;
  const parts = lengths.flatMap(([recovery, words]) => {
    const count = ending(recovery).length;
    return count === 0 ? [] : [`${words} in ${plural(count, "failure")}`];
  });
  return `${isComplete ? "Its" : "So far, its"} writes stopped ${formatList(parts)}.`;
}

/** Empty if the summary of the searches already says this, which it does if they have no worse finding. */
function summarizeRealDifferences(column: DrillColumn): readonly string[] {
  const findings = listResults(column)
    .flatMap(({ searches }) => listFindings(searches))
    .sort(compareFindings);
  const same = findings.filter(({ finding }) => finding === "realDiffer");
  if (same.length === 0 || same[0] === findings[0]) return [];
  return [`${capitalize(describeFindings("realDiffer", same))} in ${plural(same.length, "failure")}.`];
}

/** The headline names the worst finding for the first cluster. */
export function summarizeDrill({ columns, finishedRuns, totalRuns }: DrillTable): DrillSummary {
  const [first, ...others] = columns;
  if (first === undefined || listResults(first).length === 0) return BEFORE_RESULTS;
  const isComplete = finishedRuns === totalRuns;
  const comparisons = others
    .filter((column) => listResults(column).length > 0)
    .map((column) => summarizeColumn(column, isComplete));
  const unfinished = listResults(first).filter(({ isFinished }) => !isFinished).length;
  const caveat = unfinished === 0 ? [] : [`The drill could not finish ${plural(unfinished, "failure")}.`];
  const otherSide = leadsWithSearches(first)
    ? `No write ${isComplete ? "was lost" : "has been lost so far"}.`
    : capitalize(summarizeSearches(first, isComplete));
  return {
    headline: summarizeColumn(first, isComplete),
    detail: [
      summarizeOutages(first, isComplete),
      otherSide,
      ...summarizeRealDifferences(first),
      ...caveat,
      ...comparisons,
    ].join(" "),
  };
}
