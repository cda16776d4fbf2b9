/** Handles machines that come, go or fail, and decides which copies have to move: in each shard one at a time. */
import { present } from "../../base/assert.ts";
import { isSame } from "../../base/equality.ts";
import { replicaId, slotOf } from "../../base/ids.ts";
import { earlier, later, type Micros, NEVER } from "../../base/units.ts";
import { nextAskAt } from "../client/workload.ts";
import { nextStrikeAt } from "../cluster/gameDay.ts";
import { nextEventAt } from "../cluster/window.ts";
import type { Command, FaultNumbers } from "../protocol/commands.ts";
import { wantedTable } from "../protocol/placement.ts";
import type { CopyMove, MachineId } from "../protocol/shards.ts";
import { hasCopies, hasRoom, machineOf, reaches, recordOnMachines, takeIn } from "./machines.ts";
import { placingOf, standingOf } from "./missing.ts";
import { beginMove, continueMove, reportMove, startCopy } from "./moving.ts";
import type { Move, ShardLifecycle, StoreState, WholeStore } from "./state.ts";

/** Commands after which other copies can move than before, or copies can move to other machines. */
const CHANGES_WAYS: ReadonlySet<Command["kind"]> = new Set([
  ...(["crash", "wipe", "restart"] as const),
  ...(["partition", "isolate", "cut", "restore", "heal"] as const),
]);

/** Carries out the machines' part of a command. Returns orders to start copies whose move was called off. */
export function applyToMachines(store: WholeStore, command: Command, numbers: FaultNumbers): readonly ShardLifecycle[] {
  const { state } = store;
  if (command.kind === "addMachine") {
    takeIn(state);
    return plan(store);
  }
  if (command.kind === "removeMachine") {
    present(machineOf(state, command.machine), "the machine that leaves").isLeaving = true;
    return plan(store);
  }
  recordOnMachines(state, command, numbers);
  if (!CHANGES_WAYS.has(command.kind)) return [];
  // A removed copy ends before it can send anything through a cut that has ended.
  if (state.healing.nextAt < NEVER) state.healing.nextAt = state.now;
  const struck = command.kind === "crash" || command.kind === "wipe" ? command.replicaId : undefined;
  const stopped = state.moves.filter(({ from, to }) => from === struck || to === struck);
  const orders = stopped.flatMap((move) => callOff(store, move, move.to === struck));
  return [...orders, ...plan(store)];
}

/** Decides on which machine each copy belongs from now on, and calls off moves that have become useless. */
export function plan(store: WholeStore): readonly ShardLifecycle[] {
  const { state } = store;
  const { moves, table } = state;
  const aim = wantedTable(placingOf(state), standingOf(store));
  const wanted = table.map((places, shard) => places.map((machine, slot) => aim[shard]?.[slot] ?? machine));
  state.wanted = isSame(wanted, table) ? table : wanted;
  const isInVain = ({ shard, copy, to, phase }: Move) =>
    phase !== "stopped" && state.wanted[shard]?.[slotOf(copy)] !== to;
  return moves.filter(isInVain).flatMap((move) => callOff(store, move, false));
}

/** Calls off a move: the copy stays where it is. With `startsAgain`, a copy that has stopped for it starts again. */
export function callOff(store: WholeStore, move: Move, startsAgain: boolean): readonly ShardLifecycle[] {
  const { state, clusters } = store;
  const { shard, copy, from, phase } = move;
  state.moves = state.moves.filter((one) => one !== move);
  reportMove(store, move, "calledOff");
  if (!startsAgain || phase !== "stopped" || machineOf(state, from)?.isUp !== true) return [];
  return [{ shard, orders: startCopy(state, present(clusters[shard], "a shard"), shard, copy) }];
}

/** The copies that belong on another machine and have not begun to move, in the order of the shards. */
function waiting({ table, wanted, moves }: StoreState): readonly Pick<CopyMove, "shard" | "copy" | "from" | "to">[] {
  return table.flatMap((copies, shard) =>
    copies.flatMap((from, slot) => {
      const [copy, to] = [replicaId(slot + 1), wanted[shard]?.[slot] ?? from];
      if (from === undefined || to === undefined) return [];
      const isUnderWay = moves.some((move) => move.shard === shard && move.copy === copy);
      return to === from || isUnderWay ? [] : [{ shard, copy, from, to }];
    }),
  );
}

/** Removes machines that are no longer needed, and begins every move that can begin. Called after every change. */
export function settleMachines(store: WholeStore): void {
  const { state } = store;
  if (state.machines.some(({ isLeaving }) => isLeaving)) {
    const isUsed = (id: MachineId) => hasCopies(state.table, id) || state.moves.some(({ to }) => to === id);
    state.machines = state.machines.filter(({ id, isLeaving }) => !isLeaving || isUsed(id));
  }
  if (state.wanted === state.table) return;
  for (const way of waiting(state)) {
    const { shard, from, to } = way;
    const isFree = !state.moves.some((move) => move.shard === shard) && state.table[shard]?.includes(to) === false;
    if (isFree && hasRoom(state, to) && reaches(state, from, to)) beginMove(store, way);
  }
}

/**
 * Instant at which the next move has something to do. {@link NEVER} if there is no move, or if all moves wait for
 * something in a store where nothing happens.
 */
export function nextMoveAt({ state, clusters }: WholeStore): Micros {
  const { moves, workload, now } = state;
  // If nothing happened for a while, the instant may have passed.
  const next = moves.reduce((first, { nextAt }) => earlier(first, later(nextAt, now)), NEVER);
  if (next === NEVER || !moves.every(({ isWaiting }) => isWaiting)) return next;
  const isStill = clusters.every((cluster) => earlier(nextEventAt(cluster), nextStrikeAt(cluster)) === NEVER);
  return isStill && nextAskAt(workload) === NEVER ? NEVER : next;
}

/** Continues the moves that are due. Everything before this instant must have happened in every shard. */
export function continueMoves(store: WholeStore): readonly ShardLifecycle[] {
  const { moves, now } = store.state;
  const due = moves.filter(({ nextAt }) => nextAt <= now);
  const orders = due.map((move) => ({ shard: move.shard, orders: continueMove(store, move) }));
  settleMachines(store);
  return orders;
}

/** All copies that belong on another machine, whether or not they have begun to move, in the order of the shards. */
export function shownMoves(state: StoreState): readonly CopyMove[] {
  const begun = state.moves.map(({ shard, copy, from, to, phase, left, total }): CopyMove => {
    return { shard, copy, from, to, phase, done: total === 0 ? 1 : 1 - left / total };
  });
  const others = waiting(state).map((way): CopyMove => ({ ...way, phase: "waits", done: 0 }));
  return [...begun, ...others].sort((a, b) => a.shard - b.shard || a.copy - b.copy);
}
