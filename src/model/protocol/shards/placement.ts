/**
 * Assigns each shard's replicas to machines, given the previous placement, the leaders and which machines are
 * reachable. A machine never hosts two replicas of one shard. Spreading replicas over zones has the highest priority.
 */
import { present } from "../../../base/assert.ts";
import { createHash, feedInteger, feedText } from "../../../base/hash.ts";
import { replicaIds, slotOf } from "../../../base/ids.ts";
import type { MissingReplica, Rebuild } from "./healing.ts";
import {
  type MachineId,
  machineName,
  type Placement,
  type ReplicaMove,
  type ShardsConfig,
  shardName,
  zoneOf,
} from "./shards.ts";

/** The machine of each replica of one shard, by slot; undefined for a removed replica. */
export type ShardPlacement = readonly (MachineId | undefined)[];

/** The placement of all shards. */
export type PlacementTable = readonly ShardPlacement[];

/** Throws if there is no such shard. Users' shard numbers are checked before they reach the model. */
export function machinesOfShard(table: PlacementTable, shard: number): ShardPlacement {
  return present(table[shard], "the machines of a shard");
}

/** The machines of each shard, without gaps for removed replicas. */
export type FullPlacementTable = readonly (readonly MachineId[])[];

/** The settings that determine where replicas are placed. */
export interface PlacementRules extends ShardsConfig {
  readonly seed: number;
  /** The number of replicas per shard. */
  readonly copies: number;
}

/** For each shard, the machine on which its leader is; undefined for a shard without a leader. */
export type LeaderMachines = readonly (MachineId | undefined)[];

/** True if a disk can be sent from one machine to another. A machine that is up reaches itself. */
export type Reachability = (from: MachineId, to: MachineId) => boolean;

const ALL_REACHABLE: Reachability = () => true;

function hashOf(name: string, seed: number, number = 0): number {
  const hash = createHash();
  feedInteger(hash, seed);
  feedText(hash, name);
  feedInteger(hash, number);
  return (hash.low ^ hash.high) >>> 0;
}

function slots(count: number): readonly number[] {
  return Array.from({ length: count }, (_, slot) => slot);
}

/** All machines, beginning at the position `first`; after the last machine comes the first. */
function rotateFrom(machines: readonly MachineId[], first: number): readonly MachineId[] {
  return [...machines.slice(first % machines.length), ...machines.slice(0, first % machines.length)];
}

/** The hash that places a shard, on the ring and under modulo placement: an unsigned 32-bit integer. */
export function hashShard(shard: number, seed: number): number {
  return hashOf(shardName(shard), seed);
}

/** The virtual nodes of all machines, in ascending order of their hashes. */
export function listRingPoints(
  { seed, virtualNodes }: PlacementRules,
  machines: readonly MachineId[],
): readonly { readonly machine: MachineId; readonly at: number }[] {
  return machines
    .flatMap((machine) => slots(virtualNodes).map((at) => ({ machine, at: hashOf(machineName(machine), seed, at) })))
    .sort((a, b) => a.at - b.at || a.machine - b.machine);
}

/** Consistent hashing: for each shard, the machines in ring order from the shard's hash. */
function ringPreferences(placing: PlacementRules, machines: readonly MachineId[]): FullPlacementTable {
  const points = listRingPoints(placing, machines);
  return slots(placing.count).map((shard) => {
    const from = hashShard(shard, placing.seed);
    const first = points.findIndex(({ at }) => at >= from);
    const order = new Set<MachineId>();
    for (let step = 0; order.size < machines.length; step += 1) {
      order.add(present(points[(Math.max(0, first) + step) % points.length], "a point on the ring").machine);
    }
    return [...order];
  });
}

/** Each shard's machines, most preferred first; undefined for the "emptiest" strategy. */
function machinePreferences(placing: PlacementRules, machines: readonly MachineId[]): FullPlacementTable | undefined {
  const { placement, count, seed } = placing;
  if (placement === "emptiest") return undefined;
  if (placement === "ring") return ringPreferences(placing, machines);
  return slots(count).map((shard) => rotateFrom(machines, hashShard(shard, seed)));
}

function withoutEmpty(places: ShardPlacement): readonly MachineId[] {
  return places.filter((machine) => machine !== undefined);
}

/** Counts the replicas on each machine while a placement is computed. */
class MachineLoads {
  readonly #counts = new Map<MachineId, number>();
  readonly #room: number;

  constructor({ room = Number.POSITIVE_INFINITY }: PlacementRules, table: PlacementTable) {
    this.#room = room;
    for (const machine of withoutEmpty(table.flat())) this.add(machine, 1);
  }

