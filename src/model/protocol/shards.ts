/** A store of shards: several complete clusters that share machines, clients and a workload. */
import type { Address, ClientId, ReplicaId } from "../../base/ids.ts";
import { type Micros, seconds } from "../../base/units.ts";
import type { ItemPayload, Neighbour } from "./item.ts";

/** The number of a machine, in commands at the place of a replica's id. No machine has two copies of one shard. */
export type MachineId = ReplicaId;

/** The way to place copies: on the emptiest machine, on a ring of hashes, or, for comparison only, by a remainder. */
export type Placement = "emptiest" | "ring" | "modulo";

/** The way in which items are divided among shards: by the hash of their ids, or so that near items are together. */
type Sharding = "hash" | "nearness";

/**
 * The way in which a client chooses the copy of a shard that answers a read or search. If the nearest copy is silent,
 * "nearest" asks the others by turns, and "next" always the next one, as older versions did. "leastBusy" goes by the
 * time that earlier questions had to wait on each machine.
 */
export type Routing = "nearest" | "random" | "leastBusy" | "next";

/** Machines that may fail together: a rack or a data centre. A zone has no latency of its own. */
export interface StoreZone {
  readonly name: string;
  /** The zone's machines, also those that are still to join. */
  readonly machines: readonly MachineId[];
}

/** Configuration of a store of shards. The `cluster` in the same run configuration describes each shard. */
export interface ShardsConfig {
  /** Number of shards. It stays the same during a run, since an item never changes its shard. */
  readonly count: number;
  /** Number of machines, at least as many as a shard has copies. */
  readonly machines: number;
  readonly by: Sharding;
  /** Number of shards with the nearest centres that a search asks, if items are divided by nearness; undefined: all. */
  readonly nprobe?: number | undefined;
  readonly placement: Placement;
  /** Number of points that each machine has on the ring of hashes. */
  readonly virtualNodes: number;
  readonly routing: Routing;
  /** False: a search has no answer if one of the shards that it asks has no answer. */
  readonly partialAnswers: boolean;
  /** Time after which a copy that its leader does not hear is replaced by a new one; undefined: never. */
  readonly healAfter?: Micros | undefined;
  /** Largest number of copies up to which a machine takes more; undefined: any number. */
  readonly room?: number | undefined;
  /** The zones over which the copies of each shard are spread; undefined for a store without zones. */
  readonly zones?: readonly StoreZone[] | undefined;
}

/** The store of shards of a file that gives no keys. */
export const DEFAULT_SHARDS: ShardsConfig = {
  count: 6,
  machines: 6,
  by: "hash",
  placement: "emptiest",
  virtualNodes: 16,
  routing: "nearest",
  partialAnswers: true,
};

/** Time after which the stores that the page makes heal. */
export const PAGE_HEALS_AFTER = seconds(10);

/** Time after which a store replaces a silent copy; undefined if it never does. It takes a leader to miss one. */
export function healingTime(config: {
  readonly shards?: ShardsConfig | undefined;
  readonly cluster: { readonly mode: string };
}): Micros | undefined {
  return config.cluster.mode === "leaderless" ? undefined : config.shards?.healAfter;
}

/** The zone of a machine; undefined in a store without zones. */
export function zoneOf({ zones }: Pick<ShardsConfig, "zones">, machine: MachineId): StoreZone | undefined {
  return zones?.find(({ machines }) => machines.includes(machine));
}

/** The settings after `machine` has joined. Unless a zone names it, it joins that with the fewest `running` machines. */
export function withMachine(config: ShardsConfig, machine: MachineId, running: readonly MachineId[]): ShardsConfig {
  const { zones } = config;
  if (zones === undefined || zoneOf(config, machine) !== undefined) return config;
  const sizeOf = ({ machines }: StoreZone) => machines.filter((id) => running.includes(id)).length;
  const [smallest] = zones.toSorted((a, b) => sizeOf(a) - sizeOf(b));
  const grown = zones.map((zone) => (zone === smallest ? { ...zone, machines: [...zone.machines, machine] } : zone));
  return { ...config, zones: grown };
}

const LETTERS = 26;

/** The name of the shard with the number `slot`, as people see it: A, B... Z, AA, AB... */
export function shardName(slot: number): string {
  const last = String.fromCharCode(65 + (slot % LETTERS));
  return slot < LETTERS ? last : shardName(Math.floor(slot / LETTERS) - 1) + last;
}

/** The number of the shard with this name, from 0. */
export function shardNamed(name: string): number {
  return [...name].reduce((slot, letter) => (slot + 1) * LETTERS + letter.charCodeAt(0) - 65, -1);
}

/** The name of a machine that people see: `m1`. */
export function machineName(id: MachineId): string {
  return `m${id}`;
}

/** The phase of a copy's move to another machine. */
export type MovePhase =
  | "waits" // Another copy of the shard moves first, or the two machines do not reach each other.
  | "copies" // The disk is copied while the copy goes on working.
  | "handsOver" // The copy leads its shard and hands over to another copy.
  | "ready" // Everything is copied; the copy waits until the other copies of its shard are up and have caught up.
  | "stopped"; // The copy has stopped, and starts on the other machine once the rest of its disk is there.

/** A copy that has to move to another machine. */
export interface CopyMove {
  readonly shard: number;
  readonly copy: ReplicaId;
  readonly from: MachineId;
  readonly to: MachineId;
  readonly phase: MovePhase;
  /** Share of the copy's disk that is already on the new machine, from 0 to 1. */
  readonly done: number;
}

/** A report about the move of a copy. A move that is called off may begin again. */
export interface MoveNews extends Pick<CopyMove, "shard" | "copy" | "from" | "to"> {
  readonly at: Micros;
  readonly what: "begun" | "arrived" | "calledOff";
}

