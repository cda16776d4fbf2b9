/** The drill's results in words, for the page, the terminal and Markdown alike. */
import { formatCount, formatList, plural } from "../../base/formatText.ts";
import { toSeconds } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/clusterTraits.ts";
import { replicasToAcknowledge } from "../../model/protocol/effectiveConfig.ts";
import { formatLatencyMs } from "../metricText.ts";
import { configOfSetup } from "./clusterSetup.ts";
import { listZoneNames } from "./drillPlan.ts";
import { BOTH_DOWN_TIME } from "./drillTiming.ts";
import type { CellResult, DrillCell, DrillColumn, DrillTable, FailureTrial, LossSearch, Range } from "./drillTypes.ts";
import type { FailureId } from "./failures.ts";
import { MAX_LOSS_STEPS } from "./lossSearch.ts";
import { modifiesPreset, presetOfSetup } from "./setupText.ts";

export interface CellText {
  readonly main: string;
  readonly tone: "quiet" | "ok" | "outage";
  readonly lost?: string;
  readonly notes: readonly string[];
}

export const TABLE_LEGEND =
  "Times are the longest that a client could not write, and “lost” counts acknowledged writes. Losses and failed searches appear only where there were any.";

/** The failures after which another replica may take over without the newest writes. */
const RISKY_FAILURES: ReadonlySet<FailureId> = new Set([
  "leader-crash",
  "leader-pause",
  "leader-isolated",
  "follower-then-leader",
  "zone-outage",
  "disk-loss",
]);

const UNTIL_REPAIR: Readonly<Partial<Record<FailureId, string>>> = {
  "leader-isolated": "Until it heals",
  "follower-then-leader": "Until both return",
};

export function formatOutage(value: number): string {
  return value < 9.95 ? Math.max(0.1, value).toFixed(1) : formatCount(Math.round(value));
}

function formatRange({ min, max }: Range, format: (value: number) => string): string {
  return format(min) === format(max) ? format(max) : `${format(min)}–${format(max)}`;
}

/** Such as "3–10 failed searches"; nothing if the count is always zero. */
function describeCount(range: Range, one: string, many: string): readonly string[] {
  if (range.max === 0) return [];
  return [`${formatRange(range, formatCount)} ${range.min === 1 && range.max === 1 ? one : many}`];
}

function describeOutage(id: FailureId, result: CellResult): Pick<CellText, "main" | "tone"> {
  const { recovery, hasOutage, writeOutageSeconds, worst } = result;
  if (recovery === "never") return { main: "Writes do not resume", tone: "outage" };
  if (recovery === "afterRepair") return { main: UNTIL_REPAIR[id] ?? "Until it returns", tone: "outage" };
  if (hasOutage) return { main: `${formatRange(writeOutageSeconds, formatOutage)} s`, tone: "outage" };
  const latency = worst.baseline?.writeLatencyMs ?? null;
  return latency === null
    ? { main: "No outage", tone: "ok" }
    : { main: `Writes take ${formatLatencyMs(latency)}`, tone: "quiet" };
}

/** Part of that outage is the drill's choice, and not the cluster's doing. */
function describeOverlap(id: FailureId, { recovery, writeOutageSeconds }: CellResult): readonly string[] {
  const overlap = toSeconds(BOTH_DOWN_TIME);
  const applies =
    id === "follower-then-leader" && recovery === "alone" && Math.round(writeOutageSeconds.max) >= overlap;
  return applies ? [`Both are down for ${overlap} s`] : [];
}

/** True if the settings allow this failure to lose a write. No setting protects a write that only one disk has. */
function mayLoseWrites(id: FailureId, { guaranteesWrites, tested }: DrillColumn): boolean {
  if (!guaranteesWrites) return RISKY_FAILURES.has(id);
  return id === "disk-loss" && replicasToAcknowledge(configOfSetup(tested).cluster) === 1;
}

export function describeCell(cell: DrillCell, column: DrillColumn): CellText {
  if (cell.status === "notApplicable") return { main: `Does not apply: ${cell.reason}`, tone: "quiet", notes: [] };
  if (cell.status === "pending") return { main: "No result yet", tone: "quiet", notes: [] };
  const { id, result } = cell;
  const [lost] = describeCount(result.lostWrites, "lost", "lost");
  const notes = [
    ...describeCount(result.lostAfterTimeout, "was acknowledged late", "were acknowledged late"),
    ...describeOverlap(id, result),
    ...(result.hasOutage ? [] : describeCount(result.failedWrites, "failed write", "failed writes")),
    ...describeCount(result.failedSearches, "failed search", "failed searches"),
    ...describeCount(result.partialSearches, "incomplete search", "incomplete searches"),
    ...describeCount(result.staleAnswers, "stale answer", "stale answers"),
    ...(lost === undefined && mayLoseWrites(id, column) ? ["None lost here, but not guaranteed"] : []),
    ...(result.warning === undefined ? [] : [result.warning]),
  ];
  return { ...describeOutage(id, result), ...(lost !== undefined && { lost }), notes };
}

