/** The sentences above the drill's table. They are true at every stage of the drill. */
import { formatList, plural } from "../../base/formatText.ts";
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
  const losing = results.filter(({ lostWrites }) => lostWrites.max > 0).length;
  const failures = `${plural(results.length, "failure")}${isComplete ? "" : " so far"}`;
  return `${column.name}: ${losing === 0 ? `no writes lost in ${failures}` : `writes lost in ${losing} of ${failures}`}.`;
}

function summarizeOutages(column: DrillColumn): string {
  if (listResults(column, true).some(({ hasOutage }) => hasOutage))
    return "Its writes stall without any failure, so check the timeouts against the network.";
  const outages = listResults(column).filter(({ hasOutage }) => hasOutage);
  if (outages.length === 0) return "Its writes never stopped.";
  const ending = (wanted: Recovery): readonly CellResult[] => outages.filter(({ recovery }) => recovery === wanted);
  const longest = Math.max(0, ...ending("alone").map(({ writeOutageSeconds }) => writeOutageSeconds.max));
  const lengths = [
    ["alone", `for up to ${formatOutage(longest)} s`],
    ["afterRepair", "until the repair"],
    ["never", "even beyond the repair"],
  ] as const;
  const parts = lengths.flatMap(([recovery, words]) => {
    const count = ending(recovery).length;
    return count === 0 ? [] : [`${words} in ${plural(count, "failure")}`];
  });
  return `Its writes stopped ${formatList(parts)}.`;
}

/** The headline is about the first cluster. */
export function summarizeDrill({ columns, finishedRuns, totalRuns }: DrillTable): DrillSummary {
  const [first, ...others] = columns;
  if (first === undefined || listResults(first).length === 0) return BEFORE_RESULTS;
  const isComplete = finishedRuns === totalRuns;
  const comparisons = others
    .filter((column) => listResults(column).length > 0)
    .map((column) => summarizeLosses(column, isComplete));
  return { headline: summarizeLosses(first, isComplete), detail: [summarizeOutages(first), ...comparisons].join(" ") };
}