/** The machines that a new machine can reach in a divided network: those in no group, or else the largest group. */
export function sideToJoin(
  groups: readonly (readonly Address[])[],
  machines: readonly MachineId[],
): readonly MachineId[] {
  const rest = machines.filter((machine) => !groups.some((group) => group.includes(machine)));
  if (rest.length > 0) return rest;
  const sides = groups.map((group) => machines.filter((machine) => group.includes(machine)));
  const [largest = []] = sides.sort((a, b) => b.length - a.length || Math.max(...b) - Math.max(...a));
  return largest;
}

/** The machine of a copy at the instant `at`, from its present machine `now` and all moves that have ended. */
export function machineAt(
  arrived: readonly MoveNews[],
  { shard, copy }: Pick<MoveNews, "shard" | "copy">,
  at: Micros,
  now: MachineId,
): MachineId {
  return arrived.find((one) => one.shard === shard && one.copy === copy && one.at > at)?.from ?? now;
}

export interface FoundInShard extends Neighbour {
  readonly shard: number;
}

/** An item in a merged answer, with its fault. `now` is the true state of an outdated item when the answer came. */
export interface JudgedInShard extends FoundInShard {
  readonly fault?: "outdated" | "ghost";
  readonly now?: ItemPayload | undefined;
}

/**
 * A true nearest item that a merged answer lacks, and the reason: its shard did not answer or was not asked, the copy
 * that answered lacked the item, or an index missed the item. Only "missing" is a fault of a copy.
 */
export interface LackedItem {
  readonly id: string;
  readonly shard: number;
  readonly why: "silent" | "notAsked" | "missing" | "skipped";
}

/** An item, and the shard to which it belongs. */
export type LivingItem = Pick<FoundInShard, "id" | "shard">;

/** One shard in the report on a search, in a store that divides items by nearness. */
export interface NearShard {
  readonly shard: number;
  /** Number of items in the shard at the time of the search. */
  readonly items: number;
  /** Number of the true nearest items that are in this shard. */
  readonly nearest: number;
}

/** One search in a store of shards, once each shard has answered or was given up. */
export interface MergedAnswer {
  readonly number: number;
  readonly client: ClientId;
  readonly askedAt: Micros;
  readonly endedAt: Micros;
  /** Number of asked shards that answered: all, some (if partial answers are on), or none. "skipped": never asked. */
  readonly outcome: "whole" | "partial" | "none" | "skipped";
  /** The nearest of all items that the asked copies sent, the nearest first. */
  readonly neighbours: readonly JudgedInShard[];
  /** True nearest items that the answer lacks; like `truth` and `recall`, undefined without an observer. */
  readonly missing?: readonly LackedItem[];
  /** The true nearest items of all shards at the time of asking, the nearest first. */
  readonly truth?: readonly LivingItem[];
  /** Share of the true nearest items that the answer has, from 0 to 1, at the time of asking. */
  readonly recall?: number;
  /** All shards, the nearest centre first, if items are divided by nearness and there is an observer. */
  readonly near?: readonly NearShard[];
  /** The answer of each asked shard, in the order of the shards. */
  readonly parts: readonly {
    readonly shard: number;
    readonly outcome: "answered" | "silent" | "skipped";
    readonly endedAt: Micros;
    /** The copies of the shard that were asked: a second copy if the first one took long. */
    readonly asked: readonly { readonly copy: ReplicaId; readonly at: Micros }[];
  }[];
}

/** The share of all items that searches of some shards look at, and of the true nearest items that they find. */
export interface Probe {
  readonly read: number;
  readonly recall: number;
}

/** Share of the store's items in the shards that a search asked, from 0 to 1; always 1 if items are divided by hash. */
export function shareAsked({ near = [], parts }: Pick<MergedAnswer, "near" | "parts">): number {
  const all = near.reduce((sum, { items }) => sum + items, 0);
  const asked = near.filter(({ shard }) => parts.some((part) => part.shard === shard));
  return all === 0 ? 1 : asked.reduce((sum, { items }) => sum + items, 0) / all;
}

/**
 * The results that these searches would have without faults if they asked only the nearest shard, the nearest two, and
 * so on up to all: the mean share of items looked at, and of the true nearest items found.
 */
export function probeResults(answers: readonly Pick<MergedAnswer, "near">[]): readonly Probe[] {
  const surveys = answers.flatMap(({ near }) => (near === undefined ? [] : [near]));
  const total = (shards: readonly NearShard[], of: "items" | "nearest") =>
    shards.reduce((sum, shard) => sum + shard[of], 0);
  const mean = (asked: number, of: "items" | "nearest") => {
    const shares = surveys.map((near) => total(near.slice(0, asked), of) / Math.max(1, total(near, of)));
    return shares.reduce((sum, share) => sum + share, 0) / surveys.length;
  };
  return (surveys[0] ?? []).map((_, at) => ({ read: mean(at + 1, "items"), recall: mean(at + 1, "nearest") }));
}

/** Number of the clients' searches of a store of shards, by quality. */
export interface StoreService {
  readonly right: number;
  /** Number of searches that every shard answered, but something in the answer was old, deleted or missing. */
  readonly wrong: number;
  /** Number of searches without an answer from some shards: the answer comes from the other shards. */
  readonly partial: number;
  readonly none: number;
}

/** The steps of a turn in a restart of all machines. "spares": every next turn would stop a shard, so none begins. */
export type RestartPhase = "handsOver" | "stops" | "down" | "catchesUp" | "spares";

/** Longest time for which a restart of all machines waits before a turn. Then it is given up. */
export const RESTART_PATIENCE = seconds(30);
