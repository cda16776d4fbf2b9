/** The copies that would move if a machine joined or left a store. Nothing moves until a person confirms it. */
import { MAX_REPLICAS, replicaId, slotOf } from "../../base/ids.ts";
import { type ClusterConfig, MAX_INTERFACE_REPLICAS, type RunConfig } from "../../model/protocol/config.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { isStaying } from "../../model/protocol/healing.ts";
import {
  copiesToMove,
  healedTable,
  type Reaches,
  type Standing,
  type Table,
  wantedTable,
} from "../../model/protocol/placement.ts";
import {
  type CopyMove,
  type MachineId,
  type Placement,
  type ShardsConfig,
  sideToJoin,
  withMachine,
} from "../../model/protocol/shards.ts";
import type { Supposed } from "../store/interfaceState.ts";

/** A copy that would be made on the machine `to`, in the place of a missing one on the machine `from`. */
export type NewCopy = Pick<CopyMove, "shard" | "from" | "to">;

/** The effects of adding or removing one machine. */
export interface MachinePlan {
  readonly machine: MachineId;
  readonly joins: boolean;
  /** The copies that would move because of the change. */
  readonly moves: readonly CopyMove[];
  /** The missing copies that a machine which joins would take. */
  readonly takes: readonly NewCopy[];
  /** The settings of the store afterwards, with the zone of a machine that joins. */
  readonly config: ShardsConfig;
  /** Number of all copies in the store. */
  readonly copies: number;
  /** Number of copies that would move under each rule of placement; an average for rules that are not in use. */
  readonly moved: Readonly<Record<Placement, number>>;
}

/** True when the machine can be removed: it is not already leaving, and the others have room for all copies. */
export function canLeave(
  store: Pick<StoreFrame, "machines" | "config"> | undefined,
  cluster: Pick<ClusterConfig, "replicaCount"> | undefined,
  machine: MachineId,
): boolean {
  const staying = store?.machines.filter(({ isLeaving }) => !isLeaving) ?? [];
  if (store === undefined || cluster === undefined || !staying.some(({ id }) => id === machine)) return false;
  const { count, room = count } = store.config;
  return (staying.length - 1) * Math.min(room, count) >= count * cluster.replicaCount;
}

/** True when another machine can be added: the page has room for it, and machine numbers are left. */
export function canJoin({ machines, lastMachine }: Pick<StoreFrame, "machines" | "lastMachine">): boolean {
  return machines.length < MAX_INTERFACE_REPLICAS && lastMachine < MAX_REPLICAS;
}

/** Returns a function that tells if copies can move between two machines. `joining` is a machine to be added. */
function reachesIn({ machines, cuts, groups }: StoreFrame, joining: MachineId | undefined): Reaches {
  const up = new Set(machines.filter(({ isUp }) => isUp).map(({ id }) => id));
  const cut = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  const beside = sideToJoin(
    groups,
    machines.map(({ id }) => id),
  );
  return (from, to) => {
    if (from === joining || to === joining)
      return [from, to].every((id) => id === joining || (up.has(id) && beside.includes(id)));
    return up.has(from) && up.has(to) && !cut.has(`${from} ${to}`) && !cut.has(`${to} ${from}`);
  };
}

/** The places of the copies that stay in their shards. */
function stayingTable({ shards, rebuilds }: StoreFrame): Table {
  return shards.map(({ copies }, shard) => {
    const rebuild = rebuilds.find((one) => one.shard === shard);
    return copies.map(({ machine, membership }, slot) =>
      isStaying(replicaId(slot + 1), membership, rebuild) ? machine : undefined,
    );
  });
}

/** The state of a store as the placement needs it. `joining` is a machine to be added. */
export function standingIn(store: StoreFrame, joining?: MachineId): Standing {
  const { machines, moves, missing, rebuilds, shards } = store;
  const added = joining === undefined ? [] : [{ id: joining, isLeaving: false, isPaused: false }];
  return {
    machines: [...machines, ...added],
    table: stayingTable(store),
    moves,
    missing,
    rebuilds,
    leads: shards.map(({ copies, leader }) => leader && copies[slotOf(leader)]?.machine),
    reaches: reachesIn(store, joining),
  };
}

/** The new copies by which `table` becomes `healed`. */
export function newCopiesIn(table: Table, healed: Table): readonly NewCopy[] {
  return table.flatMap((places, shard) =>
    places.flatMap((from, slot) => {
      const to = healed[shard]?.[slot];
      return from === undefined || to === undefined || to === from ? [] : [{ shard, from, to }];
    }),
  );
}

/** The last plan, kept because it takes time to compute. `key` contains everything on which it depends. */
let made: { readonly key: string; readonly plan: MachinePlan } | undefined;

/** The effects of adding or removing the machine that a person is considering; undefined if that is not possible. */
export function machinePlanOf(
  store: StoreFrame,
  config: RunConfig,
  supposed: Supposed | undefined,
): MachinePlan | undefined {
  if (supposed === undefined || supposed.what === "dies" || supposed.what === "dark") return undefined;
  const before = store.machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
  const joins = supposed.what === "joins";
  if (joins && !canJoin(store)) return undefined;
  const machine = joins ? replicaId(store.lastMachine + 1) : supposed.machine;
  const after = joins ? [...before, machine] : before.filter((id) => id !== machine);
  const { replicaCount } = config.cluster;
  if (joins ? after.length < replicaCount : !canLeave(store, config.cluster, machine)) return undefined;
  const now = standingIn(store, joins ? machine : undefined);
  const { table, leads } = now;
  const { moves: known, cuts, groups, rebuilds } = store;
  const missing = store.missing.map(({ givenUpAt: _, ...copy }) => copy);
  const standing = store.machines.map(({ id, isUp, isLeaving, isPaused }) => [id, isUp, isLeaving, isPaused]);
  const ways = known.map(({ shard, copy, to, phase }) => [shard, copy, to, phase]);
  const key = JSON.stringify([
    config.seed,
    joins,
    machine,
    table,
    leads,
    store.config,
    standing,
    ways,
    cuts,
    groups,
    missing,
    rebuilds,
  ]);
  if (made?.key === key) return made.plan;
  const running = store.machines.filter(({ isUp, isLeaving }) => isUp && !isLeaving).map(({ id }) => id);
  const settings = joins ? withMachine(store.config, machine, running) : store.config;
  const placing = { ...settings, seed: config.seed, copies: replicaCount };
  const machines = now.machines.map((one) => ({ ...one, isLeaving: one.isLeaving || (!joins && one.id === machine) }));
  const wanted = wantedTable(placing, { ...now, machines });
  const takes = newCopiesIn(table, healedTable(placing, { ...now, machines })).filter(({ to }) => to === machine);
  const moves = table.flatMap((copies, shard) =>
    copies.flatMap((from, slot): readonly CopyMove[] => {
      if (from === undefined) return [];
      const to = wanted[shard]?.[slot] ?? from;
      // A copy that has already stopped for its present move completes that move in any case.
      const isKnown = known.some(
        (one) => one.shard === shard && slotOf(one.copy) === slot && (one.to === to || one.phase === "stopped"),
      );
      return to === from || isKnown ? [] : [{ shard, copy: replicaId(slot + 1), from, to, phase: "waits", done: 0 }];
    }),
  );
  const moved = { ...copiesToMove(placing, table, before, after), [placing.placement]: moves.length };
  const plan = { machine, joins, moves, takes, config: settings, copies: table.length * replicaCount, moved };
  made = { key, plan };
  return plan;
}
