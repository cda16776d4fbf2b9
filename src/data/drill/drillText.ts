/** The drill's results in words, for the page, the terminal and Markdown alike. */

import { formatCount, formatList, plural } from "../../base/formatText.ts";
import { after, NEVER, toSeconds, ZERO } from "../../base/units.ts";
import { hasLeader } from "../../model/protocol/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import { electionTimeOf } from "../../model/protocol/controllerMembers.ts";
import { forcesHandover, replicasToAcknowledge, restartTimeOf } from "../../model/protocol/effectiveConfig.ts";
import { countRequiredReplicas } from "../../model/protocol/quorumRules.ts";
import { formatLatencyMs } from "../metricText.ts";
import { roundOutage } from "./cellResult.ts";
import { configOfSetup } from "./clusterSetup.ts";
import { chooseAbsenceWithinLag, chooseBothDownTime, chooseQuickRestartTime } from "./drillTiming.ts";
import type { CellResult, DrillCell, DrillColumn, FailureTrial, Range, TrialFigures } from "./drillTypes.ts";
import type { FailureId } from "./failures.ts";
import { presetOfSetup } from "./setupChanges.ts";

export interface CellText {
  readonly main: string;
  readonly tone: "quiet" | "ok" | "outage";
  readonly lost?: string;
  readonly notes: readonly string[];
  /** For the page's table, which has a column for lost writes and room for only the weightiest notes. */
  readonly brief?: { readonly lost: string; readonly caveat: string | undefined; readonly notes: readonly string[] };
}

export const NOT_GUARANTEED = "None lost here, but not guaranteed";

/** A client notices a restart only with its next write, so the measured outage can be slightly shorter. */
const WHOLE_RESTART_SHARE = 0.9;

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
  const rounded = roundOutage(value);
  return rounded < 10 ? rounded.toFixed(1) : formatCount(rounded);
}

export function formatRange({ min, max }: Range, format: (value: number) => string): string {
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
  if (!result.isFinished) return { main: "Did not finish", tone: "quiet" };
  const latency = worst.baseline?.writeLatencyMs ?? null;
  return latency === null
    ? { main: "No outage", tone: "ok" }
    : { main: `Writes take ${formatLatencyMs(latency)}`, tone: "quiet" };
}

/** A promotion, or an election among the controller's members, can take as long as a restart without waiting for it. */
function lastsWholeRestart(outage: number, { cluster }: RunConfig): boolean {
  const { controller, replicaCount } = cluster;
  const election = controller?.members === undefined ? ZERO : electionTimeOf(controller);
  const unrelated =
    countRequiredReplicas(cluster) < replicaCount ? after(controller?.promotionTime ?? ZERO, election) : ZERO;
  return outage - toSeconds(unrelated) >= WHOLE_RESTART_SHARE * toSeconds(restartTimeOf(cluster));
}

/** Names the times that the drill chose, wherever the cell's figures may depend on them. */
function describeLengths(id: FailureId, result: CellResult, config: RunConfig, hasCounts: boolean): readonly string[] {
  const outage = result.hasOutage ? result.writeOutageSeconds.max : 0;
  const length = `${formatRange(result.faultSeconds, String)} s`;
  const restart = toSeconds(restartTimeOf(config.cluster));
  switch (id) {
    case "none":
      return [];
    case "rolling-restart":
      if (lastsWholeRestart(outage, config)) return [`Writes stop for a whole restart (${restart} s each)`];
      return hasCounts || outage > 0 || config.cluster.restartTime !== undefined
        ? [`Each restart takes ${restart} s`]
        : [];
    case "leader-restart":
      return hasCounts || outage > 0 ? [`It is back after ${toSeconds(chooseQuickRestartTime(config))} s`] : [];
    case "follower-then-leader": {
      const both = toSeconds(chooseBothDownTime(config));
      if (hasCounts)
        return [`Down: follower ${toSeconds(result.worst.absence ?? ZERO)} s, both ${both} s, leader ${length}`];
      return result.recovery === "alone" && Math.round(outage) >= both ? [`Both are down for ${both} s`] : [];
    }
    default:
      return hasCounts || (outage > 0 && result.faultSeconds.max === restart) ? [`Failure lasts ${length}`] : [];
  }
}

/** True if the settings allow this failure to lose a write. No setting protects a write that only one disk has. */
export function mayLoseWrites(id: FailureId, { guaranteesWrites, tested, setup }: DrillColumn): boolean {
  const { cluster } = configOfSetup(tested);
  if (id === "rolling-restart") return forcesHandover(cluster);
  if (id === "leader-restart") return !cluster.rules.persistLog;
  // A single replica has no successor that could lack a write.
  if (cluster.replicaCount === 1 && cluster.rules.persistLog) return id === "disk-loss";
  if (!guaranteesWrites) return RISKY_FAILURES.has(id);
  // The simulated leader is fenced, but a database in which any replica takes writes has no such protection.
  if (id === "leader-isolated") return hasLeader(cluster) && presetOfSetup(setup)?.database.whoWrites === "anybody";
  return id === "disk-loss" && replicasToAcknowledge(cluster) === 1;
}

