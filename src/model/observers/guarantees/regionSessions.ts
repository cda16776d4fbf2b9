/**
 * Guarantees for clients within a region, in a cluster in which only the replicas of the coordinator's region count.
 * They cover the reads and writes that replicas of that region coordinated, and no others.
 */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { SessionViolation } from "../../checkers/sessionGuarantees.ts";
import type { ClusterConfig, Region } from "../../protocol/config/config.ts";
import type { REGIONAL_GUARANTEES } from "../../protocol/guarantees/verdict.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import { quoteIfAmbiguous } from "../../protocol/shards/shards.ts";
import type { GroundTruth } from "../groundTruth.ts";
import {
  type AnsweredVersion,
  checkSessionAnswer,
  createLeaderlessSessions,
  keepLatestWrite,
  type LeaderlessSessions,
  type LeaderlessViolation,
  type RequiredWrite,
  recordSessionWrite,
} from "../leaderless/leaderlessSessions.ts";

export interface RegionSessions {
  readonly region: Region;
  readonly sessions: LeaderlessSessions;
  /** For each item id, the write that began last among the acknowledged writes that this region coordinated. */
  readonly latestWrites: Map<string, RequiredWrite>;
}

export function createRegionSessions({ regions }: ClusterConfig): readonly RegionSessions[] {
  return regions.map((region) => ({ region, sessions: createLeaderlessSessions(), latestWrites: new Map() }));
}

export function regionOf(
  regions: readonly RegionSessions[],
  coordinator: ReplicaId | undefined,
): RegionSessions | undefined {
  return regions.find(({ region }) => coordinator !== undefined && region.replicas.includes(coordinator));
}

/** Notes an acknowledged write of a client, in the region that coordinated it. */
export function recordRegionWrite(
  regions: readonly RegionSessions[],
  client: ClientId,
  id: string,
  requiredWrite: RequiredWrite,
): void {
  const region = regionOf(regions, requiredWrite.version.stamp?.coordinator);
  if (region === undefined) return;
  recordSessionWrite(region.sessions, client, id, requiredWrite);
  keepLatestWrite(region.latestWrites, id, requiredWrite);
}

export const REGIONAL_NAMES = {
  ReadYourWrites: "ReadYourWritesInRegion",
  MonotonicReads: "MonotonicReadsInRegion",
  FreshReads: "FreshReadsInRegion",
} as const satisfies Record<SessionViolation["name"], (typeof REGIONAL_GUARANTEES)[number]>;

/** The guarantees of a region that an answer has broken. It need not show writes that other regions coordinated. */
export function checkRegionAnswer(
  regions: readonly RegionSessions[],
  truth: GroundTruth,
  client: ClientId,
  requestId: RequestId,
  answeredBy: ReplicaId,
  answeredVersion: AnsweredVersion,
): readonly LeaderlessViolation[] {
  const region = regionOf(regions, answeredBy);
  const violations =
    region === undefined ? [] : checkSessionAnswer(region.sessions, truth, client, requestId, answeredVersion);
  for (const { sessions } of regions) sessions.openReads.delete(requestId);
  return violations.map((violation) => ({
    ...violation,
    name: REGIONAL_NAMES[violation.name],
    message: `In ${quoteIfAmbiguous(region?.region.name ?? "")} ${violation.message}`,
  }));
}
