/**
 * Assigns each shard's replicas to machines, given the previous placement, the leaders and which machines are
 * reachable. A machine never hosts two replicas of one shard. Spreading replicas over zones has the highest priority.
 */
import { assertDefined } from "../../../base/assert.ts";
import { createHash, feedInteger, feedText } from "../../../base/hash.ts";
import { replicaIds, slotOf } from "../../../base/ids.ts";
import type { MissingReplica, Rebuild } from "./healing.ts";
import type { PlacementTable, ShardPlacement } from "./placementTable.ts";
import {
  type MachineId,
  machineName,
  type Placement,
  type ReplicaMove,
  type ShardsConfig,
  shardName,
  zoneOf,
} from "./shards.ts";

/** The machines of each shard, without gaps for removed replicas. */
export type FullPlacementTable = readonly (readonly MachineId[])[];

/** The settings that determine where replicas are placed. */
export interface PlacementRules extends ShardsConfig {
  readonly seed: number;
  readonly replicaCount: number;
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
    .flatMap((machine) =>
      slots(virtualNodes).map((virtualNode) => ({ machine, at: hashOf(machineName(machine), seed, virtualNode) })),
    )
    .sort((a, b) => a.at - b.at || a.machine - b.machine);
}

/** Consistent hashing: for each shard, the machines in ring order from the shard's hash. */
function ringPreferences(rules: PlacementRules, machines: readonly MachineId[]): FullPlacementTable {
  const points = listRingPoints(rules, machines);
  return slots(rules.count).map((shard) => {
    const from = hashShard(shard, rules.seed);
    const first = points.findIndex(({ at }) => at >= from);
    const preferenceOrder = new Set<MachineId>();
    for (let step = 0; preferenceOrder.size < machines.length; step += 1) {
      preferenceOrder.add(
        assertDefined(points[(Math.max(0, first) + step) % points.length], "a point on the ring").machine,
      );
    }
    return [...preferenceOrder];
  });
}

/** Each shard's machines, most preferred first; undefined for the "emptiest" strategy. */
function machinePreferences(rules: PlacementRules, machines: readonly MachineId[]): FullPlacementTable | undefined {
  const { placement, count, seed } = rules;
  if (placement === "emptiest") return undefined;
  if (placement === "ring") return ringPreferences(rules, machines);
  return slots(count).map((shard) => rotateFrom(machines, hashShard(shard, seed)));
}

function withoutEmpty(hosts: ShardPlacement): readonly MachineId[] {
  return hosts.filter((machine) => machine !== undefined);
}

/** Counts the replicas on each machine while a placement is computed. */
class MachineLoads {
  readonly #counts = new Map<MachineId, number>();
  readonly #capacity: number;

  constructor({ room = Number.POSITIVE_INFINITY }: PlacementRules, table: PlacementTable) {
    this.#capacity = room;
    for (const machine of withoutEmpty(table.flat())) this.add(machine, 1);
  }

  loadOf(machine: MachineId): number {
    return this.#counts.get(machine) ?? 0;
  }

  hasRoom(machine: MachineId): boolean {
    return this.loadOf(machine) < this.#capacity;
  }

  add(machine: MachineId, replicaCount: number): void {
    this.#counts.set(machine, this.loadOf(machine) + replicaCount);
  }
}

/** Number of `otherMachines` that are in the zone of `machine`; 0 in a sharded cluster without zones. */
function countInSameZone(rules: PlacementRules, otherMachines: readonly MachineId[], machine: MachineId): number {
  const zone = zoneOf(rules, machine);
  return zone === undefined ? 0 : otherMachines.filter((otherMachine) => zone.machines.includes(otherMachine)).length;
}

/** The first of `machines` with the lowest ranks. A later rank decides only where the earlier ones are equal. */
function minByRanks(machines: readonly MachineId[], ranks: (machine: MachineId) => readonly number[]) {
  let bestCandidate: { readonly machine: MachineId; readonly ranks: readonly number[] } | undefined;
  for (const machine of machines) {
    const machineRanks = ranks(machine);
    const index = machineRanks.findIndex((rank, position) => rank !== bestCandidate?.ranks[position]);
    if (bestCandidate === undefined || (machineRanks[index] ?? 0) < (bestCandidate.ranks[index] ?? 0))
      bestCandidate = { machine, ranks: machineRanks };
  }
  return bestCandidate?.machine;
}

/**
 * For each shard, prefers machines that already host it or are up with spare capacity. A machine is skipped while
 * another zone has fewer of the shard's replicas.
 */
