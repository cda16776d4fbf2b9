/**
 * Converts a run between leader-based and leaderless replication. The run restarts, because a cluster cannot change its
 * type.
 */

import type { ReplicaId } from "../../base/ids.ts";
import type { ReplicaSelectorCommand, TimedCommand } from "./commands.ts";
import { kindOfCluster, type ReplicationMode, type RunConfig } from "./config.ts";
import { leaderlessConfigOf, tooSmallRegion } from "./effectiveConfig.ts";
import { supports } from "./features.ts";
import { withoutOverloadOptions } from "./overload.ts";

/** True if one of the two modes has a leader and the other has none. */
export function changesClusterType(before: ReplicationMode, mode: ReplicationMode): boolean {
  return kindOfCluster({ mode: before }) !== kindOfCluster({ mode });
}

/** The configuration `original` with `mode`. If a region is too small for W or R, the replicas of all regions count. */
export function convertConfig(
  mode: ReplicationMode,
  original: RunConfig,
  commands: readonly TimedCommand[],
): RunConfig {
  const config = supports("overload", { ...original, cluster: { ...original.cluster, mode } })
    ? original
    : withoutOverloadOptions(original);
  const cluster = { ...config.cluster, mode };
  if (!supports("refresh", { cluster })) delete cluster.refreshInterval;
  const quorums = [cluster, ...commands.flatMap(({ command }) => (command.kind === "setQuorum" ? [command] : []))];
  const writeQuorum = Math.max(...quorums.map((quorum) => quorum.writeQuorum));
  const readQuorum = Math.max(...quorums.map((quorum) => quorum.readQuorum));
  if (tooSmallRegion({ ...cluster, writeQuorum, readQuorum }) === undefined) return { ...config, cluster };
  return { ...config, cluster: { ...cluster, leaderless: { ...leaderlessConfigOf(cluster), quorumOf: "all" } } };
}

/**
 * The form of a command when its run is repeated in another mode of replication. A command for "the leader" gets the
 * replica that it hit in the first run.
 */
export function convertCommand(
  timed: TimedCommand,
  whoWasHit: (command: ReplicaSelectorCommand) => ReplicaId | undefined,
): TimedCommand {
  const { command } = timed;
  // The chosen mode holds from the beginning, so a command that changes it is omitted.
  if (command.kind === "setMode") {
    return { ...timed, command: { kind: "leftOut", step: command } };
  }
  if (command.kind !== "aimed" || command.aim !== "leader" || command.was !== undefined) return timed;
  const was = whoWasHit(command);
  return was === undefined ? timed : { ...timed, command: { ...command, was } };
}
