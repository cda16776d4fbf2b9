/** A rolling restart of a sharded cluster, machine by machine or zone by zone. */

import { formatList } from "../../base/formatText.ts";
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import { addTime, type Micros, timeBetween } from "../../base/units.ts";
import { replacePlannedStop } from "../cluster/activeFaults.ts";
import { executeCommand } from "../cluster/applyCommand.ts";
import { committedMembers } from "../cluster/membership.ts";
import { DELAY_AFTER_HANDOVER, hasCaughtUp, TRANSFER_RETRY_DELAY } from "../cluster/operator.ts";
import { reportWorldEvent } from "../cluster/reportEvents.ts";
import {
  cannotBeAppointed,
  describeAbandonedRestart,
  describeCrashDuringRestart,
  isDraining,
  mustTransferFirst,
  wouldLoseQuorum,
} from "../cluster/rollingRestart.ts";
import type { ClusterState } from "../cluster/state.ts";
import { problem } from "../cluster/valueChecks.ts";
import { type Command, type CommandProblem, createKillCommand } from "../protocol/commands.ts";
import { hasController } from "../protocol/config/clusterTraits.ts";
import { wouldLoseMajority } from "../protocol/controller/controllerMembers.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import { type MachineId, machineName, ROLLING_RESTART_TIMEOUT, zoneOf } from "../protocol/shards/shards.ts";
import { canReach, machineOf } from "./machines.ts";
import { leaderMachinesOf } from "./machineTargets.ts";
import { countWriteLosses } from "./restartOutcome.ts";
import type { RollingRestartState, ShardedState, ShardedWorld } from "./state.ts";

export function validateRollingRestart({ restarts }: ShardedState, { kind }: Command): CommandProblem | undefined {
  if (kind === "restartAll") return restarts && problem("lasts", "A rolling restart is already in progress.");
  return kind === "cancelOrder" && restarts === undefined
    ? problem("order", "There is no rolling restart to cancel.")
    : undefined;
}

/** Starts or cancels a rolling restart. After a cancellation, machines that are already down still come back. */
export function applyRestartCommand({ state, clusters }: ShardedWorld, command: Command): void {
  if (command.kind === "cancelOrder" && state.restarts !== undefined) {
    state.restarts.pendingMachines = [];
    state.restarts.isCancelled = true;
  }
  if (command.kind !== "restartAll") return;
  const { kind: _, ...plan } = command;
  const pendingMachines = state.machines.map(({ id }) => id);
  const { now } = state;
  state.restarts = {
    plan,
    startedAt: now,
    initialLosses: countWriteLosses(clusters),
    pendingMachines,
    batch: [],
    stopped: [],
    phase: "catchesUp",
    waitsFrom: now,
    pendingCommands: [],
    targets: [],
    nextAt: now,
  };
}

/**
 * Keeps a rolling restart from starting a machine that `command` crashes. Returns a warning if the machine is down
 * for its restart, in which case the crash has nothing left to stop.
 */
export function recordCrashDuringRestart(
  state: ShardedState,
  command: Command,
  faultNumber: number | undefined,
): CommandProblem | undefined {
  const { restarts } = state;
  if (command.kind !== "crash") return undefined;
  const machine = command.replicaId;
  if (restarts?.stopped.includes(machine) !== true) return undefined;
  restarts.stopped = restarts.stopped.filter((id) => id !== machine);
  if (machineOf(state, machine)?.isUp !== false) return undefined;
  replacePlannedStop(state, command, faultNumber);
  return describeCrashDuringRestart(machineName(machine));
}

/** The remaining batches of running machines. With `leaderLast`, the batch that leads the fewest shards comes first. */
function remainingBatches(
  sharded: ShardedWorld,
  { plan, pendingMachines }: RollingRestartState,
): readonly (readonly MachineId[])[] {
  const { state } = sharded;
  const running = pendingMachines.filter((id) => machineOf(state, id)?.isUp === true);
  const zoneAt = (id: MachineId) => (plan.byZone ? zoneOf(state.config.shards, id) : undefined);
  const batches = running.map((id) =>
    running.filter((leaderMachine) => leaderMachine === id || zoneAt(id)?.machines.includes(leaderMachine)),
  );
  const leaderMachines = leaderMachinesOf(sharded);
  const countLeaders = (batch: readonly MachineId[]) =>
    leaderMachines.filter((leaderMachine) => leaderMachine !== undefined && batch.includes(leaderMachine)).length;
  return plan.leaderLast ? batches.toSorted((a, b) => countLeaders(a) - countLeaders(b)) : batches;
}

