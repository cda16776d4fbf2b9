/** Client requests, each followed from its first attempt to one outcome. Retries and hedges are attempts. */
import type { ClientId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { RequestId } from "../replication/log.ts";
import type { RequestCounts } from "../report.ts";

export const REQUEST_KINDS = ["writes", "reads", "searches"] as const;
export type RequestKind = (typeof REQUEST_KINDS)[number];

export type RequestStep =
  | "started"
  | "attempted" // The first attempt, a retry or a hedge. Following a redirect or a refusal continues an attempt.
  | "succeeded"
  | "skipped"
  | "failed"
  | "unknown" // A write has timed out, but may still take effect. Only the next two steps can follow.
  | "succeededLate"
  | "reopened"; // The user sends the write again.

/** One step in the life of a request. It is derived by an observer, and does not feed the run hash. */
export interface RequestEvent {
  readonly at: Micros;
  readonly step: RequestStep;
  readonly client: ClientId;
  readonly kind: RequestKind;
  /** The time of the first attempt. */
  readonly startedAt: Micros;
  /** The id of the latest attempt. A search of several shards has none. */
  readonly requestId?: RequestId;
}

/** The ways in which a request is unsuccessful for its client, in the order in which views list them. */
export const FAILURE_STEPS = [
  "unknown",
  "failed",
  "succeededLate",
  "skipped",
] as const satisfies readonly RequestStep[];
export type FailureStep = (typeof FAILURE_STEPS)[number];
export type FailureCounts = Readonly<Record<FailureStep, number>>;

export const NO_FAILURES: FailureCounts = { failed: 0, unknown: 0, succeededLate: 0, skipped: 0 };

export function addFailures(a: FailureCounts, b: FailureCounts): FailureCounts {
  const sum = { ...a };
  for (const step of FAILURE_STEPS) sum[step] += b[step];
  return sum;
}

export function countFailures(counts: FailureCounts): number {
  return FAILURE_STEPS.reduce((sum, step) => sum + counts[step], 0);
}

/** The requests that their clients experienced as failures. */
export function countUnsuccessful({ failed, skipped, succeededLate }: RequestCounts): number {
  return failed + skipped + succeededLate;
}

/** The requests of one kind so far, and how they are faring now. */
export interface RequestStatus extends RequestCounts {
  /** Clients that are still trying, and have had a failure since their last success in some shard. */
  readonly failingClients: readonly ClientId[];
  /** The failures of each client that has had any, by its name. They add up to {@link countUnsuccessful}. */
  readonly failuresByClient: Readonly<Record<string, FailureCounts>>;
  readonly lastSucceededAt: Micros | undefined;
  readonly lastFailedAt: Micros | undefined;
}

/** A time in which some client's writes were unsuccessful, or took far longer than before. */
export interface WriteOutage {
  readonly from: Micros;
  /** Undefined while the outage lasts. */
  readonly to: Micros | undefined;
  /** The clients that waited at least half as long as the worst affected client. While some still wait, only those count. */
  readonly clients: readonly ClientId[];
  /** Set if the writes were merely slow: none failed, and no fault or failover held them up. */
  readonly isSlow?: true;
}

/** A cluster or shard remembers this many past write outages for the timeline. */
export const MAX_WRITE_OUTAGES = 200;

export interface RequestsFrame extends Readonly<Record<RequestKind, RequestStatus>> {
  /** Disjoint, and oldest first. */
  readonly writeOutages: readonly WriteOutage[];
  /** The number of older outages that are beyond {@link MAX_WRITE_OUTAGES}. */
  readonly omittedOutages: number;
  /** Lost or doomed writes that were acknowledged only after their timeout. */
  readonly lostAfterTimeout: number;
}