/** The cell on one line. */
export function formatCell(cell: DrillCell, column: DrillColumn): string {
  const { main, lost, notes } = describeCell(cell, column);
  return [main, ...(lost === undefined ? [] : [lost]), ...notes].join("; ");
}

function describeLosses(count: number): string {
  if (count === 0) return "no acknowledged write is lost";
  return `${plural(count, "acknowledged write is", "acknowledged writes are")} lost`;
}

/** The figures of a single run. */
export function describeTrial(trial: FailureTrial): string {
  const { figures, hasOutage, recovery, isolatedClients, baseline } = trial;
  const { lostWrites, writeOutageSeconds, failedSearches, partialSearches } = figures;
  const ending = { alone: "", afterRepair: " (until the repair)", never: " (and do not resume)" }[recovery];
  const latency = baseline === undefined ? "continue" : `take ${formatLatencyMs(baseline.writeLatencyMs)}`;
  const parts = [
    hasOutage ? `writes stop for up to ${formatOutage(writeOutageSeconds)} s${ending}` : `writes ${latency}`,
    describeLosses(lostWrites),
    failedSearches === 0 ? "no search fails" : plural(failedSearches, "search fails", "searches fail"),
    ...(partialSearches === 0 ? [] : [plural(partialSearches, "is incomplete", "are incomplete")]),
  ];
  const without =
    isolatedClients.length === 0
      ? ""
      : ` The outage and the searches leave out the isolated ${formatList(isolatedClients)}.`;
  return `In this run, ${formatList(parts)}.${without}`;
}

export function describeLossSearch(search: LossSearch): string {
  const sequences = plural(search.sequences, "sequence");
  const scope = search.includesDiskLoss ? "with disk loss" : "without disk loss";
  switch (search.status) {
    case "searching":
      return `Searching… ${sequences} tried`;
    case "exhausted":
      return `Nothing found in ${sequences} of up to ${MAX_LOSS_STEPS} steps, ${scope}`;
    case "limited":
      return `Nothing found before the search reached its limit of ${sequences}, ${scope}`;
    case "found": {
      const { faults } = search.trial;
      return faults.length === 0
        ? "Writes are lost without any fault"
        : `${plural(faults.length, "step")}: ${faults.join(", then ")}`;
    }
  }
}

export function describeMethod({ columns, seeds, faultLength }: DrillTable): string {
  const workloads = columns.map(({ tested }) => configOfSetup(tested).workload);
  const describeRate = (rate: "writesPerSecond" | "searchesPerSecond", one: string, many: string): string => {
    const rates = workloads.map((workload) => workload[rate]);
    return describeCount({ min: Math.min(...rates), max: Math.max(...rates) }, one, many).join();
  };
  const rates = `${describeRate("writesPerSecond", "write", "writes")} and ${describeRate("searchesPerSecond", "search", "searches")}`;
  const runs = seeds === 1 ? "Each result comes from one run." : `Ranges cover ${seeds} runs.`;
  return `Each failure lasts ${toSeconds(faultLength)} s, at ${rates} a second. ${runs}`;
}

/** What a reader must know in order to interpret a column. */
export function listColumnNotes({ setup, tested }: DrillColumn): readonly string[] {
  const config = configOfSetup(tested);
  const { cluster, shards } = config;
  const controller = presetOfSetup(setup)?.controllerName;
  const sparesController =
    cluster.controller !== undefined && cluster.controller.region === undefined && listZoneNames(config).length > 0;
  return [
    ...(modifiesPreset(setup) ? ["Some settings differ from the preset’s."] : []),
    ...(hasLeader(cluster)
      ? []
      : [`There is no leader, so those failures hit any ${shards === undefined ? "replica" : "machine"}.`]),
    ...(hasLeader(cluster) && shards !== undefined
      ? ["“The leader” is the machine that leads the most shards. Each outage is measured on the worst shard."]
      : []),
    ...(sparesController
      ? [
          `The controller${controller === undefined ? "" : ` (${controller})`} is assumed to survive a zone outage${listZoneNames(config).length < 3 ? ", which takes a third location" : ""}.`,
        ]
      : []),
  ];
}
