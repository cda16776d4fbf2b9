/** The parts of a run's monitor that only one cluster type needs: with a leader, or without. */
import type { ClusterConfig, ClusterKind } from "../protocol/config/config.ts";
import type { Snapshot } from "../protocol/replication/log.ts";
import { createDivergenceState, type DivergenceState } from "./leaderless/leaderlessDivergence.ts";
import { createLeaderlessTruth, type LeaderlessTruth } from "./leaderless/leaderlessTruth.ts";
import { createLeaderlessChecks, type LeaderlessChecks } from "./leaderless/leaderlessVerdicts.ts";

interface MonitoredKind {
  /** Makes a record of all writes by their true time, if no log orders them. */
  readonly createTruth: () => LeaderlessTruth | undefined;
  /** Makes a record of the versions that replicas lack, if there is no leader's log against which to measure lag. */
  readonly createDivergence: (replicaCount: number, initialSnapshot: Snapshot) => DivergenceState | undefined;
  /** Makes the state of the verdicts that only this cluster type has. */
  readonly createChecks: (cluster: ClusterConfig) => LeaderlessChecks | undefined;
}

export const MONITOR_PARTS_BY_TYPE: Readonly<Record<ClusterKind, MonitoredKind>> = {
  led: { createTruth: () => undefined, createDivergence: () => undefined, createChecks: () => undefined },
  leaderless: {
    createTruth: createLeaderlessTruth,
    createDivergence: createDivergenceState,
    createChecks: createLeaderlessChecks,
  },
};
