/** Rebalances replicas when machines join, leave or fail. Each shard moves one replica at a time. */

import { assertDefined } from "../../base/assert.ts";
import { deepEqual } from "../../base/equality.ts";
import { replicaId, slotOf } from "../../base/ids.ts";
import { type Micros, maxTime, minTime, NEVER } from "../../base/units.ts";
import { nextOperationAt } from "../client/workload.ts";
import { recordMemberFault } from "../cluster/controllerGroup.ts";
import { recordEmptiedServers, type Server } from "../cluster/emptiedServers.ts";
import { nextEventAt } from "../cluster/lookaheadWindow.ts";
import { nextScheduledFaultAt } from "../cluster/randomFaults.ts";
import type { Command, FaultIds } from "../protocol/commands.ts";
import type { CommandSource } from "../protocol/events/events.ts";
import { hasEffect } from "../protocol/faults/faultTable.ts";
import { computeTargetPlacement } from "../protocol/shards/placement.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import type { MachineId, ReplicaMove } from "../protocol/shards/shards.ts";
import { reviewSharedGroup } from "./controllerMachines.ts";
import { placementRulesOf, placementStateOf } from "./failureDetection.ts";
import {
  admitMachine,
  canReach,
  hasCapacity,
  hostsReplicas,
  isPaused,
  machineOf,
  recordOnMachines,
} from "./machines.ts";
import { reviewAbsences } from "./omittedShards.ts";
import { beginMove, continueMove, reportMove, startMovedReplica } from "./replicaMove.ts";
import type { Move, ShardedState, ShardedWorld, ShardLifecycle } from "./state.ts";

export function listServers({ state, clusters }: ShardedWorld): readonly Server[] {
  return state.machines.map((machine) => ({
    id: machine.id,
    isUp: machine.isUp,
    isPaused: isPaused(machine, state.now),
    pausedUntil: machine.pausedUntil,
    disks: clusters.flatMap(
      ({ replicas }, shard) => replicas[machinesOfShard(state.table, shard).indexOf(machine.id)]?.disk ?? [],
    ),
  }));
}

/** Applies a command to the machines. Returns instructions to restart replicas whose move was cancelled. */
export function applyToMachines(
  sharded: ShardedWorld,
  command: Command,
  numbers: FaultIds,
  source?: CommandSource,
): readonly ShardLifecycle[] {
  const { state } = sharded;
  recordEmptiedServers(state, () => listServers(sharded), command, source);
  if (command.kind === "addMachine") {
    admitMachine(state);
    state.repair.joinedAt.set(replicaId(state.lastMachine), state.now);
    return planRebalancing(sharded);
  }
  if (command.kind === "removeMachine") {
    assertDefined(machineOf(state, command.machine), "the machine that leaves").isLeaving = true;
    return planRebalancing(sharded);
  }
  recordOnMachines(state, command, numbers);
  if (state.controllerGroup) recordMemberFault(state.controllerGroup, command, state.now, source);
  // Only a change in which machines can reach each other changes which moves are possible.
  if (!hasEffect(command, "stop", "start", "disconnect", "reconnect")) return [];
  // Poll now, so that a removed replica shuts down before it can send anything over a healed link.
  if (state.repair.nextAt < NEVER) state.repair.nextAt = state.now;
  const failedMachine = command.kind === "crash" || command.kind === "wipe" ? command.replicaId : undefined;
  const interruptedMoves = state.moves.filter(({ from, to }) => from === failedMachine || to === failedMachine);
  const lifecycleRequests = interruptedMoves.flatMap((move) => cancelMove(sharded, move, move.to === failedMachine));
  return [...lifecycleRequests, ...planRebalancing(sharded)];
}

/** Recomputes the target placement, and cancels the moves that it makes pointless. */
export function planRebalancing(sharded: ShardedWorld): readonly ShardLifecycle[] {
  const { state } = sharded;
  const { moves, table } = state;
  const targetTable = computeTargetPlacement(placementRulesOf(state), placementStateOf(sharded));
  const plannedTable = table.map((hosts, shard) =>
    hosts.map((machine, slot) => machinesOfShard(targetTable, shard)[slot] ?? machine),
  );
  state.targetTable = deepEqual(plannedTable, table) ? table : plannedTable;
  const isObsolete = ({ shard, replica, to, phase }: Move) =>
    phase !== "stopped" && machinesOfShard(state.targetTable, shard)[slotOf(replica)] !== to;
  return moves.filter(isObsolete).flatMap((move) => cancelMove(sharded, move, false));
}