  of(machine: MachineId): number {
    return this.#counts.get(machine) ?? 0;
  }

  hasRoom(machine: MachineId): boolean {
    return this.of(machine) < this.#room;
  }

  add(machine: MachineId, copies: number): void {
    this.#counts.set(machine, this.of(machine) + copies);
  }
}

/** Number of the `others` that are in the zone of `machine`; 0 in a sharded cluster without zones. */
function countInSameZone(placing: PlacementRules, others: readonly MachineId[], machine: MachineId): number {
  const zone = zoneOf(placing, machine);
  return zone === undefined ? 0 : others.filter((other) => zone.machines.includes(other)).length;
}

/** The first of `machines` with the lowest ranks. A later rank decides only where the earlier ones are equal. */
function minByRanks(machines: readonly MachineId[], ranks: (machine: MachineId) => readonly number[]) {
  let best: { readonly machine: MachineId; readonly own: readonly number[] } | undefined;
  for (const machine of machines) {
    const own = ranks(machine);
    const at = own.findIndex((rank, place) => rank !== best?.own[place]);
    if (best === undefined || (own[at] ?? 0) < (best.own[at] ?? 0)) best = { machine, own };
  }
  return best?.machine;
}

/**
 * For each shard, prefers machines that already host it or are up with spare capacity. A machine is skipped while
 * another zone has fewer of the shard's replicas.
 */
function pickEligibleMachines(
  placing: PlacementRules,
  orders: FullPlacementTable,
  before: FullPlacementTable | undefined,
  reaches: Reachability,
): FullPlacementTable {
  const loads = new MachineLoads(placing, before ?? []);
  return orders.map((order, shard) => {
    const had = before?.[shard] ?? [];
    const isAble = (machine: MachineId) =>
      had.includes(machine) || (reaches(machine, machine) && loads.hasRoom(machine));
    const chosen: MachineId[] = [];
    for (const _ of slots(placing.copies)) {
      const free = order.filter((machine) => !chosen.includes(machine));
      const next = minByRanks(free, (machine) => [isAble(machine) ? 0 : 1, countInSameZone(placing, chosen, machine)]);
      if (next !== undefined) chosen.push(next);
    }
    for (const machine of chosen) if (!had.includes(machine)) loads.add(machine, 1);
    return chosen;
  });
}

/** The cluster state that rebalancing takes into account. */
interface RebalanceContext {
  readonly machines: readonly MachineId[];
  readonly leads: LeaderMachines;
  readonly reaches: Reachability;
  /** The shards whose replicas must not move. */
  readonly fixed: readonly number[];
}

/**
 * Moves replicas from removed machines to the emptiest machines, and spreads each shard over the zones. Then, while a
 * machine has at least two more replicas than a machine that it can reach, moves one replica there, preferring fully
 * reachable shards and followers. A machine that is down is a last resort.
 */