function pickEligibleMachines(
  rules: PlacementRules,
  preferences: FullPlacementTable,
  previousTable: FullPlacementTable | undefined,
  canReach: Reachability,
): FullPlacementTable {
  const loads = new MachineLoads(rules, previousTable ?? []);
  return preferences.map((preference, shard) => {
    const previousMachines = previousTable?.[shard] ?? [];
    const isEligible = (machine: MachineId) =>
      previousMachines.includes(machine) || (canReach(machine, machine) && loads.hasRoom(machine));
    const chosenMachines: MachineId[] = [];
    for (const _ of slots(rules.replicaCount)) {
      const freeMachines = preference.filter((machine) => !chosenMachines.includes(machine));
      const next = minByRanks(freeMachines, (machine) => [
        isEligible(machine) ? 0 : 1,
        countInSameZone(rules, chosenMachines, machine),
      ]);
      if (next !== undefined) chosenMachines.push(next);
    }
    for (const machine of chosenMachines) if (!previousMachines.includes(machine)) loads.add(machine, 1);
    return chosenMachines;
  });
}

interface RebalanceContext {
  readonly machines: readonly MachineId[];
  readonly leaderMachines: LeaderMachines;
  readonly canReach: Reachability;
  /** The shards whose replicas must not move. */
  readonly fixedShards: readonly number[];
}

/**
 * Moves replicas from removed machines to the emptiest machines, and spreads each shard over the zones. Then, while a
 * machine has at least two more replicas than a machine that it can reach, moves one replica there, preferring fully
 * reachable shards and followers. A machine that is down is a last resort.
 */
function balanceReplicas(
  rules: PlacementRules,
  table: FullPlacementTable,
  { machines, leaderMachines, canReach, fixedShards }: RebalanceContext,
): FullPlacementTable {
  const newTable = table.map((hosts) => [...hosts]);
  const movableShards = newTable
    .map((hosts, shard) => ({ copies: hosts, shard }))
    .filter(({ shard }) => !fixedShards.includes(shard));
  const loads = new MachineLoads(rules, table);
  const moveReplica = (hosts: MachineId[], from: MachineId, to: MachineId) => {
    hosts[hosts.indexOf(from)] = to;
    loads.add(from, -1);
    loads.add(to, 1);
  };
  /** How a move changes the number of the shard's other replicas in the moved replica's zone. */
  const zoneCrowdingChange = (hosts: readonly MachineId[], from: MachineId, to: MachineId) => {
    const otherMachines = hosts.filter((machine) => machine !== from);
    return countInSameZone(rules, otherMachines, to) - countInSameZone(rules, otherMachines, from);
  };
  const freeOf = (hosts: readonly MachineId[]) => machines.filter((machine) => !hosts.includes(machine));
  for (const { copies } of movableShards) {
    for (const removedMachine of copies.filter((machine) => !machines.includes(machine))) {
      const to = minByRanks(freeOf(copies), (machine) => [
        canReach(removedMachine, machine) ? 0 : canReach(machine, machine) ? 1 : 2,
        loads.hasRoom(machine) ? 0 : 1,
        zoneCrowdingChange(copies, removedMachine, machine),
        loads.loadOf(machine),
      ]);
      if (to !== undefined) moveReplica(copies, removedMachine, to);
    }
  }
  for (const { copies, shard } of rules.zones === undefined ? [] : movableShards) {
    for (const from of copies.toSorted(
      (a, b) => Number(leaderMachines[shard] === a) - Number(leaderMachines[shard] === b),
    )) {
      const lessCrowdedMachines = freeOf(copies).filter(
        (to) => zoneCrowdingChange(copies, from, to) < 0 && canReach(from, to) && loads.hasRoom(to),
      );
      const to = minByRanks(lessCrowdedMachines, (machine) => [
        zoneCrowdingChange(copies, from, machine),
        loads.loadOf(machine),
      ]);
      if (to !== undefined) moveReplica(copies, from, to);
    }
  }
  for (;;) {
    const byLoad = machines.toSorted((a, b) => loads.loadOf(a) - loads.loadOf(b) || a - b);
    const fullestFirst = machines.toSorted((a, b) => loads.loadOf(b) - loads.loadOf(a) || a - b);
    const movable = (from: MachineId, to: MachineId) =>
      movableShards.filter(
        ({ copies }) => copies.includes(from) && !copies.includes(to) && zoneCrowdingChange(copies, from, to) <= 0,
      );
    const isUneven = (from: MachineId, to: MachineId) =>
      loads.loadOf(from) - loads.loadOf(to) >= 2 && canReach(from, to) && movable(from, to).length > 0;
    const from = fullestFirst.find((machine) => byLoad.some((otherMachine) => isUneven(machine, otherMachine)));
    const to = from && byLoad.find((otherMachine) => isUneven(from, otherMachine));
    if (from === undefined || to === undefined) return newTable;
    const movePriority = (hosts: readonly MachineId[], shard: number) =>
      (hosts.every((machine) => machine === from || canReach(machine, to)) ? 2 : 0) +
      (leaderMachines[shard] === from ? 0 : 1);
    const [bestMove] = movable(from, to)
      .map(({ copies, shard }) => ({ copies, priority: movePriority(copies, shard) }))
      .sort((a, b) => b.priority - a.priority);
    moveReplica(assertDefined(bestMove, "a copy that can move").copies, from, to);
  }
}

