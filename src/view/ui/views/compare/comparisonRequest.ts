/** Builds a comparison request from the user's choices in Compare. */

import {
  addTime,
  type Micros,
  maxTime,
  micros,
  minTime,
  seconds,
  timeBetween,
  toSeconds,
  ZERO,
} from "../../../../base/units.ts";
import type { ComparedSettings, ComparisonBasis, ComparisonRequest } from "../../../../model/protocol/comparison.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { findControllerFailoverTime } from "../../../../model/protocol/replication/failoverTime.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import type { Branch, BranchName } from "../../../store/timeline/branch.ts";
import { findFaultPeriod } from "./ownFaults.ts";

/** The comparison lengths on offer, in virtual seconds. */
export const SPAN_CHOICES = [
  { value: "10", label: "10 s" },
  { value: "20", label: "20 s" },
  { value: "30", label: "30 s" },
  { value: "60", label: "1 minute" },
  { value: "120", label: "2 minutes" },
  { value: "300", label: "5 minutes" },
  { value: "600", label: "10 minutes" },
  { value: "1800", label: "30 minutes" },
  { value: "3600", label: "1 hour" },
] as const;

export type SpanChoice = (typeof SPAN_CHOICES)[number]["value"];

/** Long enough for a fault, a quick failover and their effects. */
const DEFAULT_COMPARISON_SPAN = seconds(20);
/** The shortest time span from the beginning of a run, in virtual seconds. */
const MIN_FULL_SPAN_SECONDS = 60;

/** Adds the whole seconds that a controller may take to replace a leader, so that the comparison shows the failover. */
function extendByFailover(duration: Micros, { controller }: ClusterConfig): Micros {
  if (controller === undefined) return duration;
  const failover = addTime(findControllerFailoverTime(controller), controller.demoteAfter);
  return addTime(duration, seconds(Math.floor(toSeconds(failover))));
}

/** The open run as it was when the comparison began. */
export interface OpenRun {
  readonly cluster: ClusterConfig;
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly end: Micros;
}

/** How long before the first fault or difference a comparison starts, so that the user first sees the runs agree. */
const LEAD_IN_TIME = seconds(1);
/** How long a comparison continues at least after the last fault or repair, for timeouts and recovery to show. */
const MIN_TIME_AFTER_FAULT = seconds(10);
/** Limits the work that merely opening Compare starts. The user can choose a longer duration. */
const MAX_DEFAULT_FAULT_SPAN = seconds(300);

function findStartTime(
  { inputs, at, cluster: { controller } }: OpenRun,
  basis: Exclude<ComparisonBasis, "branches">,
): Micros {
  if (basis === "here") return at;
  const faults = basis === "faults" ? findFaultPeriod(inputs) : undefined;
  // A leader that changes its in-sync set once in each loop needs that long to adopt a column's mode.
  const loop = controller?.inSyncChanges === "nextLoop" ? controller.pingInterval : ZERO;
  return faults === undefined ? ZERO : maxTime(ZERO, micros(faults.from - LEAD_IN_TIME - loop));
}

function findSpanCovering(length: Micros): SpanChoice {
  return SPAN_CHOICES.find(({ value }) => seconds(Number(value)) >= length)?.value ?? "3600";
}

/** The shortest length on offer that covers the whole run or its faults, if `basis` asks for them. */
export function defaultComparisonSpan(openRun: OpenRun, basis: ComparisonBasis): SpanChoice {
  if (basis === "beginning") return findSpanCovering(maxTime(openRun.end, seconds(MIN_FULL_SPAN_SECONDS)));
  const faults = basis === "faults" ? findFaultPeriod(openRun.inputs) : undefined;
  const length =
    faults === undefined
      ? DEFAULT_COMPARISON_SPAN
      : timeBetween(findStartTime(openRun, "faults"), addTime(faults.to, MIN_TIME_AFTER_FAULT));
  return findSpanCovering(minTime(extendByFailover(length, openRun.cluster), MAX_DEFAULT_FAULT_SPAN));
}

/** The request to compare the open run under several settings. */
export function buildSettingsComparison(
  openRun: OpenRun,
  columns: readonly ComparedSettings[],
  basis: Exclude<ComparisonBasis, "branches">,
  span: SpanChoice,
): ComparisonRequest {
  const from = findStartTime(openRun, basis);
  const since = basis !== "here" && from === ZERO ? "beginning" : "here";
  return { kind: "settings", columns, inputs: openRun.inputs, since, from, to: addTime(from, seconds(Number(span))) };
}

/** The time of the first command that differs between two runs, or undefined if none does. */
export function findDivergenceTime(inputs: RunInputs, otherInputs: RunInputs): Micros | undefined {
  const [longer, shorter] = [inputs.commands, otherInputs.commands].sort((a, b) => b.length - a.length);
  const divergenceIndex =
    longer?.findIndex((command, index) => JSON.stringify(command) !== JSON.stringify(shorter?.[index])) ?? -1;
  const [a, b] = [longer?.[divergenceIndex], shorter?.[divergenceIndex]];
  return a && minTime(a.at, b?.at ?? a.at);
}

/** The request to compare the open run with a branch, from shortly before the two separate. */
export function buildBranchComparison(
  openRun: OpenRun,
  current: BranchName,
  branch: Branch,
  span: SpanChoice,
): ComparisonRequest {
  const divergedAt = findDivergenceTime(openRun.inputs, branch.inputs) ?? ZERO;
  const from = maxTime(ZERO, micros(divergedAt - LEAD_IN_TIME));
  return {
    kind: "runs",
    runs: [
      { name: current.name, inputs: openRun.inputs },
      { name: branch.name, inputs: branch.inputs },
    ],
    from,
    to: addTime(from, seconds(Number(span))),
  };
}