/** Cancels a move. With `startsAgain`, a replica that had stopped for the move is restarted. */
export function cancelMove(sharded: ShardedWorld, move: Move, startsAgain: boolean): readonly ShardLifecycle[] {
  const { state, clusters } = sharded;
  const { shard, replica, from, phase } = move;
  state.moves = state.moves.filter((candidate) => candidate !== move);
  reportMove(sharded, move, "calledOff");
  if (!startsAgain || phase !== "stopped" || machineOf(state, from)?.isUp !== true) return [];
  return [{ shard, requests: startMovedReplica(state, assertDefined(clusters[shard], "a shard"), shard, replica) }];
}

/** The required moves that have not started, sorted by shard. */
function listUnstartedMoves({
  table,
  targetTable,
  moves,
}: ShardedState): readonly Pick<ReplicaMove, "shard" | "replica" | "from" | "to">[] {
  return table.flatMap((hosts, shard) =>
    hosts.flatMap((from, slot) => {
      const [replica, to] = [replicaId(slot + 1), machinesOfShard(targetTable, shard)[slot] ?? from];
      if (from === undefined || to === undefined) return [];
      const isUnderWay = moves.some((move) => move.shard === shard && move.replica === replica);
      return to === from || isUnderWay ? [] : [{ shard, replica, from, to }];
    }),
  );
}

/** Removes machines that are no longer needed, and begins every move that can begin. Called after every change. */
export function settleMachines(sharded: ShardedWorld): void {
  const { state } = sharded;
  if (state.machines.some(({ isLeaving }) => isLeaving)) {
    const isUsed = (id: MachineId) => hostsReplicas(state.table, id) || state.moves.some(({ to }) => to === id);
    state.machines = state.machines.filter(({ id, isLeaving }) => !isLeaving || isUsed(id));
  }
  reviewSharedGroup(sharded);
  reviewAbsences(state);
  if (state.targetTable === state.table) return;
  for (const route of listUnstartedMoves(state)) {
    const { shard, from, to } = route;
    const isFree =
      !state.moves.some((move) => move.shard === shard) && !machinesOfShard(state.table, shard).includes(to);
    if (isFree && hasCapacity(state, to) && canReach(state, from, to)) beginMove(sharded, route);
  }
}

/** When the next move is due; {@link NEVER} if there is no move, or if all moves are waiting in an idle cluster. */
export function nextMoveAt({ state, clusters }: ShardedWorld): Micros {
  const { moves, workload, now } = state;
  // If nothing happened for a while, the time may have passed.
  const next = moves.reduce((first, { nextAt }) => minTime(first, maxTime(nextAt, now)), NEVER);
  if (next === NEVER || !moves.every(({ isWaiting }) => isWaiting)) return next;
  const isIdle = clusters.every((cluster) => minTime(nextEventAt(cluster), nextScheduledFaultAt(cluster)) === NEVER);
  return isIdle && nextOperationAt(workload) === NEVER ? NEVER : next;
}

/** Continues the moves that are due. Everything before this instant must have happened in every shard. */
export function continueMoves(sharded: ShardedWorld): readonly ShardLifecycle[] {
  const { moves, now } = sharded.state;
  const dueMoves = moves.filter(({ nextAt }) => nextAt <= now);
  const lifecycleRequests = dueMoves.map((move) => ({ shard: move.shard, requests: continueMove(sharded, move) }));
  settleMachines(sharded);
  return lifecycleRequests;
}

/** All required moves, started or not, sorted by shard. */
export function listPendingMoves(state: ShardedState): readonly ReplicaMove[] {
  const startedMoves = state.moves.map(({ shard, replica, from, to, phase, bytesLeft, total }): ReplicaMove => {
    return { shard, replica, from, to, phase, fractionDone: total === 0 ? 1 : 1 - bytesLeft / total };
  });
  const waitingMoves = listUnstartedMoves(state).map(
    (route): ReplicaMove => ({ ...route, phase: "waits", fractionDone: 0 }),
  );
  return [...startedMoves, ...waitingMoves].sort((a, b) => a.shard - b.shard || a.replica - b.replica);
}
