/**
 * Describes and predicts automatic repair in a sharded cluster: which shards are under-replicated, and where
 * replacement replicas go.
 */

import { capitalize } from "../../../base/formatText.ts";
import { replicaId, slotOf } from "../../../base/ids.ts";
import { type Micros, toSeconds } from "../../../base/units.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { healingTime } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ShardedClusterFrame, ShardFrame } from "../../../model/protocol/frame.ts";
import { countVotesToElect } from "../../../model/protocol/replication/quorumSizes.ts";
import type { MissingReplica, Rebuild } from "../../../model/protocol/shards/healing.ts";
import { findControllerObstacle } from "../../../model/protocol/shards/healing.ts";
import { placeMissingReplicas } from "../../../model/protocol/shards/placement.ts";
import { type MachineId, machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { formatDuration, formatList } from "../../store/format.ts";
import { supposeShardedController } from "../../store/shards/shardedController.ts";
import { spellQuantity } from "../storyPhrases.ts";
import { diffPlacements, getPlacementState, type ReplacementReplica } from "./rebalancePlan.ts";

/** Whole seconds until the next missing replica is replaced. Undefined if all are already due or blocked. */
export function secondsUntilRepair(missing: readonly MissingReplica[], now: Micros): number | undefined {
  const due = missing.filter(({ givenUpAt, obstacle }) => givenUpAt > now && obstacle === undefined);
  if (due.length === 0) return undefined;
  return Math.ceil(Math.min(...due.map(({ givenUpAt }) => toSeconds(givenUpAt))) - toSeconds(now));
}

/** The fraction of the data that a replacement replica has received, according to the leader. */
export function getRebuildProgress({ copies, leader }: ShardFrame, { copy }: Rebuild): number {
  if ((copies[slotOf(copy)]?.status.lastApplied ?? 0) > 0) return 1;
  const progress = leader && copies[slotOf(leader)]?.status.progress.find(({ replicaId: id }) => id === copy);
  return progress === undefined || progress.snapshotTotal === 0 ? 0 : progress.snapshotSent / progress.snapshotTotal;
}

/** A short label that says when a shard's missing replica will be replaced. */
export function describeRepairStatus({ missing, rebuilds }: ShardedClusterFrame, shard: number, now: Micros): string {
  if (rebuilds.some((one) => one.shard === shard && one.phase !== "calledOff")) return "rebuilding";
  const own = missing.filter((one) => one.shard === shard);
  const left = secondsUntilRepair(own, now);
  if (left !== undefined) return `new in ${left} s`;
  const [first] = own;
  if (first === undefined) return "";
  return first.obstacle === undefined ? "queued" : first.obstacle === "room" ? "no machine" : "blocked";
}

function describeUpcomingRepairs({ missing, rebuilds }: ShardedClusterFrame, healAfter: Micros): string {
  const growing = [...new Set(rebuilds.filter(({ phase }) => phase !== "calledOff").map(({ to }) => to))];
  const where = formatList(growing.sort((a, b) => a - b).map(machineName));
  if (growing.length > 0)
    return growing.length > 3 ? "Replicas are being rebuilt." : `Replicas are being rebuilt on ${where}.`;
  const isBlocked = missing.length > 0 && missing.every(({ obstacle }) => obstacle !== undefined);
  if (!isBlocked) return `An unresponsive replica is replaced after ${formatDuration(healAfter)}.`;
  return missing.some(({ obstacle }) => obstacle === "room")
    ? "No machine can take a new replica."
    : "No replica can be rebuilt.";
}

/**
 * Describes the risk while the machines `away` are unavailable but all shards accept writes. Undefined if repair is
 * disabled.
 */
export function describeUnderReplication(
  sharded: ShardedClusterFrame,
  config: RunConfig,
  away: readonly MachineId[],
): string | undefined {
  const healAfter = healingTime({ ...config, shards: sharded.config });
  if (healAfter === undefined) return undefined;
  const all = sharded.shards.map(({ strength }, shard) => ({ ...strength, name: shardName(shard) }));
  const short = all.filter(({ together, voters }) => together < Math.max(voters, config.cluster.replicaCount));
  if (short.length === 0) {
    const { length } = sharded.rebuilt.filter(({ from }) => away.includes(from));
    const made = capitalize(spellQuantity(length, "replica was", "replicas were"));
    return `Every shard is fully replicated.${length === 0 ? "" : ` ${made} rebuilt.`}`;
  }
  const brink = short.filter(({ together, needed }) => together <= needed).map(({ name }) => name);
  const isAny = brink.length === all.length && all.length > 2;
  const danger =
    brink.length === 0
      ? `${capitalize(spellQuantity(short.length, "shard is", "shards are"))} missing a replica.`
      : `One more failure can stop ${isAny ? "any shard" : formatList(brink, "or")}.`;
  const hasSilent = short.some(({ together, voters }) => together < voters);
  return hasSilent || sharded.rebuilds.length > 0 ? `${danger} ${describeUpcomingRepairs(sharded, healAfter)}` : danger;
}

/** The repairs that would follow the failure of some machines. */
export interface RepairForecast {
  readonly healAfter: Micros;
  readonly newCopies: readonly ReplacementReplica[];
  /** For each shard, a label that says how it would be repaired. Undefined for unaffected shards. */
  readonly outlooks: readonly (string | undefined)[];
  /** True if every replica on the failed machines would be replaced. */
  readonly isComplete: boolean;
}

/** Predicts the repairs if the machines `dying` failed. Undefined if repair is disabled. */
export function predictRepairs(
  sharded: ShardedClusterFrame,
  config: RunConfig,
  dying: readonly MachineId[],
): RepairForecast | undefined {
  const healAfter = healingTime({ ...config, shards: sharded.config });
  if (healAfter === undefined) return undefined;
  const now = getPlacementState(sharded);
  const { shards } = supposeShardedController(sharded, { stopped: dying });
  const missing = now.table.flatMap((places, shard) => {
    const lost = places.flatMap((machine, slot) => {
      const isMissing = sharded.missing.some((one) => one.shard === shard && slotOf(one.copy) === slot);
      return machine && (isMissing || dying.includes(machine)) ? [{ shard, copy: replicaId(slot + 1), machine }] : [];
    });
    const { controller, copies = [] } = shards[shard] ?? {};
    const running = copies.flatMap(({ alive, status, machine }, slot) =>
      alive && !status.conditions.paused && !dying.some((id) => id === machine) ? [replicaId(slot + 1)] : [],
    );
    const { voters = 0 } = sharded.shards[shard]?.strength ?? {};
    const isLearning = (one: Rebuild) => one.shard === shard && one.phase === "learns" && !dying.includes(one.to);
    const hasMajority = voters - lost.length - sharded.rebuilds.filter(isLearning).length >= countVotesToElect(voters);
    const obstacle = controller
      ? findControllerObstacle(controller, running)
      : hasMajority
        ? undefined
        : ("majority" as const);
    return lost.map((one) => ({ ...one, obstacle }));
  });
  const reaches = (from: MachineId, to: MachineId) => !dying.includes(to) && now.reaches(from, to);
  const placing = { ...sharded.config, seed: config.seed, copies: config.cluster.replicaCount };
  const newCopies = diffPlacements(now.table, placeMissingReplicas(placing, { ...now, missing, reaches }));
  const hit = missing.filter(({ machine }) => dying.includes(machine));
  const homeOf = ({ shard, machine }: (typeof hit)[number]) =>
    newCopies.find((one) => one.shard === shard && one.from === machine)?.to;
  const outlooks = sharded.shards.map((_, shard) => {
    const own = hit.filter((one) => one.shard === shard);
    const homes = own.flatMap((one) => homeOf(one) ?? []);
    if (own.length === 0) return undefined;
    if (homes.length === own.length) return `rebuilt on ${formatList(homes.map(machineName))}`;
    return own.some(({ obstacle }) => obstacle !== undefined) ? "cannot rebuild" : "no spare machine";
  });
  return { healAfter, newCopies, outlooks, isComplete: hit.every((one) => homeOf(one) !== undefined) };
}
