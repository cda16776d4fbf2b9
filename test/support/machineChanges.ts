/** Makes a sharded cluster's machines join, leave, crash and restart at random, while checking placement invariants. */
import { assertDefined } from "../../src/base/assert.ts";
import { type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { randomIntBelow, rngStream } from "../../src/base/rng.ts";
import { addTime, type Micros, millis } from "../../src/base/units.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { ShardedRun } from "../../src/model/shards/shardedRun.ts";

/** Makes the run throw if it starts a running replica or stops a stopped one. */
export function assertValidLifecycles(run: ShardedRun): void {
  for (const shard of run.shards) {
    const running = new Set<ReplicaId>(shard.replicas.keys());
    const obey = shard.applyLifecycleRequests.bind(shard);
    shard.applyLifecycleRequests = (orders) => {
      for (const { kind, id } of orders) {
        if (running.has(id) !== (kind === "stop")) throw new Error(`r${id} cannot ${kind}`);
        if (kind === "stop") running.delete(id);
        else running.add(id);
      }
      obey(orders);
    };
  }
}

/** Throws if a machine hosts two replicas of one shard, or a replica is on an unknown machine. */
export function assertValidPlacement({ sharded: { state } }: ShardedRun): void {
  const there = new Set(state.machines.map(({ id }) => id));
  for (const places of state.table) {
    const copies = places.filter((machine) => machine !== undefined);
    if (new Set(copies).size < copies.length) throw new Error(`two copies of a shard on one machine: ${copies}`);
    if (copies.some((machine) => !there.has(machine)))
      throw new Error(`a copy on no machine: ${copies} of ${[...there]}`);
  }
}

const KINDS = ["addMachine", "removeMachine", "crash", "restart", "wipe", "pause", "partition", "heal"] as const;

/** Picks a random command. Returns undefined if it is not valid right now. */
function pickChange(run: ShardedRun, draw: (below: number) => number, isKind: (kind: Command["kind"]) => boolean) {
  const kind = KINDS[draw(KINDS.length)] ?? "crash";
  const { machines } = run.sharded.state;
  const machine = assertDefined(machines[draw(machines.length)], "a machine").id;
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
  return isKind(kind) && run.sharded.problemOf(command) === undefined ? command : undefined;
}

/** Injects several changes per second until `until`. `isKind` filters them, and `give` applies them. */
export function changeMachinesAtRandom(
  run: ShardedRun,
  seed: number,
  until: Micros,
  isKind: (kind: Command["kind"]) => boolean = () => true,
  give = (command: Command) => run.command(command),
): void {
  const rng = rngStream(seed, 77);
  while (run.at < until) {
    run.runUntil(addTime(run.at, millis(10 + randomIntBelow(rng, 130))));
    const command = pickChange(run, (below) => randomIntBelow(rng, below), isKind);
    if (command !== undefined) give(command);
    assertValidPlacement(run);
  }
}

/** Heals the network and restarts every machine. Returns whether all moves finish within `timeout`. */
export function healAndAwaitMoves(run: ShardedRun, timeout: Micros): boolean {
  const { state } = run.sharded;
  run.command({ kind: "heal" });
  for (const { id, isUp } of state.machines) if (!isUp) run.command({ kind: "restart", replicaId: replicaId(id) });
  const end = addTime(run.at, timeout);
  while (run.at < end && state.table.flat().some((machine, at) => machine !== state.targetTable.flat()[at])) {
    run.runUntil(addTime(run.at, millis(100)));
  }
  assertValidPlacement(run);
  return run.at < end;
}
