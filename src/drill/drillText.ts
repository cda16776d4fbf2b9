/** The drill's results in words, for the page, the terminal and Markdown alike. */

import { capitalize, formatCount, formatList, plural } from "../base/formatText.ts";
import type { FailureId } from "../data/databases/failures.ts";
import { formatLatencyMs } from "../data/formats/metricText.ts";
import { describeCount, formatRange, harmsSearches, hasLoss, roundOutage } from "./cellResult.ts";
import { configOfSetup } from "./clusterSetup.ts";
import type { CellResult, DrillCell, DrillColumn, FailureTrial, TrialFigures } from "./drillTypes.ts";
import { FAILURES } from "./failureTable.ts";
import { listSearchClauses } from "./searches/searchText.ts";
import { listCellWarnings } from "./warnedResults.ts";

export interface CellText {
  readonly main: string;
  readonly tone: "quiet" | "ok" | "outage";
  readonly lost?: string;
  /** The loss of the initial data, which is as prominent as `lost`. */
  readonly dataLoss?: string;
  readonly notes: readonly string[];
  /** Sentences on where real servers can do worse. */
  readonly warnings?: readonly string[];
  /** For the page's table, whose column “Writes” has room for only the weightiest notes. */
  readonly brief?: {
    readonly main: string;
    readonly notes: readonly string[];
  };
}

export const NOT_GUARANTEED = "None lost here, but not guaranteed";

export function formatOutage(value: number): string {
  const rounded = roundOutage(value);
  return rounded < 10 ? rounded.toFixed(1) : formatCount(rounded);
}

export function formatLostItems({ lostItems, worst }: CellResult): string {
  return `${formatRange(lostItems, formatCount)} of ${plural(worst.initialItems.total, "initial item")}`;
}

function describeOutage(id: FailureId, result: CellResult): Pick<CellText, "main" | "tone"> {
  const { recovery, hasOutage, writeOutageSeconds, worst } = result;
  if (recovery === "never") return { main: "Writes do not resume", tone: "outage" };
  if (recovery === "afterRepair") return { main: FAILURES[id].untilRepair, tone: "outage" };
  if (hasOutage) return { main: `${formatRange(writeOutageSeconds, formatOutage)} s`, tone: "outage" };
  if (!result.isFinished) return { main: "Did not finish", tone: "quiet" };
  const latency = worst.baseline?.writeLatencyMs ?? null;
  return latency === null
    ? { main: "No outage", tone: "ok" }
    : { main: `Writes take ${formatLatencyMs(latency)}`, tone: "quiet" };
}

/** Continues the column's label, as in "Writes: Stop for 2.5 s". */
function shortenOutage(outageText: string, { recovery, hasOutage }: CellResult): string {
  if (recovery === "afterRepair") return `Stop ${outageText.toLowerCase()}`;
  return recovery === "alone" && hasOutage ? `Stop for ${outageText}` : capitalize(outageText.replace(/^Writes /, ""));
}

/** Outages that differ by less than this are not worth telling apart. */
const NOTABLE_DIFFERENCE_SECONDS = 0.5;

/** Both outcomes, if it matters whether the failed machine also leads the controller or the metadata. */
function describeControllerCases(id: FailureId, { byController }: CellResult): readonly string[] {
  if (byController === undefined) return [];
  const { leading, other } = byController;
  const describe = (part: CellResult): string =>
    [describeOutage(id, part).main, ...describeCount(part.lostInTime, "lost", "lost")].join(" and ");
  const isAlike =
    leading.recovery === other.recovery &&
    leading.hasOutage === other.hasOutage &&
    leading.lostInTime.max > 0 === other.lostInTime.max > 0 &&
    (leading.recovery !== "alone" ||
      Math.abs(leading.writeOutageSeconds.max - other.writeOutageSeconds.max) < NOTABLE_DIFFERENCE_SECONDS);
  if (isAlike || describe(leading) === describe(other)) return [];
  const { ledGroup } = leading.worst;
  const machineText = ledGroup === "metadata" ? "the second machine" : "the leader’s machine";
  const machine = FAILURES[id].victim === "both" ? machineText : "its machine";
  return [
    `${describe(other)}, or ${describe(leading).replace(/^./, (initial) => initial.toLowerCase())} if ${machine} leads the ${ledGroup}`,
  ];
}

