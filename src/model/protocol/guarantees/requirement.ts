/** A requirement on the report of a run: an entry of a scenario's `require`, or of a puzzle's `goal`. */
import type { VerdictName } from "./verdict.ts";

/** The unit of a metric in a run's report. A share ranges from 0 to 1. */
export type MetricUnit = "ms" | "s" | "share" | "count";

export type Requirement =
  | { readonly verdict: VerdictName }
  /** Bounds on a metric, in the metric's unit. `figure` is its path in the report. */
  | { readonly figure: string; readonly unit: MetricUnit; readonly most?: number; readonly least?: number };

/** The guarantee's name or the metric's path. */
export function subjectOf(requirement: Requirement): string {
  return "verdict" in requirement ? requirement.verdict : requirement.figure;
}

export function meetsRequirement(requirement: Requirement, reading: number | undefined): boolean {
  if (reading === undefined) return false;
  if ("verdict" in requirement) return reading === 0;
  return reading >= (requirement.least ?? reading) && reading <= (requirement.most ?? reading);
}
