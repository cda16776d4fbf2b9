/** Predicts which replicas would move if a machine joined or left a sharded cluster. It does not change the run. */

import { MAX_REPLICAS, replicaId, slotOf } from "../../../base/ids.ts";
import { type ClusterConfig, MAX_UI_REPLICAS, type RunConfig } from "../../../model/protocol/config/config.ts";
import type { ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import { remainsInShard } from "../../../model/protocol/shards/healing.ts";
import {
  computeTargetPlacement,
  estimateMovesByStrategy,
  type PlacementState,
  placeMissingReplicas,
  type Reachability,
} from "../../../model/protocol/shards/placement.ts";
import type { PlacementTable } from "../../../model/protocol/shards/placementTable.ts";
import {
  type MachineId,
  type Placement,
  type ReplicaMove,
  type ShardsConfig,
  sideToJoin,
  withMachine,
} from "../../../model/protocol/shards/shards.ts";
import type { HypotheticalChange } from "../../store/selection/selectionState.ts";

/** A new replica on machine `to` that would replace a missing replica on machine `from`. */
export type ReplacementReplica = Pick<ReplicaMove, "shard" | "from" | "to">;

/** The effects of adding or removing one machine. */
export interface RebalancePlan {
  readonly machine: MachineId;
  readonly isJoining: boolean;
  /** The replicas that would move because of the change. */
  readonly moves: readonly ReplicaMove[];
  /** The missing replicas that would be rebuilt on the new machine. */
  readonly replacements: readonly ReplacementReplica[];
  /** The shard settings afterwards, including the new machine's zone. */
  readonly config: ShardsConfig;
  readonly totalReplicas: number;
  /** How many replicas would move under each placement strategy. The value is an average for strategies not in use. */
  readonly movesByStrategy: Readonly<Record<Placement, number>>;
}

/** True if the machine is not already leaving and the others have capacity for all replicas. */
export function canRemoveMachine(
  sharded: Pick<ShardedClusterFrame, "machines" | "config"> | undefined,
  cluster: Pick<ClusterConfig, "replicaCount"> | undefined,
  machine: MachineId,
): boolean {
  const stayingMachines = sharded?.machines.filter(({ isLeaving }) => !isLeaving) ?? [];
  if (sharded === undefined || cluster === undefined || !stayingMachines.some(({ id }) => id === machine)) return false;
  const { count, room = count } = sharded.config;
  return (stayingMachines.length - 1) * Math.min(room, count) >= count * cluster.replicaCount;
}

/** True if the UI can show another machine and an unused machine id remains. */
export function canAddMachine({
  machines,
  lastMachine,
}: Pick<ShardedClusterFrame, "machines" | "lastMachine">): boolean {
  return machines.length < MAX_UI_REPLICAS && lastMachine < MAX_REPLICAS;
}

/** Returns a test for whether a replica can move between two machines. `joiningId` is a machine about to be added. */
function createReachabilityCheck(
  { machines, disconnectedLinks, groups }: ShardedClusterFrame,
  joiningId: MachineId | undefined,
): Reachability {
  const runningIds = new Set(machines.filter(({ isUp }) => isUp).map(({ id }) => id));
  const blockedLinkKeys = new Set(disconnectedLinks.map(({ from, to }) => `${from} ${to}`));
  const sideToJoinIds = sideToJoin(
    groups,
    machines.map(({ id }) => id),
  );
  return (from, to) => {
    if (from === joiningId || to === joiningId)
      return [from, to].every((id) => id === joiningId || (runningIds.has(id) && sideToJoinIds.includes(id)));
    return (
      runningIds.has(from) &&
      runningIds.has(to) &&
      !blockedLinkKeys.has(`${from} ${to}`) &&
      !blockedLinkKeys.has(`${to} ${from}`)
    );
  };
}

/** Maps each replica that is staying in its shard to its machine. */
function buildPlacementTable({ shards, rebuilds }: ShardedClusterFrame): PlacementTable {
  return shards.map(({ replicas }, shard) => {
    const rebuild = rebuilds.find((candidate) => candidate.shard === shard);
    return replicas.map(({ machine, membership }, slot) =>
      remainsInShard(replicaId(slot + 1), membership, rebuild) ? machine : undefined,
    );
  });
}

/** Builds the input of the placement algorithm. `joiningId` is a machine about to be added. */
export function getPlacementState(sharded: ShardedClusterFrame, joiningId?: MachineId): PlacementState {
  const { machines, moves, missing, rebuilds, shards } = sharded;
  const added = joiningId === undefined ? [] : [{ id: joiningId, isLeaving: false, isPaused: false }];
  return {
    machines: [...machines, ...added],
    table: buildPlacementTable(sharded),
    moves,
    missing,
    rebuilds,
    leaderMachines: shards.map(({ replicas, leader }) => leader && replicas[slotOf(leader)]?.machine),
    canReach: createReachabilityCheck(sharded, joiningId),
  };
}

/** Lists the replacements that turn `table` into `repairedTable`. */
export function diffPlacements(table: PlacementTable, repairedTable: PlacementTable): readonly ReplacementReplica[] {
  return table.flatMap((placement, shard) =>
    placement.flatMap((from, slot) => {
      const to = repairedTable[shard]?.[slot];
      return from === undefined || to === undefined || to === from ? [] : [{ shard, from, to }];
    }),
  );
}

/** Planning is expensive, so the last plan is cached. `key` covers all of its inputs. */
let cachedPlan: { readonly key: string; readonly plan: RebalancePlan } | undefined;

/** Plans the machine addition or removal that the user is previewing. Undefined if it is not possible. */
export function planRebalance(
  sharded: ShardedClusterFrame,
  config: RunConfig,
  previewedChange: HypotheticalChange | undefined,
): RebalancePlan | undefined {
  if (previewedChange === undefined || previewedChange.kind === "dies" || previewedChange.kind === "dark")
    return undefined;
  const idsBefore = sharded.machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
  const isJoining = previewedChange.kind === "joins";
  if (isJoining && !canAddMachine(sharded)) return undefined;
  const machine = isJoining ? replicaId(sharded.lastMachine + 1) : previewedChange.machine;
  const idsAfter = isJoining ? [...idsBefore, machine] : idsBefore.filter((id) => id !== machine);
  const { replicaCount } = config.cluster;
  if (isJoining ? idsAfter.length < replicaCount : !canRemoveMachine(sharded, config.cluster, machine))
    return undefined;
  const state = getPlacementState(sharded, isJoining ? machine : undefined);
  const { table, leaderMachines } = state;
  const { moves: currentMoves, disconnectedLinks, groups, rebuilds } = sharded;
  const missing = sharded.missing.map(({ givenUpAt: _, ...replica }) => replica);
  const machineKeys = sharded.machines.map(({ id, isUp, isLeaving, isPaused }) => [id, isUp, isLeaving, isPaused]);
  const moveKeys = currentMoves.map(({ shard, replica, to, phase }) => [shard, replica, to, phase]);
  const key = JSON.stringify([
    config.seed,
    isJoining,
    machine,
    table,
    leaderMachines,
    sharded.config,
    machineKeys,
    moveKeys,
    disconnectedLinks,
    groups,
    missing,
    rebuilds,
  ]);
  if (cachedPlan?.key === key) return cachedPlan.plan;
  const running = sharded.machines.filter(({ isUp, isLeaving }) => isUp && !isLeaving).map(({ id }) => id);
  const settings = isJoining ? withMachine(sharded.config, machine, running) : sharded.config;
  const options = { ...settings, seed: config.seed, replicaCount };
  const machines = state.machines.map((candidate) => ({
    ...candidate,
    isLeaving: candidate.isLeaving || (!isJoining && candidate.id === machine),
  }));
  const targetTable = computeTargetPlacement(options, { ...state, machines });
  const replacements = diffPlacements(table, placeMissingReplicas(options, { ...state, machines })).filter(
    ({ to }) => to === machine,
  );
  const moves = table.flatMap((placement, shard) =>
    placement.flatMap((from, slot): readonly ReplicaMove[] => {
      if (from === undefined) return [];
      const to = targetTable[shard]?.[slot] ?? from;
      // A replica that has already stopped for a move always completes that move.
      const isKnown = currentMoves.some(
        (move) => move.shard === shard && slotOf(move.replica) === slot && (move.to === to || move.phase === "stopped"),
      );
      return to === from || isKnown
        ? []
        : [{ shard, replica: replicaId(slot + 1), from, to, phase: "waits", fractionDone: 0 }];
    }),
  );
  const movesByStrategy = {
    ...estimateMovesByStrategy(options, table, idsBefore, idsAfter),
    [options.placement]: moves.length,
  };
  const plan = {
    machine,
    isJoining,
    moves,
    replacements,
    config: settings,
    totalReplicas: table.length * replicaCount,
    movesByStrategy,
  };
  cachedPlan = { key, plan };
  return plan;
}