function votersOn(state: ShardedState, cluster: ClusterState, shard: number, batch: readonly MachineId[]): ReplicaId[] {
  return committedMembers(cluster).voters.filter((id) =>
    batch.some((leaderMachine) => leaderMachine === machinesOfShard(state.table, shard)[slotOf(id)]),
  );
}

/** True if every shard can spare these machines, now or, with `mayTransfer`, after a leadership transfer. */
function canSpare({ state, clusters }: ShardedWorld, batch: readonly MachineId[], mayTransfer: boolean): boolean {
  if (wouldLoseMajority(state.controllerView, batch)) return false;
  return clusters.every((cluster, shard) => {
    const stoppedVoters = votersOn(state, cluster, shard, batch);
    return !wouldLoseQuorum(cluster, stoppedVoters) || (mayTransfer && mustTransferFirst(cluster, stoppedVoters));
  });
}

/**
 * Transfers leadership away from the machines that restart next, preferably to machines that have already restarted.
 * Returns true if any transfer began.
 */
function handOver(sharded: ShardedWorld, { plan, batch, pendingMachines }: RollingRestartState): boolean {
  const { state, clusters } = sharded;
  const leaderMachines = leaderMachinesOf(sharded);
  const handoverShards = clusters.filter((cluster, shard) => {
    const leaderMachine = leaderMachines[shard];
    if (leaderMachine === undefined || !batch.includes(leaderMachine)) return false;
    const isRequired = plan.caughtUp && mustTransferFirst(cluster, votersOn(state, cluster, shard, batch));
    if (!plan.handOver && !isRequired) return false;
    const successors = committedMembers(cluster).voters.flatMap((replicaId) => {
      const machine = machinesOfShard(state.table, shard)[slotOf(replicaId)];
      if (machine === undefined || batch.includes(machine) || !canReach(state, leaderMachine, machine)) return [];
      if (cannotBeAppointed(cluster, replicaId)) return [];
      return [{ replicaId, isRestarted: !pendingMachines.includes(machine) }];
    });
    const next = successors.find(({ isRestarted }) => isRestarted) ?? successors[0];
    if (next !== undefined) executeCommand(cluster, { kind: "transfer", replicaId: next.replicaId }, { by: "order" });
    return next !== undefined;
  });
  return handoverShards.length > 0;
}

/** True once every voter on the machines that just restarted has caught up. */
function haveCaughtUp({ state, clusters }: ShardedWorld, { batch, targets }: RollingRestartState): boolean {
  const laggingShards = clusters.filter((cluster, shard) => {
    const stoppedVoters = votersOn(state, cluster, shard, batch);
    const work = targets[shard] ?? { target: undefined };
    targets[shard] = work;
    return !stoppedVoters.every((id) => hasCaughtUp(cluster, work, id));
  });
  return laggingShards.length === 0;
}

function endRestart(
  state: ShardedState,
  { startedAt, initialLosses, pendingMachines, isCancelled }: RollingRestartState,
): void {
  state.restarts = undefined;
  state.lastRestart = {
    from: startedAt,
    to: state.now,
    isComplete: pendingMachines.length === 0 && !isCancelled,
    initialLosses,
  };
}

