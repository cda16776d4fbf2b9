/** The status of one guarantee: when it has applied, and its first violation. */
import type { Micros } from "../../../base/units.ts";
import type { VerdictName } from "../../protocol/guarantees/verdict.ts";

/** Why a guarantee did not apply from `at` onwards; empty if it did. */
interface WithdrawalChange {
  readonly at: Micros;
  readonly reason: string;
}

/** More changes than a user causes in one session. */
const MAX_REASONS = 256;

/** Whether a guarantee currently applies, and its violations so far. */
export interface GuaranteeStatus {
  /** Why the guarantee does not apply now; empty if it does. */
  withdrawnBy: string;
  /** All changes of `withdrawnBy` so far, oldest first. */
  readonly reasons: WithdrawalChange[];
  /** Why the guarantee did not cover the reported anomaly; empty if it did. */
  exemption: string;
  /** Since when the guarantee has applied continuously; undefined while it does not apply. */
  guaranteedSince: Micros | undefined;
  /** True if the guarantee was violated while it applied. */
  brokenPromise: boolean;
  count: number;
  at: Micros | undefined;
  sequence: number | undefined;
  message: string;
}

export function createGuaranteeStatus(): GuaranteeStatus {
  return {
    withdrawnBy: "",
    reasons: [],
    exemption: "",
    guaranteedSince: undefined,
    brokenPromise: false,
    count: 0,
    at: undefined,
    sequence: undefined,
    message: "",
  };
}

/** Records why the guarantee does not apply from `at` onwards. An empty reason means that it applies. */
export function recordReason(status: GuaranteeStatus, at: Micros, reason: string): void {
  if (reason !== "") status.guaranteedSince = undefined;
  else status.guaranteedSince ??= at;
  const { reasons } = status;
  if (reason === status.withdrawnBy && reasons.length > 0) return;
  status.withdrawnBy = reason;
  // If there are several reasons at one instant, the last one holds.
  if (reasons[reasons.length - 1]?.at === at) reasons.pop();
  reasons.push({ at, reason });
  if (reasons.length > MAX_REASONS) reasons.shift();
}

/** Why the guarantee did not apply at `at`; empty if it did. */
export function reasonAt({ reasons }: GuaranteeStatus, at: Micros): string {
  return reasons.findLast((reason) => reason.at <= at)?.reason ?? "";
}

/** The first reason why the guarantee did not apply at or after `since`; empty if it always applied. */
export function reasonSince({ reasons }: GuaranteeStatus, since: Micros): string {
  const startIndex = reasons.findLastIndex((reason) => reason.at <= since);
  return reasons.slice(Math.max(0, startIndex)).find(({ reason }) => reason !== "")?.reason ?? "";
}

/**
 * Leaderless only: why a write from `writtenAt` or a delete from `deletedAt` is not guaranteed to be durable; otherwise
 * empty.
 */
export function whyNotDurable(
  statuses: ReadonlyMap<VerdictName, GuaranteeStatus>,
  { writtenAt, deletedAt }: { readonly writtenAt?: Micros | undefined; readonly deletedAt?: Micros | undefined },
): string {
  const reasonFor = (name: VerdictName, at: Micros | undefined) => {
    const status = statuses.get(name);
    return status === undefined || at === undefined ? "" : reasonSince(status, at);
  };
  return reasonFor("AcknowledgedWritesKept", writtenAt) || reasonFor("DeletedStaysDeleted", deletedAt);
}
