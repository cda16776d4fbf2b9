/** Tells every view whether one acknowledged write is lost or at risk, by the same rules as the counters. */
import type { ClusterView } from "../../cluster/observer.ts";
import type { WriteLoss } from "../../protocol/requests/outcomes.ts";
import type { GroundTruth } from "../groundTruth.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import { computeLosses, type Losses } from "./lostWrites.ts";
import { listStrandedWrites } from "./strandedWrites.ts";
import { NO_WRITES } from "./writeTally.ts";

/** Returns undefined for a write that the cluster will keep. */
export type LossLookup = (write: Pick<AcknowledgedWrite, "requestId" | "isLost"> | undefined) => WriteLoss | undefined;

/** For a caller that has computed the losses already. */
export function toLossLookup({ doomed, pending }: Losses, strandedWrites: readonly AcknowledgedWrite[]): LossLookup {
  const lossByRequest = new Map([
    ...[...doomed].map(({ requestId }) => [requestId, "lost"] as const),
    ...[...pending, ...strandedWrites].map(({ requestId }) => [requestId, "atRisk"] as const),
  ]);
  return (write) => write && (lossByRequest.get(write.requestId) ?? (write.isLost ? "lost" : undefined));
}

/**
 * Without `foreseesFailover`, a write is at risk only once a new leader lacks it. That is for the students' orders,
 * because a lesson asks what a failover will do to them.
 */
export function createLossLookup(
  cluster: ClusterView,
  truth: GroundTruth,
  { foreseesFailover = true } = {},
): LossLookup {
  const losses = computeLosses(cluster, { truth, lostTally: NO_WRITES });
  return toLossLookup(losses, foreseesFailover ? listStrandedWrites(cluster, truth, losses) : []);
}