/** Ends a restart that has waited too long, and reports the machines that it omits. */
function abandon({ state, clusters, onIgnored }: ShardedWorld, restarts: RollingRestartState): void {
  const { plan, pendingMachines, batch, phase } = restarts;
  endRestart(state, restarts);
  const reason =
    phase === "spares"
      ? `stopping another machine would ${hasController(state.config.cluster) ? "stop writes to a shard" : "leave a shard without a quorum"}`
      : `${formatList(batch.map(machineName))} did not catch up`;
  const abandonment = describeAbandonedRestart(reason, pendingMachines.map(machineName));
  const rejection = { command: { kind: "restartAll", ...plan }, problem: abandonment } as const;
  onIgnored?.(rejection.command, rejection.problem);
  for (const cluster of clusters) reportWorldEvent(cluster, state.now, { kind: "commandIgnored", ...rejection });
}

/** Starts the next batch unless the restart has to wait, and returns the time of the next step. */
function beginBatch(sharded: ShardedWorld, restarts: RollingRestartState): Micros {
  const { state } = sharded;
  const { plan, pendingMachines } = restarts;
  const { now } = state;
  const batches = remainingBatches(sharded, restarts);
  if (batches.length === 0) {
    endRestart(state, restarts);
    return now;
  }
  const awaitsHints =
    restarts.batch.length > 0 && isDraining(state.config.cluster, timeBetween(restarts.waitsFrom, now));
  const isBehind = awaitsHints || (plan.caughtUp && !haveCaughtUp(sharded, restarts));
  const hasTimedOut = timeBetween(restarts.waitsFrom, now) >= ROLLING_RESTART_TIMEOUT;
  const batch = isBehind
    ? undefined
    : batches.find((candidate) => !plan.caughtUp || canSpare(sharded, candidate, !hasTimedOut));
  if (batch === undefined) {
    if (!isBehind) Object.assign(restarts, { phase: "spares", batch: [] });
    if (hasTimedOut) abandon(sharded, restarts);
    return addTime(now, state.config.cluster.heartbeatInterval);
  }
  Object.assign(restarts, {
    phase: "handsOver",
    batch,
    pendingMachines: pendingMachines.filter((id) => !batch.includes(id)),
    targets: [],
  });
  return handOver(sharded, restarts) ? addTime(now, DELAY_AFTER_HANDOVER) : now;
}

/** Goes to the next phase if this one is over, and returns the time of the next step. */
function advance(sharded: ShardedWorld, restarts: RollingRestartState): Micros {
  const { plan, phase, batch } = restarts;
  const { now } = sharded.state;
  if (phase === "catchesUp" || phase === "spares") return beginBatch(sharded, restarts);
  const { cluster } = sharded.state.config;
  if (phase === "handsOver" && plan.caughtUp && !canSpare(sharded, batch, false)) {
    // Another machine failed during the handover, or a required transfer failed.
    const pendingMachines = restarts.isCancelled ? [] : [...batch, ...restarts.pendingMachines];
    Object.assign(restarts, { phase: "spares", batch: [], pendingMachines });
    // Repeated transfers count as waiting, so that the restart can time out.
    if (hasController(cluster)) return addTime(now, TRANSFER_RETRY_DELAY);
    restarts.waitsFrom = now;
    return now;
  }
  restarts.waitsFrom = now;
  restarts.phase = phase === "handsOver" ? "stops" : phase === "stops" ? "down" : "catchesUp";
  if (phase === "stops") return addTime(now, plan.lasts);
  restarts.pendingCommands = batch.map((replicaId) =>
    phase === "down" ? { kind: "restart", replicaId } : createKillCommand(replicaId),
  );
  return now;
}

/** Takes the step that is due, and returns the command for a machine that the sharded cluster gives now, if any. */
export function advanceRollingRestart(sharded: ShardedWorld, restarts: RollingRestartState): Command | undefined {
  const [command, ...laterCommands] = restarts.pendingCommands;
  if (command === undefined) restarts.nextAt = advance(sharded, restarts);
  else restarts.pendingCommands = laterCommands;
  if (command?.kind === "crash" && machineOf(sharded.state, command.replicaId)?.isUp === true) {
    restarts.stopped = [...restarts.stopped, command.replicaId];
  }
  if (command?.kind !== "restart") return command;
  const hasCrashed = !restarts.stopped.includes(command.replicaId);
  restarts.stopped = restarts.stopped.filter((id) => id !== command.replicaId);
  return hasCrashed ? undefined : command;
}
