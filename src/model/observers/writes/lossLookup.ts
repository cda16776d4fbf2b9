/** Tells every view whether one acknowledged write is lost or at risk, by the same rules as the counters. */
import type { ClusterView } from "../../cluster/observer.ts";
import type { WriteLoss } from "../../protocol/requests/outcomes.ts";
import type { GroundTruth } from "../groundTruth.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import { computeLosses } from "./lostWrites.ts";
import { listStrandedWrites } from "./strandedWrites.ts";
import { NO_WRITES } from "./writeTally.ts";

/** Returns undefined for a write that the cluster will keep. */
export type LossLookup = (write: Pick<AcknowledgedWrite, "requestId" | "isLost"> | undefined) => WriteLoss | undefined;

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
  const writesAtRisk = [...losses.pending, ...(foreseesFailover ? listStrandedWrites(cluster, truth, losses) : [])];
  const lossByRequest = new Map([
    ...[...losses.doomed].map(({ requestId }) => [requestId, "lost"] as const),
    ...writesAtRisk.map(({ requestId }) => [requestId, "atRisk"] as const),
  ]);
  return (write) => write && (lossByRequest.get(write.requestId) ?? (write.isLost ? "lost" : undefined));
}
