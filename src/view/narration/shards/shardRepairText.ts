/**
 * Describes and predicts automatic repair in a sharded cluster: which shards are under-replicated, and where
 * replacement replicas go.
 */

import { capitalize } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { replicaId, slotOf } from "../../../base/ids.ts";
import { type Micros, toSeconds } from "../../../base/units.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { repairDelayOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ShardedClusterFrame, ShardFrame } from "../../../model/protocol/frame.ts";
import { countVotesToElect } from "../../../model/protocol/replication/quorumSizes.ts";
import type { MissingReplica, Rebuild } from "../../../model/protocol/shards/healing.ts";
import { findControllerObstacle } from "../../../model/protocol/shards/healing.ts";
import { placeMissingReplicas } from "../../../model/protocol/shards/placement.ts";
import { type MachineId, machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { formatList } from "../../store/format.ts";
import { supposeShardedController } from "../../store/shards/shardedController.ts";
import { spellQuantity } from "../storyPhrases.ts";
import { diffPlacements, getPlacementState, type ReplacementReplica } from "./rebalancePlan.ts";

/** Whole seconds until the next missing replica is replaced. Undefined if all are already due or blocked. */
export function secondsUntilRepair(missingReplicas: readonly MissingReplica[], now: Micros): number | undefined {
  const scheduledRepairs = missingReplicas.filter(
    ({ givenUpAt, obstacle }) => givenUpAt > now && obstacle === undefined,
  );
  if (scheduledRepairs.length === 0) return undefined;
  return Math.ceil(Math.min(...scheduledRepairs.map(({ givenUpAt }) => toSeconds(givenUpAt))) - toSeconds(now));
}

/** The fraction of the data that a replacement replica has received, according to the leader. */
export function getRebuildProgress({ replicas, leader }: ShardFrame, { replica }: Rebuild): number {
  if ((replicas[slotOf(replica)]?.status.lastApplied ?? 0) > 0) return 1;
  const progress = leader && replicas[slotOf(leader)]?.status.progress.find(({ replicaId: id }) => id === replica);
  return progress === undefined || progress.snapshotTotal === 0 ? 0 : progress.snapshotSent / progress.snapshotTotal;
}

/** A short label that says when a shard's missing replica will be replaced. */
export function describeRepairStatus({ missing, rebuilds }: ShardedClusterFrame, shard: number, now: Micros): string {
  if (rebuilds.some((rebuild) => rebuild.shard === shard && rebuild.phase !== "calledOff")) return "rebuilding";
  const missingInShard = missing.filter((replica) => replica.shard === shard);
  const secondsLeft = secondsUntilRepair(missingInShard, now);
  if (secondsLeft !== undefined) return `new in ${secondsLeft} s`;
  const [first] = missingInShard;
  if (first === undefined) return "";
  return first.obstacle === undefined ? "queued" : first.obstacle === "room" ? "no machine" : "blocked";
}

function describeUpcomingRepairs({ missing, rebuilds }: ShardedClusterFrame, repairDelay: Micros): string {
  const targetMachines = [...new Set(rebuilds.filter(({ phase }) => phase !== "calledOff").map(({ to }) => to))];
  const targetNames = formatList(targetMachines.sort((a, b) => a - b).map(machineName));
  if (targetMachines.length > 0)
    return targetMachines.length > 3 ? "Replicas are being rebuilt." : `Replicas are being rebuilt on ${targetNames}.`;
  const isBlocked = missing.length > 0 && missing.every(({ obstacle }) => obstacle !== undefined);
  if (!isBlocked) return `An unresponsive replica is replaced after ${formatDuration(repairDelay)}.`;
  return missing.some(({ obstacle }) => obstacle === "room")
    ? "No machine can take a new replica."
    : "No replica can be rebuilt.";
}

/**
 * Describes the risk while `unavailableMachines` are away but all shards accept writes. Undefined if repair is
 * disabled.
 */
export function describeUnderReplication(
  sharded: ShardedClusterFrame,
  config: RunConfig,
  unavailableMachines: readonly MachineId[],
): string | undefined {
  const repairDelay = repairDelayOf({ ...config, shards: sharded.config });
  if (repairDelay === undefined) return undefined;
  const strengths = sharded.shards.map(({ quorumHealth }, shard) => ({ ...quorumHealth, name: shardName(shard) }));
  const underReplicated = strengths.filter(
    ({ connectedVoters, voterCount }) => connectedVoters < Math.max(voterCount, config.cluster.replicaCount),
  );
  if (underReplicated.length === 0) {
    const { length } = sharded.rebuilt.filter(({ from }) => unavailableMachines.includes(from));
    const rebuiltText = capitalize(spellQuantity(length, "replica was", "replicas were"));
    return `Every shard is fully replicated.${length === 0 ? "" : ` ${rebuiltText} rebuilt.`}`;
  }
  const atRiskNames = underReplicated
    .filter(({ connectedVoters, requiredVoters }) => connectedVoters <= requiredVoters)
    .map(({ name }) => name);
  const areAllAtRisk = atRiskNames.length === strengths.length && strengths.length > 2;
  const riskText =
    atRiskNames.length === 0
      ? `${capitalize(spellQuantity(underReplicated.length, "shard is", "shards are"))} missing a replica.`
      : `One more failure can stop ${areAllAtRisk ? "any shard" : formatList(atRiskNames, "or")}.`;
  const hasUnreachableVoter = underReplicated.some(({ connectedVoters, voterCount }) => connectedVoters < voterCount);
  return hasUnreachableVoter || sharded.rebuilds.length > 0
    ? `${riskText} ${describeUpcomingRepairs(sharded, repairDelay)}`
    : riskText;
}

/** The repairs that would follow the failure of some machines. */
export interface RepairForecast {
  readonly repairDelay: Micros;
  readonly replacements: readonly ReplacementReplica[];
  /** For each shard, a label that says how it would be repaired. Undefined for unaffected shards. */
  readonly repairLabels: readonly (string | undefined)[];
  /** True if every replica on the failed machines would be replaced. */
  readonly isComplete: boolean;
}

/** Predicts the repairs if `failingMachines` failed. Undefined if repair is disabled. */
export function predictRepairs(
  sharded: ShardedClusterFrame,
  config: RunConfig,
  failingMachines: readonly MachineId[],
): RepairForecast | undefined {
  const repairDelay = repairDelayOf({ ...config, shards: sharded.config });
  if (repairDelay === undefined) return undefined;
  const placementState = getPlacementState(sharded);
  const { shards } = supposeShardedController(sharded, { stopped: failingMachines });
  const missing = placementState.table.flatMap((placement, shard) => {
    const lostReplicas = placement.flatMap((machine, slot) => {
      const isMissing = sharded.missing.some((replica) => replica.shard === shard && slotOf(replica.replica) === slot);
      return machine && (isMissing || failingMachines.includes(machine))
        ? [{ shard, replica: replicaId(slot + 1), machine }]
        : [];
    });
    const { controller, replicas = [] } = shards[shard] ?? {};
    const running = replicas.flatMap(({ alive, status, machine }, slot) =>
      alive && !status.conditions.paused && !failingMachines.some((id) => id === machine) ? [replicaId(slot + 1)] : [],
    );
    const { voterCount = 0 } = sharded.shards[shard]?.quorumHealth ?? {};
    const isLearning = (rebuild: Rebuild) =>
      rebuild.shard === shard && rebuild.phase === "learns" && !failingMachines.includes(rebuild.to);
    const hasMajority =
      voterCount - lostReplicas.length - sharded.rebuilds.filter(isLearning).length >= countVotesToElect(voterCount);
    const obstacle = controller
      ? findControllerObstacle(controller, running)
      : hasMajority
        ? undefined
        : ("majority" as const);
    return lostReplicas.map((replica) => ({ ...replica, obstacle }));
  });
  const canReach = (from: MachineId, to: MachineId) =>
    !failingMachines.includes(to) && placementState.canReach(from, to);
  const placementConfig = { ...sharded.config, seed: config.seed, replicaCount: config.cluster.replicaCount };
  const replacements = diffPlacements(
    placementState.table,
    placeMissingReplicas(placementConfig, { ...placementState, missing, canReach }),
  );
  const hit = missing.filter(({ machine }) => failingMachines.includes(machine));
  const homeOf = ({ shard, machine }: (typeof hit)[number]) =>
    replacements.find((replica) => replica.shard === shard && replica.from === machine)?.to;
  const repairLabels = sharded.shards.map((_, shard) => {
    const affectedInShard = hit.filter((replica) => replica.shard === shard);
    const homes = affectedInShard.flatMap((replica) => homeOf(replica) ?? []);
    if (affectedInShard.length === 0) return undefined;
    if (homes.length === affectedInShard.length) return `rebuilt on ${formatList(homes.map(machineName))}`;
    return affectedInShard.some(({ obstacle }) => obstacle !== undefined) ? "cannot rebuild" : "no spare machine";
  });
  return {
    repairDelay,
    replacements,
    repairLabels,
    isComplete: hit.every((replica) => homeOf(replica) !== undefined),
  };
}
