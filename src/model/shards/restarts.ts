/** Restarts all machines of a store, one after another or zone by zone, as for a new version. */
import { slotOf } from "../../base/ids.ts";
import { after, type Micros } from "../../base/units.ts";
import { carryOut } from "../cluster/command.ts";
import { membersNow } from "../cluster/group.ts";
import { AFTER_HANDOVER, hasCaughtUp } from "../cluster/operator.ts";
import { problem } from "../cluster/problems.ts";
import { type Command, type CommandProblem, killOf } from "../protocol/commands.ts";
import { type MachineId, zoneOf } from "../protocol/shards.ts";
import { leadsOf } from "./aims.ts";
import { machineOf, reaches } from "./machines.ts";
import type { Restarts, StoreState, WholeStore } from "./state.ts";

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
  state.restarts = { plan, open, turn: [], phase: "catchesUp", waiting: [], targets: [], nextAt: state.now };
}

/** The running machines whose turn is next. With `leaderLast`, those that lead the fewest shards. */
function nextTurn(store: WholeStore, { plan, open }: Restarts): readonly MachineId[] {
  const { state } = store;
  const running = open.filter((id) => machineOf(state, id)?.isUp === true);
  const zoneAt = (id: MachineId) => (plan.byZone ? zoneOf(state.config.shards, id) : undefined);
  const turns = running.map((id) => running.filter((one) => one === id || zoneAt(id)?.machines.includes(one)));
  const leads = leadsOf(store);
  const led = (turn: readonly MachineId[]) => leads.filter((lead) => lead !== undefined && turn.includes(lead)).length;
  return (plan.leaderLast ? turns.toSorted((a, b) => led(a) - led(b)) : turns)[0] ?? [];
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
    const own = membersNow(cluster).voters.filter((id) => turn.some((one) => one === state.table[shard]?.[slotOf(id)]));
    const work = targets[shard] ?? { target: undefined };
    targets[shard] = work;
    return !own.every((id) => hasCaughtUp(cluster, work, id));
  });
  return behind.length === 0;
}

/** Goes to the next phase if this one is over, and returns the instant of the next step. */
function advance(store: WholeStore, restarts: Restarts): Micros {
  const { state } = store;
  const { plan, phase, turn } = restarts;
  const { now } = state;
  if (phase === "catchesUp") {
    const waits = plan.caughtUp && restarts.open.length > 0 && !haveCaughtUp(store, restarts);
    if (waits) return after(now, state.config.cluster.heartbeatInterval);
    const next = nextTurn(store, restarts);
    if (next.length === 0) state.restarts = undefined;
    const open = restarts.open.filter((id) => !next.includes(id));
    Object.assign(restarts, { phase: "handsOver", turn: next, open, targets: [] });
    return plan.handOver && handOver(store, restarts) ? after(now, AFTER_HANDOVER) : now;
  }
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
