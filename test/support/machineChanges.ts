/** Machines of a store that join, leave, die and come back at random, and a watch over what must hold meanwhile. */
import { present } from "../../src/base/assert.ts";
import { type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { nextBelow, rngStream } from "../../src/base/rng.ts";
import { after, type Micros, millis } from "../../src/base/units.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { StoreRun } from "../../src/model/shards/storeRun.ts";

/** Has every copy's starts and stops checked: none runs twice, and none is stopped that does not run. */
export function watchLives(run: StoreRun): void {
  for (const shard of run.shards) {
    const running = new Set<ReplicaId>(shard.replicas.keys());
    const obey = shard.obey.bind(shard);
    shard.obey = (orders) => {
      for (const { kind, id } of orders) {
        if (running.has(id) !== (kind === "stop")) throw new Error(`r${id} cannot ${kind}`);
        if (kind === "stop") running.delete(id);
        else running.add(id);
      }
      obey(orders);
    };
  }
}

/** Throws where a machine has two copies of a shard, or a copy stands on none. */
export function checkTable({ store: { state } }: StoreRun): void {
  const there = new Set(state.machines.map(({ id }) => id));
  for (const places of state.table) {
    const copies = places.filter((machine) => machine !== undefined);
    if (new Set(copies).size < copies.length) throw new Error(`two copies of a shard on one machine: ${copies}`);
    if (copies.some((machine) => !there.has(machine)))
      throw new Error(`a copy on no machine: ${copies} of ${[...there]}`);
  }
}

const KINDS = ["addMachine", "removeMachine", "crash", "restart", "wipe", "pause", "partition", "heal"] as const;

/** A change that the store can take now; undefined where the first that was drawn does not apply. */
function drawnChange(run: StoreRun, draw: (below: number) => number, isKind: (kind: Command["kind"]) => boolean) {
  const kind = KINDS[draw(KINDS.length)] ?? "crash";
  const { machines } = run.store.state;
  const machine = present(machines[draw(machines.length)], "a machine").id;
  const half = machines.map(({ id }) => id).filter(() => draw(2) === 0);
  const rest = machines.map(({ id }) => id).filter((id) => !half.includes(id));
  const command: Command =
    kind === "addMachine" || kind === "heal"
      ? { kind }
      : kind === "partition"
        ? { kind, groups: [half, rest] }
        : kind === "removeMachine"
          ? { kind, machine }
          : kind === "pause"
            ? { kind, replicaId: machine, lasts: millis(1 + draw(300)) }
            : { kind, replicaId: machine };
  return isKind(kind) && run.store.problemOf(command) === undefined ? command : undefined;
}

/** Changes machines at random until `until`, several times a second. `isKind` says which changes there may be, and `give` makes them. */
export function changeMachinesAtRandom(
  run: StoreRun,
  seed: number,
  until: Micros,
  isKind: (kind: Command["kind"]) => boolean = () => true,
  give = (command: Command) => run.command(command),
): void {
  const rng = rngStream(seed, 77);
  while (run.at < until) {
    run.runUntil(after(run.at, millis(10 + nextBelow(rng, 130))));
    const command = drawnChange(run, (below) => nextBelow(rng, below), isKind);
    if (command !== undefined) give(command);
    checkTable(run);
  }
}

/** Heals the network, starts every machine that is down, and lets all moves end. Returns whether they did within `patience`. */
export function calmDown(run: StoreRun, patience: Micros): boolean {
  const { state } = run.store;
  run.command({ kind: "heal" });
  for (const { id, isUp } of state.machines) if (!isUp) run.command({ kind: "restart", replicaId: replicaId(id) });
  const end = after(run.at, patience);
  while (run.at < end && state.table.flat().some((machine, at) => machine !== state.wanted.flat()[at])) {
    run.runUntil(after(run.at, millis(100)));
  }
  checkTable(run);
  return run.at < end;
}
