/**
 * Decides which machine has which copy of each shard, from the placement before, the leaders, and which machines run
 * and reach each other. No machine ever has two copies of one shard. Copies are spread over zones before anything else.
 */
import { present } from "../../base/assert.ts";
import { feedInteger, feedText, newHash } from "../../base/hash.ts";
import { replicaIds, slotOf } from "../../base/ids.ts";
import type { MissingCopy, Rebuild } from "./healing.ts";
import {
  type CopyMove,
  type MachineId,
  machineName,
  type Placement,
  type ShardsConfig,
  shardName,
  zoneOf,
} from "./shards.ts";

/** The machine of each copy of one shard, by the number of the copy. A copy that has been removed has none. */
export type ShardPlaces = readonly (MachineId | undefined)[];

/** The places of all shards. */
export type Table = readonly ShardPlaces[];

/** A list of machines for each shard: a table without empty places. */
export type FullTable = readonly (readonly MachineId[])[];

/** Everything that determines where copies are placed, apart from the placement before. */
export interface Placing extends ShardsConfig {
  readonly seed: number;
  /** Number of copies of each shard. */
  readonly copies: number;
}

/** For each shard, the machine on which its leader is; undefined for a shard without a leader. */
export type Leads = readonly (MachineId | undefined)[];

/** True if a disk can be sent from one machine to another. A machine that is up reaches itself. */
export type Reaches = (from: MachineId, to: MachineId) => boolean;

const EVERYWHERE: Reaches = () => true;

function hashOf(name: string, seed: number, number = 0): number {
  const hash = newHash();
  feedInteger(hash, seed);
  feedText(hash, name);
  feedInteger(hash, number);
  return (hash.low ^ hash.high) >>> 0;
}

function slots(count: number): readonly number[] {
  return Array.from({ length: count }, (_, slot) => slot);
}

/** All machines, beginning at the position `first`; after the last machine comes the first. */
function around(machines: readonly MachineId[], first: number): readonly MachineId[] {
  return [...machines.slice(first % machines.length), ...machines.slice(0, first % machines.length)];
}

/** For each shard, all machines in their order after it on a ring of hashes, where each machine has several points. */
function onRing({ seed, virtualNodes, count }: Placing, machines: readonly MachineId[]): FullTable {
  const points = machines
    .flatMap((machine) => slots(virtualNodes).map((at) => ({ machine, at: hashOf(machineName(machine), seed, at) })))
    .sort((a, b) => a.at - b.at || a.machine - b.machine);
  return slots(count).map((shard) => {
    const from = hashOf(shardName(shard), seed);
    const first = points.findIndex(({ at }) => at >= from);
    const order = new Set<MachineId>();
    for (let step = 0; order.size < machines.length; step += 1) {
      order.add(present(points[(Math.max(0, first) + step) % points.length], "a point on the ring").machine);
    }
    return [...order];
  });
}

/** For each shard, all machines in the order in which it would take them; undefined if the emptiest comes first. */
function ordersOf(placing: Placing, machines: readonly MachineId[]): FullTable | undefined {
  const { placement, count, seed } = placing;
  if (placement === "emptiest") return undefined;
  if (placement === "ring") return onRing(placing, machines);
  return slots(count).map((shard) => around(machines, hashOf(shardName(shard), seed)));
}

function withoutEmpty(places: ShardPlaces): readonly MachineId[] {
  return places.filter((machine) => machine !== undefined);
}

/** The number of copies on each machine, while a placement is made. */
class Loads {
  readonly #counts = new Map<MachineId, number>();
  readonly #room: number;

