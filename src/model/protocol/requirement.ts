/** A requirement on the report of a run: an entry of a scenario's `require`, or of a puzzle's `goal`. */
import type { VerdictName } from "./verdict.ts";

/** Unit of a figure, which is a number in the report on a run. A share is a number from 0 to 1. */
export type Unit = "ms" | "s" | "share" | "count";

export type Requirement =
  | { readonly verdict: VerdictName }
  /** Limits in the unit of the figure. `figure` is its path in the report. */
  | { readonly figure: string; readonly unit: Unit; readonly most?: number; readonly least?: number };

/** The name of the verdict, or the path of the figure. */
export function subjectOf(requirement: Requirement): string {
  return "verdict" in requirement ? requirement.verdict : requirement.figure;
}

/** True if `reading` meets the requirement: its figure, or the number of times that its verdict broke. */
export function meets(requirement: Requirement, reading: number | undefined): boolean {
  if (reading === undefined) return false;
  if ("verdict" in requirement) return reading === 0;
  return reading >= (requirement.least ?? reading) && reading <= (requirement.most ?? reading);
}
