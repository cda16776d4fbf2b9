/** The outcome of a request, which the model judges once, and the word by which every view calls it. */
import type { FailureStep } from "./requests.ts";

/** What the client of a write has heard. A write that has `failed` was refused, and took no effect. */
export type WriteOutcome = "pending" | "acknowledged" | FailureStep;

/**
 * What threatens an acknowledged write, or has become of it. A write is at risk while a replica still has it, but a new
 * leader lacks it or would lack it.
 */
export type WriteLoss = "atRisk" | "lost";

/** Only a read or a search is ever called failed, because a write without an answer may still take effect. */
export const OUTCOME_WORDS = {
  pending: "waiting",
  acknowledged: "acknowledged",
  unknown: "unknown",
  succeededLate: "late",
  failed: "refused",
  skipped: "not sent",
  atRisk: "at risk",
  lost: "lost",
  discarded: "discarded",
  unanswered: "failed",
  stale: "stale",
} as const satisfies Record<WriteOutcome | WriteLoss | "discarded" | "unanswered" | "stale", string>;

/** True if the client has the acknowledgement, even a late one. */
export function isAcknowledged(outcome: keyof typeof OUTCOME_WORDS | "answered"): boolean {
  return outcome === "acknowledged" || outcome === "succeededLate";
}