  constructor({ room = Number.POSITIVE_INFINITY }: Placing, table: Table) {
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

/** Number of the `others` that are in the zone of `machine`; 0 in a store without zones. */
function crowdAt(placing: Placing, others: readonly MachineId[], machine: MachineId): number {
  const zone = zoneOf(placing, machine);
  return zone === undefined ? 0 : others.filter((other) => zone.machines.includes(other)).length;
}

/** The first of `machines` with the lowest ranks. A later rank decides only where the earlier ones are equal. */
function bestOf(machines: readonly MachineId[], ranks: (machine: MachineId) => readonly number[]) {
  let best: { readonly machine: MachineId; readonly own: readonly number[] } | undefined;
  for (const machine of machines) {
    const own = ranks(machine);
    const at = own.findIndex((rank, place) => rank !== best?.own[place]);
    if (best === undefined || (own[at] ?? 0) < (best.own[at] ?? 0)) best = { machine, own };
  }
  return best?.machine;
}

/**
 * For each shard, its first machines that have a copy of it already, or are up and have room; others only if needed.
 * A machine is passed over while another zone has fewer of the shard's copies.
 */
function firstAble(placing: Placing, orders: FullTable, before: FullTable | undefined, reaches: Reaches): FullTable {
  const loads = new Loads(placing, before ?? []);
  return orders.map((order, shard) => {
    const had = before?.[shard] ?? [];
    const isAble = (machine: MachineId) =>
      had.includes(machine) || (reaches(machine, machine) && loads.hasRoom(machine));
    const chosen: MachineId[] = [];
    for (const _ of slots(placing.copies)) {
      const free = order.filter((machine) => !chosen.includes(machine));
      const next = bestOf(free, (machine) => [isAble(machine) ? 0 : 1, crowdAt(placing, chosen, machine)]);
      if (next !== undefined) chosen.push(next);
    }
    for (const machine of chosen) if (!had.includes(machine)) loads.add(machine, 1);
    return chosen;
  });
}

/** The circumstances under which copies are dealt anew. */
interface Dealing {
  readonly machines: readonly MachineId[];
  readonly leads: Leads;
  readonly reaches: Reaches;
  /** The shards whose copies stay where they are. */
  readonly fixed: readonly number[];
}

/**
 * Gives copies of removed machines to the machines with the fewest copies, and spreads each shard over the zones. Then,
 * while a machine has at least two copies more than another that it reaches, moves a copy there: if possible one of a
 * shard with all copies in reach, and one that does not lead. A machine that is down gets a copy only if no other can
 * take it.
 */
function evenedOut(placing: Placing, table: FullTable, { machines, leads, reaches, fixed }: Dealing): FullTable {
  const placed = table.map((copies) => [...copies]);
  const open = placed.map((copies, shard) => ({ copies, shard })).filter(({ shard }) => !fixed.includes(shard));
  const loads = new Loads(placing, table);
  const give = (copies: MachineId[], from: MachineId, to: MachineId) => {
    copies[copies.indexOf(from)] = to;
    loads.add(from, -1);
    loads.add(to, 1);
  };
  /** The change in the number of a shard's other copies that one has in its zone, if it moves. */
  const crowding = (copies: readonly MachineId[], from: MachineId, to: MachineId) => {
    const others = copies.filter((machine) => machine !== from);
    return crowdAt(placing, others, to) - crowdAt(placing, others, from);
  };
  const freeOf = (copies: readonly MachineId[]) => machines.filter((machine) => !copies.includes(machine));
  for (const { copies } of open) {
    for (const gone of copies.filter((machine) => !machines.includes(machine))) {
      const to = bestOf(freeOf(copies), (machine) => [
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
      const to = bestOf(apart, (machine) => [crowding(copies, from, machine), loads.of(machine)]);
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

/** The places of a shard that is to be on the `wanted` machines. A copy stays on its machine if that is among them. */
function keptInPlace(places: ShardPlaces, wanted: readonly MachineId[]): ShardPlaces {
  const coming = wanted.filter((machine) => !places.includes(machine));
  return places.map((machine) =>
    machine === undefined || wanted.includes(machine) ? machine : (coming.shift() ?? machine),
  );
}

/**
 * The machine of every copy in a store with these `machines`, by default as many as are configured. `before` is the
 * placement so far, and `leads` has the machines with leaders. When a store begins, r1 leads each shard. By default,
 * all machines are up and reach each other, and no shard is `fixed`.
 */
export function placementTable(
  placing: Placing,
  machines = replicaIds(placing.machines),
  before?: FullTable,
  leads: Leads = (before ?? []).map(([first]) => first),
  reaches = EVERYWHERE,
  fixed: readonly number[] = [],
): FullTable {
  const orders = ordersOf(placing, machines);
  if (orders !== undefined) {
    const table = firstAble(placing, orders, before, reaches);
    return before?.map((places, shard) => withoutEmpty(keptInPlace(places, table[shard] ?? []))) ?? table;
  }
  const table = before ?? slots(placing.count).map((shard) => around(machines, shard).slice(0, placing.copies));
  const first = before === undefined ? table.map(([machine]) => machine) : leads;
  return evenedOut(placing, table, { machines, leads: first, reaches, fixed });
}

/** The present state of a store's machines and copies. */
export interface Standing {
  readonly machines: readonly { readonly id: MachineId; readonly isLeaving: boolean; readonly isPaused: boolean }[];
  /** The places of the copies that stay in their shards. */
  readonly table: Table;
  readonly moves: readonly Pick<CopyMove, "shard" | "copy" | "to" | "phase">[];
  /** The copies that are going to be replaced unless they are heard again, and those that are being replaced. */
  readonly missing: readonly Pick<MissingCopy, "shard" | "copy" | "machine" | "obstacle">[];
  readonly rebuilds: readonly Pick<Rebuild, "shard" | "from">[];
  readonly leads: Leads;
  readonly reaches: Reaches;
}

/**
 * The table with the machine of its new copy in the place of each missing one. That is a running machine with room, which
 * the shard's leader reaches. A missing copy for which there is none keeps its machine.
 */
export function healedTable(placing: Placing, { machines, table, missing, leads, reaches }: Standing): Table {
  if (missing.length === 0) return table;
  const able = machines.filter(({ isLeaving, isPaused }) => !isLeaving && !isPaused).map(({ id }) => id);
  const orders = able.length === 0 ? undefined : ordersOf(placing, able);
  const loads = new Loads(placing, table);
  return table.map((places, shard) => {
    const healed = [...places];
    const lost = missing.filter((one) => one.shard === shard);
    const left = withoutEmpty(places.filter((_, slot) => !lost.some(({ copy }) => slotOf(copy) === slot)));
    const sender = left.find((machine) => machine === leads[shard]) ?? left[0];
    const holders = [...left];
    for (const { copy, obstacle } of lost) {
      if (sender === undefined || obstacle === "majority" || obstacle === "numbers") continue;
      const free = (orders?.[shard] ?? able).filter(
        (to) => !places.includes(to) && !holders.includes(to) && loads.hasRoom(to) && reaches(sender, to),
      );
      const to = bestOf(free, (one) => [crowdAt(placing, holders, one), orders === undefined ? loads.of(one) : 0]);
      if (to === undefined) continue;
      healed[slotOf(copy)] = to;
      holders.push(to);
      loads.add(to, 1);
    }
    return healed;
  });
}

/**
 * The placement that a store aims at by moving copies. A copy goes on moving if its new machine still needs it. Missing
 * copies come first: each counts on the machine that is going to take it, and nothing moves in its shard.
 */
export function wantedTable(placing: Placing, standing: Standing): Table {
  const { machines, table, moves, missing, rebuilds, leads, reaches } = standing;
  const staying = machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
  const fixed = [...missing, ...rebuilds].map(({ shard }) => shard);
  /** A table after the moves that continue. A copy that has already stopped for its move continues in any case. */
  const heading = (from: Table, goesOn: (to: MachineId, shard: number) => boolean) =>
    from.map((places, shard) =>
      places.map((machine, slot) => {
        const move = moves.find((one) => one.shard === shard && slotOf(one.copy) === slot && one.phase !== "waits");
        if (move === undefined) return machine;
        return move.phase === "stopped" || (!fixed.includes(shard) && goesOn(move.to, shard)) ? move.to : machine;
      }),
    );
  const before = heading(healedTable(placing, standing), (to) => staying.includes(to)).map(withoutEmpty);
  // A machine with a missing copy only seems empty, since that copy counts elsewhere.
  const doubtful = [...missing.map(({ machine }) => machine), ...rebuilds.map(({ from }) => from)];
  const takes: Reaches = (from, to) => !doubtful.includes(to) && reaches(from, to);
  const wanted = placementTable(placing, staying, before, leads, takes, fixed);
  return heading(table, (to, shard) => wanted[shard]?.includes(to) === true).map((places, shard) =>
    fixed.includes(shard) ? places : keptInPlace(places, wanted[shard] ?? []),
  );
}

/** Number of copies that have to move if the placement `before` becomes `after`. */
export function movedCopies(before: Table, after: Table): number {
  return after.flatMap((places, shard) => withoutEmpty(places).filter((one) => !before[shard]?.includes(one))).length;
}

/**
 * Number of copies that each way of placement would move if one machine joined or left, so that `before` became `after`.
 * The number is exact for the store's own way and for `emptiest`, if all machines run. For the other ways, whose
 * placements are random, it is the expected value.
 */
export function copiesToMove(
  placing: Placing,
  table: Table,
  before: readonly MachineId[],
  after: readonly MachineId[],
): Readonly<Record<Placement, number>> {
  const { count, copies, placement: own } = placing;
  const most = Math.max(before.length, after.length);
  const moved = (placement: Placement) => {
    const way = { ...placing, placement };
    const dealt = placement === own ? table.map(withoutEmpty) : placementTable(way, before);
    return movedCopies(dealt, placementTable(way, after, dealt));
  };
  const expected = {
    // Each machine of the larger number has the same share of all copies.
    ring: (count * copies) / most,
    // The remainders of a hash by two neighbouring numbers do not depend on each other.
    modulo: count * copies * (1 - copies / most),
  };
  return { emptiest: moved("emptiest"), ...expected, [own]: moved(own) };
}
