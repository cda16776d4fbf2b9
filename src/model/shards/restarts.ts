/** Restarts all machines of a store, one after another or zone by zone, as for a new version. */
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import { after, between, type Micros, toSeconds } from "../../base/units.ts";
import { carryOut } from "../cluster/command.ts";
import { reportWorld } from "../cluster/facts.ts";
import { membersNow } from "../cluster/group.ts";
import { AFTER_HANDOVER, hasCaughtUp } from "../cluster/operator.ts";
import { problem } from "../cluster/problems.ts";
import type { ClusterState } from "../cluster/state.ts";
import { type Command, type CommandProblem, killOf } from "../protocol/commands.ts";
import { type MachineId, machineName, RESTART_PATIENCE, zoneOf } from "../protocol/shards.ts";
import { leadsOf } from "./aims.ts";
import { machineOf, reaches } from "./machines.ts";
import type { Restarts, StoreState, WholeStore } from "./state.ts";
import { strengthOf } from "./strength.ts";

/** The reason why a store cannot begin or end a restart of all machines now; undefined for other commands. */
export function restartsProblem({ restarts }: StoreState, { kind }: Command): CommandProblem | undefined {
  if (kind === "restartAll") return restarts && problem("lasts", "The machines are being restarted already.");
  return kind === "cancelOrder" && restarts === undefined ? problem("order", "No such order waits.") : undefined;
}

/** Begins a restart of all machines, or takes it back. Machines that are down for it still start again. */
export function orderRestarts(state: StoreState, command: Command): void {
  if (command.kind === "cancelOrder" && state.restarts !== undefined) state.restarts.open = [];
  if (command.kind !== "restartAll") return;
  const { kind: _, ...plan } = command;
  const open = state.machines.map(({ id }) => id);
  const { now } = state;
  state.restarts = { plan, open, turn: [], phase: "catchesUp", waitsFrom: now, waiting: [], targets: [], nextAt: now };
}

/** The turns that are left for running machines, the next first. With `leaderLast`, that which leads the fewest shards. */
function turnsLeft(store: WholeStore, { plan, open }: Restarts): readonly (readonly MachineId[])[] {
  const { state } = store;
  const running = open.filter((id) => machineOf(state, id)?.isUp === true);
  const zoneAt = (id: MachineId) => (plan.byZone ? zoneOf(state.config.shards, id) : undefined);
  const turns = running.map((id) => running.filter((one) => one === id || zoneAt(id)?.machines.includes(one)));
  const leads = leadsOf(store);
  const led = (turn: readonly MachineId[]) => leads.filter((lead) => lead !== undefined && turn.includes(lead)).length;
  return plan.leaderLast ? turns.toSorted((a, b) => led(a) - led(b)) : turns;
}

function votersOn(state: StoreState, cluster: ClusterState, shard: number, turn: readonly MachineId[]): ReplicaId[] {
  return membersNow(cluster).voters.filter((id) => turn.some((one) => one === state.table[shard]?.[slotOf(id)]));
}

/**
 * True if a shard would have too few copies during this turn while others of them are away. A shard that stops with all
 * its other copies there, such as one with a single copy, gains nothing by waiting.
 */
function wouldStopShard({ state, clusters }: WholeStore, turn: readonly MachineId[]): boolean {
  return clusters.some((cluster, shard) => {
    const stopped = votersOn(state, cluster, shard, turn);
    const { together, needed, voters } = strengthOf(cluster, stopped);
    return stopped.length > 0 && together < needed && together < voters - stopped.length;
  });
}

