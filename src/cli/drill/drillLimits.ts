/** Checks a drill's results against `--max-lost` and `--max-outage`. */

import { plural } from "../../base/formatText.ts";
import { toSeconds } from "../../base/units.ts";
import { FAILURES } from "../../data/drill/failureTable.ts";
import type { DrillLimits } from "./drillOptions.ts";
import type { DrillFailure, DrillReport } from "./reportTypes.ts";

type CheckedFailure = Pick<DrillFailure, "id" | "recovery" | "hasOutage" | "finished" | "warning"> &
  Partial<Pick<DrillFailure, "lostItems">> &
  Readonly<Record<"lostWrites" | "writeOutageSeconds", { readonly max: number }>>;

/** The parts of a report that the limits apply to. */
export interface CheckedCluster extends Partial<Pick<DrillReport["clusters"][number], "shortestLoss" | "lossSearch">> {
  readonly name: string;
  readonly failures: readonly CheckedFailure[];
}

function describeExcessLoss(writes: number, items: number, { maxLost }: DrillLimits): readonly string[] {
  if (maxLost === undefined || writes + items <= maxLost) return [];
  const gone = items === 0 ? "" : ` and ${plural(items, "initial item")}`;
  return [`lost ${plural(writes, "acknowledged write")}${gone}, but --max-lost is ${maxLost}`];
}

function describeExcessOutage(failure: CheckedFailure, { maxOutage }: DrillLimits): readonly string[] {
  if (maxOutage === undefined) return [];
  const { recovery, hasOutage, writeOutageSeconds } = failure;
  const limit = `but --max-outage is ${toSeconds(maxOutage)} s`;
  // Such an outage lasts as long as the fault, so its measured length says nothing about the cluster.
  if (recovery === "afterRepair") return [`writes stopped until the fault was repaired, ${limit}`];
  if (recovery === "never") return [`writes did not resume, ${limit}`];
  const isTooLong = hasOutage && writeOutageSeconds.max > toSeconds(maxOutage);
  return isTooLong ? [`writes stopped for ${writeOutageSeconds.max} s, ${limit}`] : [];
}

/** Losing nothing means nothing in a cluster that acknowledges no writes. */
function describeIdleCluster({ id, recovery }: CheckedFailure, { maxLost }: DrillLimits): readonly string[] {
  if (maxLost === undefined || FAILURES[id].victim !== "nothing" || recovery === "alone") return [];
  return ["writes fail even when nothing is broken, so the cluster cannot pass --max-lost"];
}

function describeUnfinished(
  { finished, warning }: CheckedFailure,
  { maxLost, maxOutage }: DrillLimits,
): readonly string[] {
  if (finished || (maxLost === undefined && maxOutage === undefined)) return [];
  return [`did not finish, so it cannot pass a limit. ${warning}`];
}

function isExempt(id: DrillFailure["id"], { exempt }: DrillLimits): boolean {
  return [id, ...FAILURES[id].exemptWith].some((one) => exempt.includes(one));
}

/** One line for each exceeded limit, which names the cluster and the failure. */
export function listExceededLimits(
  { clusters }: { readonly clusters: readonly CheckedCluster[] },
  limits: DrillLimits,
): readonly string[] {
  return clusters.flatMap(({ name, failures, shortestLoss, lossSearch }) => [
    ...failures
      .filter(({ id }) => !isExempt(id, limits))
      .flatMap((failure) =>
        [
          ...describeExcessLoss(failure.lostWrites.max, failure.lostItems?.max ?? 0, limits),
          ...describeExcessOutage(failure, limits),
          ...describeIdleCluster(failure, limits),
          ...describeUnfinished(failure, limits),
        ].map((problem) => `${name}: ${failure.id}: ${problem}`),
      ),
    ...describeExcessLoss(shortestLoss?.lostWrites ?? 0, shortestLoss?.lostItems ?? 0, limits).map(
      (problem) => `${name}: shortest way to lose a write: ${problem}`,
    ),
    ...(lossSearch?.status === "limited" && limits.maxLost !== undefined
      ? [`${name}: shortest way to lose a write: the search did not finish, so it cannot pass --max-lost`]
      : []),
  ]);
}