export function describeCell(cell: DrillCell, column: DrillColumn): CellText {
  if (cell.status === "notApplicable") return { main: `Does not apply: ${cell.reason}`, tone: "quiet", notes: [] };
  if (cell.status === "pending") return { main: "No result yet", tone: "quiet", notes: [] };
  const { id, result } = cell;
  const config = configOfSetup(column.testedSetup);
  const [lostText] = describeCount(result.lostInTime, "lost", "lost");
  const lateText = `${lostText === undefined ? "" : "more "}acknowledged late and lost`;
  const failedWrites = result.hasOutage
    ? []
    : describeCount(result.failedWrites, "unsuccessful write", "unsuccessful writes");
  const isUnguaranteed = !hasLoss(result) && result.risks.length > 0;
  const counts = [...describeCount(result.lostAfterTimeout, lateText, lateText), ...failedWrites];
  const notes = [
    ...describeControllerCases(id, result),
    ...counts,
    ...FAILURES[id].describeLengths(result, config, hasLoss(result) || counts.length > 0 || harmsSearches(result)),
    ...(isUnguaranteed ? [NOT_GUARANTEED] : []),
    ...(result.warning === undefined ? [] : [result.warning]),
  ];
  const outage = describeOutage(id, result);
  const warnings = listCellWarnings(column, id);
  const lateLosses =
    lostText === undefined
      ? describeCount(result.lostAfterTimeout, "late write lost", "late writes lost")
      : describeCount(result.lostAfterTimeout, "late", "late").map((count) => `plus ${count}`);
  const brief = {
    main: shortenOutage(outage.main, result),
    notes: [
      ...lateLosses,
      ...(isUnguaranteed ? ["loss possible"] : []),
      ...failedWrites,
      ...(result.isFinished || !result.hasOutage ? [] : ["did not finish"]),
    ],
  };
  return {
    ...outage,
    ...(lostText !== undefined && { lost: lostText }),
    ...(result.lostItems.max > 0 && { dataLoss: `Data is gone: ${formatLostItems(result)}` }),
    notes,
    ...(warnings.length > 0 && { warnings: warnings.map(({ text }) => `Warning: ${text}`) }),
    brief,
  };
}

function describeLosses({ lostInTime, lostAfterTimeout }: TrialFigures): string {
  const timely = `${plural(lostInTime, "acknowledged write is", "acknowledged writes are")} lost`;
  if (lostAfterTimeout === 0) return lostInTime === 0 ? "no acknowledged write is lost" : timely;
  if (lostInTime > 0) return `${timely} (plus ${formatCount(lostAfterTimeout)} acknowledged late)`;
  return `${plural(lostAfterTimeout, "write is", "writes are")} lost after being acknowledged late`;
}

/** The figures of a single run. */
export function describeTrial(trial: FailureTrial): string {
  const { figures, hasOutage, recovery, isolatedClients, baseline, initialItems } = trial;
  const { writeOutageSeconds } = figures;
  const recoveryNote = { alone: "", afterRepair: " (until the repair)", never: " (and do not resume)" }[recovery];
  const latency = baseline === undefined ? "continue" : `take ${formatLatencyMs(baseline.writeLatencyMs)}`;
  const parts = [
    hasOutage ? `writes stop for up to ${formatOutage(writeOutageSeconds)} s${recoveryNote}` : `writes ${latency}`,
    describeLosses(figures),
    ...(initialItems.lost === 0 ? [] : [`${plural(initialItems.lost, "initial item is", "initial items are")} gone`]),
    ...listSearchClauses(trial.searches),
  ];
  const exclusionNote =
    isolatedClients.length === 0
      ? ""
      : ` The outages leave out the ${trial.zone === undefined ? "isolated" : "failed zone’s"} ${formatList(isolatedClients)}.`;
  return `In this run, ${formatList(parts)}.${exclusionNote}${trial.isFinished ? "" : ` ${trial.warning}`}`;
}
