/** The sentences above the drill's table. They are true at every stage of the drill. */

import { formatList, plural } from "../../base/formatText.ts";
import { hasLoss } from "./cellResult.ts";
import { formatOutage } from "./drillText.ts";
import type { CellResult, DrillColumn, DrillTable, Recovery } from "./drillTypes.ts";

export interface DrillSummary {
  readonly headline: string;
  readonly detail: string;
}

const BEFORE_RESULTS: DrillSummary = {
  headline: "What happens when something fails?",
  detail: "Each cell shows the write outage, lost writes and failed searches.",
};

function listResults({ cells }: DrillColumn, isBaseline = false): readonly CellResult[] {
  return cells.flatMap((cell) => ((cell.id === "none") === isBaseline && "result" in cell ? [cell.result] : []));
}

/** Losing nothing means nothing in a cluster that does not accept writes. */
function summarizeLosses(column: DrillColumn, isComplete: boolean): string {
  if (listResults(column, true).some(({ recovery }) => recovery !== "alone"))
    return `${column.name}: writes fail even when nothing is broken.`;
  const results = listResults(column);
  const losing = results.filter(({ lostInTime }) => lostInTime.max > 0).length;
  const late = results.filter(({ lostWrites }) => lostWrites.max > 0).length - losing;
  const failures = `${plural(results.length, "failure")}${isComplete ? "" : " so far"}`;
  const gone = results.filter(({ lostItems }) => lostItems.max > 0).length;
  if (gone > 0) {
    const more = results.filter(hasLoss).length - gone;
    return `${column.name}: stored data is gone in ${gone} of ${failures}${more === 0 ? "" : `, and writes are lost in ${more} more`}.`;
  }
  if (losing > 0)
    return `${column.name}: writes lost in ${losing} of ${failures}${late === 0 ? "" : `, and late writes in ${late} more`}.`;
  if (late > 0) return `${column.name}: only late writes lost, in ${late} of ${failures}.`;
  const stopped = results.filter(({ recovery }) => recovery !== "alone").length;
  return `${column.name}: no writes lost in ${failures}${stopped === 0 ? "" : `, but ${plural(stopped, "needs", "need")} a repair`}.`;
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

/** The headline is about the first cluster. */
export function summarizeDrill({ columns, finishedRuns, totalRuns }: DrillTable): DrillSummary {
  const [first, ...others] = columns;
  if (first === undefined || listResults(first).length === 0) return BEFORE_RESULTS;
  const isComplete = finishedRuns === totalRuns;
  const comparisons = others
    .filter((column) => listResults(column).length > 0)
    .map((column) => summarizeLosses(column, isComplete));
  const unfinished = listResults(first).filter(({ isFinished }) => !isFinished).length;
  const caveat = unfinished === 0 ? [] : [`The drill could not finish ${plural(unfinished, "failure")}.`];
  return {
    headline: summarizeLosses(first, isComplete),
    detail: [summarizeOutages(first, isComplete), ...caveat, ...comparisons].join(" "),
  };
}