/** Makes the leaders on the machines of this turn hand over, if possible to restarted machines. Returns true if any does. */
function handOver(store: WholeStore, { turn, open }: Restarts): boolean {
  const { state, clusters } = store;
  const leads = leadsOf(store);
  const asked = clusters.filter((cluster, shard) => {
    const lead = leads[shard];
    if (lead === undefined || !turn.includes(lead)) return false;
    const able = membersNow(cluster).voters.flatMap((replicaId) => {
      const machine = state.table[shard]?.[slotOf(replicaId)];
      if (machine === undefined || turn.includes(machine) || !reaches(state, lead, machine)) return [];
      return [{ replicaId, isRestarted: !open.includes(machine) }];
    });
    const next = able.find(({ isRestarted }) => isRestarted) ?? able[0];
    if (next !== undefined) carryOut(cluster, { kind: "transfer", replicaId: next.replicaId }, { by: "order" });
    return next !== undefined;
  });
  return asked.length > 0;
}

/** True once every voter on the machines of this turn has caught up. */
function haveCaughtUp({ state, clusters }: WholeStore, { turn, targets }: Restarts): boolean {
  const behind = clusters.filter((cluster, shard) => {
    const own = votersOn(state, cluster, shard, turn);
    const work = targets[shard] ?? { target: undefined };
    targets[shard] = work;
    return !own.every((id) => hasCaughtUp(cluster, work, id));
  });
  return behind.length === 0;
}

/** Ends a restart that has waited too long, and reports the machines that it leaves out. */
function abandon({ state, clusters, onIgnored }: WholeStore, { plan, open, turn, phase }: Restarts): void {
  state.restarts = undefined;
  const names = (machines: readonly MachineId[]) => machines.map(machineName).join(", ");
  const why = phase === "spares" ? "A further turn would stop a shard" : `${names(turn)} did not catch up`;
  const ended = `The restart is given up after ${toSeconds(RESTART_PATIENCE)} s without a turn for ${names(open)}`;
  const late = { ...problem("caughtUp", `${why}. ${ended}.`), isLate: true } as const;
  const told = { command: { kind: "restartAll", ...plan }, problem: late } as const;
  onIgnored?.(told.command, told.problem);
  for (const cluster of clusters) reportWorld(cluster, state.now, { kind: "commandIgnored", ...told });
}

/** Begins the next turn unless the restart has to wait, and returns the instant of the next step. */
function beginTurn(store: WholeStore, restarts: Restarts): Micros {
  const { state } = store;
  const { plan, open } = restarts;
  const { now } = state;
  const turns = turnsLeft(store, restarts);
  if (turns.length === 0) {
    state.restarts = undefined;
    return now;
  }
  const isBehind = plan.caughtUp && !haveCaughtUp(store, restarts);
  const turn = isBehind ? undefined : turns.find((one) => !plan.caughtUp || !wouldStopShard(store, one));
  if (turn === undefined) {
    if (!isBehind) Object.assign(restarts, { phase: "spares", turn: [] });
    if (between(restarts.waitsFrom, now) >= RESTART_PATIENCE) abandon(store, restarts);
    return after(now, state.config.cluster.heartbeatInterval);
  }
  Object.assign(restarts, { phase: "handsOver", turn, open: open.filter((id) => !turn.includes(id)), targets: [] });
  return plan.handOver && handOver(store, restarts) ? after(now, AFTER_HANDOVER) : now;
}

/** Goes to the next phase if this one is over, and returns the instant of the next step. */
function advance(store: WholeStore, restarts: Restarts): Micros {
  const { plan, phase, turn } = restarts;
  const { now } = store.state;
  if (phase === "catchesUp" || phase === "spares") return beginTurn(store, restarts);
  restarts.waitsFrom = now;
  restarts.phase = phase === "handsOver" ? "stops" : phase === "stops" ? "down" : "catchesUp";
  if (phase === "stops") return after(now, plan.lasts);
  restarts.waiting = turn.map((replicaId) => (phase === "down" ? { kind: "restart", replicaId } : killOf(replicaId)));
  return now;
}

/** Takes the step that is due, and returns the command for a machine that the store gives now, if any. */
export function continueRestarts(store: WholeStore, restarts: Restarts): Command | undefined {
  const [command, ...more] = restarts.waiting;
  if (command === undefined) restarts.nextAt = advance(store, restarts);
  else restarts.waiting = more;
  return command;
}