/** Assigns a shard's replicas to `targetMachines`. A replica that is already on such a machine stays there. */
function assignWithFewestMoves(hosts: ShardPlacement, targetMachines: readonly MachineId[]): ShardPlacement {
  const addedMachines = targetMachines.filter((machine) => !hosts.includes(machine));
  return hosts.map((machine) =>
    machine === undefined || targetMachines.includes(machine) ? machine : (addedMachines.shift() ?? machine),
  );
}

/**
 * Computes the machine of every replica. `previousTable` is the current placement, and `leaderMachines` gives each
 * leader's machine; initially r1 leads each shard. By default, all configured machines are up and connected, and
 * `fixedShards` is empty.
 */
export function computePlacement(
  rules: PlacementRules,
  machines = replicaIds(rules.machines),
  previousTable?: FullPlacementTable,
  leaderMachines: LeaderMachines = (previousTable ?? []).map(([first]) => first),
  canReach = ALL_REACHABLE,
  fixedShards: readonly number[] = [],
): FullPlacementTable {
  const preferences = machinePreferences(rules, machines);
  if (preferences !== undefined) {
    const table = pickEligibleMachines(rules, preferences, previousTable, canReach);
    return (
      previousTable?.map((hosts, shard) => withoutEmpty(assignWithFewestMoves(hosts, table[shard] ?? []))) ?? table
    );
  }
  const table =
    previousTable ?? slots(rules.count).map((shard) => rotateFrom(machines, shard).slice(0, rules.replicaCount));
  const first = previousTable === undefined ? table.map(([machine]) => machine) : leaderMachines;
  return balanceReplicas(rules, table, { machines, leaderMachines: first, canReach, fixedShards });
}

/** The current state of a sharded cluster's machines and replicas. */
export interface PlacementState {
  readonly machines: readonly { readonly id: MachineId; readonly isLeaving: boolean; readonly isPaused: boolean }[];
  /** The placement of the replicas that remain in their shards. */
  readonly table: PlacementTable;
  readonly moves: readonly Pick<ReplicaMove, "shard" | "replica" | "to" | "phase">[];
  /** Replicas that will be replaced unless they respond again. `rebuilds` lists the replacements in progress. */
  readonly missing: readonly Pick<MissingReplica, "shard" | "replica" | "machine" | "obstacle">[];
  readonly rebuilds: readonly Pick<Rebuild, "shard" | "from">[];
  readonly leaderMachines: LeaderMachines;
  readonly canReach: Reachability;
}

/**
 * Assigns each missing replica to a running machine that has capacity and that the shard's leader can reach. If there
 * is no such machine, the replica keeps its old assignment.
 */
export function placeMissingReplicas(
  rules: PlacementRules,
  { machines, table, missing, leaderMachines, canReach }: PlacementState,
): PlacementTable {
  if (missing.length === 0) return table;
  const availableMachines = machines.filter(({ isLeaving, isPaused }) => !isLeaving && !isPaused).map(({ id }) => id);
  const preferences = availableMachines.length === 0 ? undefined : machinePreferences(rules, availableMachines);
  const loads = new MachineLoads(rules, table);
  return table.map((hosts, shard) => {
    const repairedMachines = [...hosts];
    const lostReplicas = missing.filter((replica) => replica.shard === shard);
    const remainingMachines = withoutEmpty(
      hosts.filter((_, slot) => !lostReplicas.some(({ replica }) => slotOf(replica) === slot)),
    );
    const sender = remainingMachines.find((machine) => machine === leaderMachines[shard]) ?? remainingMachines[0];
    const holders = [...remainingMachines];
    for (const { replica, obstacle } of lostReplicas) {
      if (sender === undefined || (obstacle !== undefined && obstacle !== "room")) continue;
      const freeMachines = (preferences?.[shard] ?? availableMachines).filter(
        (to) => !hosts.includes(to) && !holders.includes(to) && loads.hasRoom(to) && canReach(sender, to),
      );
      const to = minByRanks(freeMachines, (machine) => [
        countInSameZone(rules, holders, machine),
        preferences === undefined ? loads.loadOf(machine) : 0,
      ]);
      if (to === undefined) continue;
      repairedMachines[slotOf(replica)] = to;
      holders.push(to);
      loads.add(to, 1);
    }
    return repairedMachines;
  });
}