/** Outages that differ by less than this are not worth telling apart. */
const NOTABLE_DIFFERENCE_SECONDS = 0.5;

/** Both outcomes, if it matters whether the failed machine also leads the controller. */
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
  const machine = id === "follower-then-leader" ? "the leader’s machine" : "its machine";
  return [
    `${describe(other)}, or ${describe(leading).replace(/^./, (first) => first.toLowerCase())} if ${machine} leads the controller`,
  ];
}

export function describeCell(cell: DrillCell, column: DrillColumn): CellText {
  if (cell.status === "notApplicable") return { main: `Does not apply: ${cell.reason}`, tone: "quiet", notes: [] };
  if (cell.status === "pending") return { main: "No result yet", tone: "quiet", notes: [] };
  const { id, result } = cell;
  const config = configOfSetup(column.tested);
  const hasLoss = result.lostWrites.max > 0;
  const [lost] = describeCount(result.lostInTime, "lost", "lost");
  const late = `${lost === undefined ? "" : "more "}acknowledged late and lost`;
  const dependsOnLag = id === "follower-then-leader" && hasLoss && chooseAbsenceWithinLag(config) !== NEVER;
  const lagNote =
    result.recovery === result.worst.recovery
      ? "A follower past the lag limit cannot take over"
      : "The outage is from another run, with the follower past the lag limit";
  const failedRequests = [
    ...(result.hasOutage ? [] : describeCount(result.failedWrites, "failed write", "failed writes")),
    ...describeCount(result.failedSearches, "failed search", "failed searches"),
    ...describeCount(result.partialSearches, "incomplete search", "incomplete searches"),
  ];
  const isUnguaranteed = !hasLoss && mayLoseWrites(id, column);
  const counts = [
    ...describeCount(result.lostAfterTimeout, late, late),
    ...failedRequests,
    ...describeCount(result.staleAnswers, "stale answer", "stale answers"),
  ];
  const notes = [
    ...describeControllerCases(id, result),
    ...counts,
    ...describeLengths(id, result, config, hasLoss || counts.length > 0),
    ...(dependsOnLag ? [lagNote] : []),
    ...(isUnguaranteed ? [NOT_GUARANTEED] : []),
    ...(result.warning === undefined ? [] : [result.warning]),
  ];
  const [lateOnes] = describeCount(result.lostAfterTimeout, "late", "late");
  const brief = {
    lost: formatRange(result.lostInTime, formatCount),
    caveat: isUnguaranteed ? "not guaranteed" : lateOnes && `plus ${lateOnes}`,
    notes: [...failedRequests, ...(result.isFinished || !result.hasOutage ? [] : ["did not finish"])],
  };
  return { ...describeOutage(id, result), ...(lost !== undefined && { lost }), notes, brief };
}

/** The cell on one line. */
export function formatCell(cell: DrillCell, column: DrillColumn): string {
  const { main, lost, notes } = describeCell(cell, column);
  return [main, ...(lost === undefined ? [] : [lost]), ...notes].join("; ");
}

function describeLosses({ lostInTime, lostAfterTimeout }: TrialFigures): string {
  const timely = `${plural(lostInTime, "acknowledged write is", "acknowledged writes are")} lost`;
  if (lostAfterTimeout === 0) return lostInTime === 0 ? "no acknowledged write is lost" : timely;
  if (lostInTime > 0) return `${timely} (plus ${formatCount(lostAfterTimeout)} acknowledged late)`;
  return `${plural(lostAfterTimeout, "write is", "writes are")} lost after being acknowledged late`;
}

/** The figures of a single run. */
export function describeTrial(trial: FailureTrial): string {
  const { figures, hasOutage, recovery, isolatedClients, baseline } = trial;
  const { writeOutageSeconds, failedSearches, partialSearches } = figures;
  const ending = { alone: "", afterRepair: " (until the repair)", never: " (and do not resume)" }[recovery];
  const latency = baseline === undefined ? "continue" : `take ${formatLatencyMs(baseline.writeLatencyMs)}`;
  const parts = [
    hasOutage ? `writes stop for up to ${formatOutage(writeOutageSeconds)} s${ending}` : `writes ${latency}`,
    describeLosses(figures),
    failedSearches === 0 ? "no search fails" : plural(failedSearches, "search fails", "searches fail"),
    ...(partialSearches === 0 ? [] : [plural(partialSearches, "is incomplete", "are incomplete")]),
  ];
  const without =
    isolatedClients.length === 0
      ? ""
      : ` The outage and the searches leave out the ${trial.zone === undefined ? "isolated" : "failed zone’s"} ${formatList(isolatedClients)}.`;
  return `In this run, ${formatList(parts)}.${without}${trial.isFinished ? "" : ` ${trial.warning}`}`;
}