function balanceReplicas(
  placing: PlacementRules,
  table: FullPlacementTable,
  { machines, leads, reaches, fixed }: RebalanceContext,
): FullPlacementTable {
  const placed = table.map((copies) => [...copies]);
  const open = placed.map((copies, shard) => ({ copies, shard })).filter(({ shard }) => !fixed.includes(shard));
  const loads = new MachineLoads(placing, table);
  const give = (copies: MachineId[], from: MachineId, to: MachineId) => {
    copies[copies.indexOf(from)] = to;
    loads.add(from, -1);
    loads.add(to, 1);
  };
  /** How a move changes the number of the shard's other replicas in the moved replica's zone. */
  const crowding = (copies: readonly MachineId[], from: MachineId, to: MachineId) => {
    const others = copies.filter((machine) => machine !== from);
    return countInSameZone(placing, others, to) - countInSameZone(placing, others, from);
  };
  const freeOf = (copies: readonly MachineId[]) => machines.filter((machine) => !copies.includes(machine));
  for (const { copies } of open) {
    for (const gone of copies.filter((machine) => !machines.includes(machine))) {
      const to = minByRanks(freeOf(copies), (machine) => [
        reaches(gone, machine) ? 0 : reaches(machine, machine) ? 1 : 2,
        loads.hasRoom(machine) ? 0 : 1,
        crowding(copies, gone, machine),
        loads.of(machine),
      ]);
      if (to !== undefined) give(copies, gone, to);
    }
  }
  for (const { copies, shard } of placing.zones === undefined ? [] : open) {
    for (const from of copies.toSorted((a, b) => Number(leads[shard] === a) - Number(leads[shard] === b))) {
      const apart = freeOf(copies).filter(
        (to) => crowding(copies, from, to) < 0 && reaches(from, to) && loads.hasRoom(to),
      );
      const to = minByRanks(apart, (machine) => [crowding(copies, from, machine), loads.of(machine)]);
      if (to !== undefined) give(copies, from, to);
    }
  }
  for (;;) {
    const byLoad = machines.toSorted((a, b) => loads.of(a) - loads.of(b) || a - b);
    const fullestFirst = machines.toSorted((a, b) => loads.of(b) - loads.of(a) || a - b);
    const movable = (from: MachineId, to: MachineId) =>
      open.filter(({ copies }) => copies.includes(from) && !copies.includes(to) && crowding(copies, from, to) <= 0);
    const isUneven = (from: MachineId, to: MachineId) =>
      loads.of(from) - loads.of(to) >= 2 && reaches(from, to) && movable(from, to).length > 0;
    const from = fullestFirst.find((one) => byLoad.some((other) => isUneven(one, other)));
    const to = from && byLoad.find((other) => isUneven(from, other));
    if (from === undefined || to === undefined) return placed;
    const worthOf = (copies: readonly MachineId[], shard: number) =>
      (copies.every((machine) => machine === from || reaches(machine, to)) ? 2 : 0) + (leads[shard] === from ? 0 : 1);
    const [best] = movable(from, to)
      .map(({ copies, shard }) => ({ copies, worth: worthOf(copies, shard) }))
      .sort((a, b) => b.worth - a.worth);
    give(present(best, "a copy that can move").copies, from, to);
  }
}

/** Assigns a shard's replicas to the `wanted` machines. A replica that is already on such a machine stays there. */
function assignWithFewestMoves(places: ShardPlacement, wanted: readonly MachineId[]): ShardPlacement {
  const coming = wanted.filter((machine) => !places.includes(machine));
  return places.map((machine) =>
    machine === undefined || wanted.includes(machine) ? machine : (coming.shift() ?? machine),
  );
}

/**
 * Computes the machine of every replica. `before` is the current placement, and `leads` gives each leader's machine;
 * initially r1 leads each shard. By default, all configured machines are up and connected, and no shard is `fixed`.
 */
export function computePlacement(
  placing: PlacementRules,
  machines = replicaIds(placing.machines),
  before?: FullPlacementTable,
  leads: LeaderMachines = (before ?? []).map(([first]) => first),
  reaches = ALL_REACHABLE,
  fixed: readonly number[] = [],
): FullPlacementTable {
  const orders = machinePreferences(placing, machines);
  if (orders !== undefined) {
    const table = pickEligibleMachines(placing, orders, before, reaches);
    return before?.map((places, shard) => withoutEmpty(assignWithFewestMoves(places, table[shard] ?? []))) ?? table;
  }
  const table = before ?? slots(placing.count).map((shard) => rotateFrom(machines, shard).slice(0, placing.copies));
  const first = before === undefined ? table.map(([machine]) => machine) : leads;
  return balanceReplicas(placing, table, { machines, leads: first, reaches, fixed });
}

/** The current state of a sharded cluster's machines and replicas. */
export interface PlacementState {
  readonly machines: readonly { readonly id: MachineId; readonly isLeaving: boolean; readonly isPaused: boolean }[];
  /** The placement of the replicas that remain in their shards. */
  readonly table: PlacementTable;
  readonly moves: readonly Pick<ReplicaMove, "shard" | "copy" | "to" | "phase">[];
  /** Replicas that will be replaced unless they respond again. `rebuilds` lists the replacements in progress. */
  readonly missing: readonly Pick<MissingReplica, "shard" | "copy" | "machine" | "obstacle">[];
  readonly rebuilds: readonly Pick<Rebuild, "shard" | "from">[];
  readonly leads: LeaderMachines;
  readonly reaches: Reachability;
}

/**
 * Assigns each missing replica to a running machine that has capacity and that the shard's leader can reach. If there
 * is no such machine, the replica keeps its old assignment.
 */