/**
 * The placement that rebalancing aims for. A move continues if its destination is still wanted. Healing has priority: a
 * missing replica counts towards its replacement's machine, and nothing else in its shard moves.
 */
export function computeTargetPlacement(rules: PlacementRules, placementState: PlacementState): PlacementTable {
  const { machines, table, moves, missing, rebuilds, leaderMachines, canReach } = placementState;
  const remainingMachines = machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
  const fixedShards = [...missing, ...rebuilds].map(({ shard }) => shard);
  /** The placement after the continuing moves. A move always continues once its replica has stopped. */
  const withMoves = (from: PlacementTable, continuesTo: (to: MachineId, shard: number) => boolean) =>
    from.map((hosts, shard) =>
      hosts.map((machine, slot) => {
        const move = moves.find(
          (candidate) => candidate.shard === shard && slotOf(candidate.replica) === slot && candidate.phase !== "waits",
        );
        if (move === undefined) return machine;
        return move.phase === "stopped" || (!fixedShards.includes(shard) && continuesTo(move.to, shard))
          ? move.to
          : machine;
      }),
    );
  const startingTable = withMoves(placeMissingReplicas(rules, placementState), (to) =>
    remainingMachines.includes(to),
  ).map(withoutEmpty);
  // A machine with a missing replica only appears to be empty, because that replica is counted elsewhere.
  const suspectMachines = [...missing.map(({ machine }) => machine), ...rebuilds.map(({ from }) => from)];
  const canReceive: Reachability = (from, to) => !suspectMachines.includes(to) && canReach(from, to);
  const targetTable = computePlacement(
    rules,
    remainingMachines,
    startingTable,
    leaderMachines,
    canReceive,
    fixedShards,
  );
  return withMoves(table, (to, shard) => targetTable[shard]?.includes(to) === true).map((hosts, shard) =>
    fixedShards.includes(shard) ? hosts : assignWithFewestMoves(hosts, targetTable[shard] ?? []),
  );
}

export function countMovedReplicas(before: PlacementTable, after: PlacementTable): number {
  return after.flatMap((hosts, shard) => withoutEmpty(hosts).filter((machine) => !before[shard]?.includes(machine)))
    .length;
}

/**
 * How many replicas each placement strategy would move when one machine joins or leaves. The count is exact for the
 * cluster's own strategy and for `emptiest`, if all machines are up. For the other strategies it is an expected value.
 */
export function estimateMovesByStrategy(
  rules: PlacementRules,
  table: PlacementTable,
  before: readonly MachineId[],
  after: readonly MachineId[],
): Readonly<Record<Placement, number>> {
  const { count, replicaCount, placement: currentStrategy } = rules;
  const machineCount = Math.max(before.length, after.length);
  const countMoves = (placement: Placement) => {
    const strategyRules = { ...rules, placement };
    const startingTable =
      placement === currentStrategy ? table.map(withoutEmpty) : computePlacement(strategyRules, before);
    return countMovedReplicas(startingTable, computePlacement(strategyRules, after, startingTable));
  };
  const expected = {
    // On average, each machine of the larger cluster hosts an equal share of the replicas.
    ring: (count * replicaCount) / machineCount,
    // A hash modulo n and modulo n + 1 gives independent results.
    modulo: count * replicaCount * (1 - replicaCount / machineCount),
  };
  return { emptiest: countMoves("emptiest"), ...expected, [currentStrategy]: countMoves(currentStrategy) };
}

/**
 * Where modulo placement would put the replicas: on the initial machines (`previousTable`), and on `machines`
 * (`after`).
 */
export function computeModuloPlacements(
  rules: PlacementRules,
  machines: readonly MachineId[],
): { readonly before: FullPlacementTable; readonly after: FullPlacementTable } {
  const modulo: PlacementRules = { ...rules, placement: "modulo" };
  const previousTable = computePlacement(modulo);
  return { before: previousTable, after: computePlacement(modulo, machines, previousTable) };
}
