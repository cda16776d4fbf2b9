/** Looks up whether a cluster supports a feature, and why not. */

import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../leaderless/leaderless.ts";
import { type ProtocolSettings, protocolOf } from "./clusterTraits.ts";
import { FEATURES, type Feature, type FeatureColumn, type FeatureRow, type Support } from "./featureTable.ts";

/** The parts of a `RunConfig` that decide which features it has. */
export interface ClusterShape {
  readonly cluster: ProtocolSettings & {
    readonly leaderless?: { readonly conflictRule?: LeaderlessConfig["conflictRule"] | undefined } | undefined;
    readonly standIns?: number | undefined;
  };
  readonly shards?: object | undefined;
}

export interface FeatureGap {
  /** What would have to change for the feature to work. */
  readonly cause: FeatureColumn | "conflictRule" | "standIns";
  readonly reason: string;
}

function findGapIn(feature: Feature, column: FeatureColumn, cluster: ClusterShape["cluster"]): FeatureGap | undefined {
  const support: Support = FEATURES[feature][column];
  if (support === true) return undefined;
  if (typeof support === "string") return { cause: column, reason: support };
  const rule = cluster.leaderless?.conflictRule ?? DEFAULT_LEADERLESS.conflictRule;
  return rule === support.conflictRule ? undefined : { cause: "conflictRule", reason: support.otherwise };
}

/** Considers only the replication protocol, whether or not the cluster is sharded. */
export function findProtocolGap(feature: Feature, cluster: ClusterShape["cluster"]): FeatureGap | undefined {
  return findGapIn(feature, protocolOf(cluster), cluster);
}

/** Considers only whether the cluster is sharded, whatever its protocol is. */
export function findShardingConflict(feature: Feature, { cluster, shards }: ClusterShape): FeatureGap | undefined {
  return findGapIn(feature, shards === undefined ? "unsharded" : "sharded", cluster);
}

function findStandInConflict(feature: Feature, { cluster }: ClusterShape): FeatureGap | undefined {
  const { standIns: reason }: FeatureRow = FEATURES[feature];
  return cluster.standIns === undefined || reason === undefined ? undefined : { cause: "standIns", reason };
}

export function findFeatureGap(feature: Feature, config: ClusterShape): FeatureGap | undefined {
  return (
    findShardingConflict(feature, config) ??
    findProtocolGap(feature, config.cluster) ??
    findStandInConflict(feature, config)
  );
}

export function whyUnsupported(feature: Feature, config: ClusterShape): string | undefined {
  return findFeatureGap(feature, config)?.reason;
}

export function supports(feature: Feature, config: ClusterShape): boolean {
  return findFeatureGap(feature, config) === undefined;
}