export function placeMissingReplicas(
  placing: PlacementRules,
  { machines, table, missing, leads, reaches }: PlacementState,
): PlacementTable {
  if (missing.length === 0) return table;
  const able = machines.filter(({ isLeaving, isPaused }) => !isLeaving && !isPaused).map(({ id }) => id);
  const orders = able.length === 0 ? undefined : machinePreferences(placing, able);
  const loads = new MachineLoads(placing, table);
  return table.map((places, shard) => {
    const healed = [...places];
    const lost = missing.filter((one) => one.shard === shard);
    const left = withoutEmpty(places.filter((_, slot) => !lost.some(({ copy }) => slotOf(copy) === slot)));
    const sender = left.find((machine) => machine === leads[shard]) ?? left[0];
    const holders = [...left];
    for (const { copy, obstacle } of lost) {
      if (sender === undefined || (obstacle !== undefined && obstacle !== "room")) continue;
      const free = (orders?.[shard] ?? able).filter(
        (to) => !places.includes(to) && !holders.includes(to) && loads.hasRoom(to) && reaches(sender, to),
      );
      const to = minByRanks(free, (one) => [
        countInSameZone(placing, holders, one),
        orders === undefined ? loads.of(one) : 0,
      ]);
      if (to === undefined) continue;
      healed[slotOf(copy)] = to;
      holders.push(to);
      loads.add(to, 1);
    }
    return healed;
  });
}

/**
 * The placement that rebalancing aims for. A move continues if its destination is still wanted. Healing has priority: a
 * missing replica counts towards its replacement's machine, and nothing else in its shard moves.
 */
export function computeTargetPlacement(placing: PlacementRules, standing: PlacementState): PlacementTable {
  const { machines, table, moves, missing, rebuilds, leads, reaches } = standing;
  const staying = machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
  const fixed = [...missing, ...rebuilds].map(({ shard }) => shard);
  /** The placement after the continuing moves. A move always continues once its replica has stopped. */
  const heading = (from: PlacementTable, goesOn: (to: MachineId, shard: number) => boolean) =>
    from.map((places, shard) =>
      places.map((machine, slot) => {
        const move = moves.find((one) => one.shard === shard && slotOf(one.copy) === slot && one.phase !== "waits");
        if (move === undefined) return machine;
        return move.phase === "stopped" || (!fixed.includes(shard) && goesOn(move.to, shard)) ? move.to : machine;
      }),
    );
  const before = heading(placeMissingReplicas(placing, standing), (to) => staying.includes(to)).map(withoutEmpty);
  // A machine with a missing replica only appears to be empty, because that replica is counted elsewhere.
  const doubtful = [...missing.map(({ machine }) => machine), ...rebuilds.map(({ from }) => from)];
  const takes: Reachability = (from, to) => !doubtful.includes(to) && reaches(from, to);
  const wanted = computePlacement(placing, staying, before, leads, takes, fixed);
  return heading(table, (to, shard) => wanted[shard]?.includes(to) === true).map((places, shard) =>
    fixed.includes(shard) ? places : assignWithFewestMoves(places, wanted[shard] ?? []),
  );
}

/** The number of replicas that must move to get from `before` to `after`. */
export function countMovedReplicas(before: PlacementTable, after: PlacementTable): number {
  return after.flatMap((places, shard) => withoutEmpty(places).filter((one) => !before[shard]?.includes(one))).length;
}

/**
 * How many replicas each placement strategy would move when one machine joins or leaves. The count is exact for the
 * cluster's own strategy and for `emptiest`, if all machines are up. For the other strategies it is an expected value.
 */
export function estimateMovesByStrategy(
  placing: PlacementRules,
  table: PlacementTable,
  before: readonly MachineId[],
  after: readonly MachineId[],
): Readonly<Record<Placement, number>> {
  const { count, copies, placement: own } = placing;
  const most = Math.max(before.length, after.length);
  const moved = (placement: Placement) => {
    const way = { ...placing, placement };
    const dealt = placement === own ? table.map(withoutEmpty) : computePlacement(way, before);
    return countMovedReplicas(dealt, computePlacement(way, after, dealt));
  };
  const expected = {
    // On average, each machine of the larger cluster hosts an equal share of the replicas.
    ring: (count * copies) / most,
    // A hash modulo n and modulo n + 1 gives independent results.
    modulo: count * copies * (1 - copies / most),
  };
  return { emptiest: moved("emptiest"), ...expected, [own]: moved(own) };
}

/** Where modulo placement would put the replicas: on the initial machines (`before`), and on `machines` (`after`). */
export function computeModuloPlacements(
  placing: PlacementRules,
  machines: readonly MachineId[],
): { readonly before: FullPlacementTable; readonly after: FullPlacementTable } {
  const modulo: PlacementRules = { ...placing, placement: "modulo" };
  const before = computePlacement(modulo);
  return { before, after: computePlacement(modulo, machines, before) };
}
