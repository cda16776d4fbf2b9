/** Types for a sharded cluster: several replica groups that share machines, clients and a workload. */
import { type Address, type ClientId, MAX_REPLICAS, type ReplicaId, replicaId, slotOf } from "../../../base/ids.ts";
import { type Micros, seconds } from "../../../base/units.ts";
import type { ItemPayload, Neighbour } from "../item.ts";

/** A machine's id, which commands use in place of a replica id. A machine never hosts two replicas of one shard. */
export type MachineId = ReplicaId;

/** The placement strategy: the emptiest machine, consistent hashing, or modulo hashing (for comparison only). */
export const PLACEMENTS = ["emptiest", "ring", "modulo"] as const;
export type Placement = (typeof PLACEMENTS)[number];

/** The way in which items are divided among shards: by the hash of their ids, or so that near items are together. */
type Sharding = "hash" | "nearness";

/**
 * How a client picks a shard's replica for a read. If the nearest replica is silent, "nearest" rotates among the
 * others, and "next" always uses the next replica. "leastBusy" uses the queueing delay of earlier reads on each
 * machine.
 */
export type Routing = "nearest" | "random" | "leastBusy" | "next";

/** Machines that may fail together: a rack or a data centre. A zone has no latency of its own. */
export interface MachineZone {
  readonly name: string;
  /** The zone's machines, also those that are still to join. */
  readonly machines: readonly MachineId[];
}

/** Configuration of a sharded cluster. The `cluster` in the same run configuration describes each shard. */
export interface ShardsConfig {
  /** Number of shards. It stays the same during a run, since an item never changes its shard. */
  readonly count: number;
  /** The number of machines; at least the number of replicas per shard. */
  readonly machines: number;
  readonly by: Sharding;
  /** Number of shards with the nearest centres that a search asks, if items are divided by nearness; undefined: all. */
  readonly nprobe?: number | undefined;
  /** True: every shard has some items, and the workload's writes go to the shards in turn. */
  readonly evenLoad?: boolean | undefined;
  readonly placement: Placement;
  /** Number of points that each machine has on the ring of hashes. */
  readonly virtualNodes: number;
  readonly routing: Routing;
  /** False: a search has no answer if one of the shards that it asks has no answer. */
  readonly partialAnswers: boolean;
  /** A search silently leaves out a shard once its client has reached no replica for this long. Undefined: never. */
  readonly omitAfter?: Micros | undefined;
  /** A replica is replaced after its leader has not heard from it for this long. Undefined disables healing. */
  readonly healAfter?: Micros | undefined;
  /** A machine's capacity in replicas; unlimited if undefined. */
  readonly room?: number | undefined;
  /** The zones across which each shard's replicas are spread, if any. */
  readonly zones?: readonly MachineZone[] | undefined;
}

export const MAX_SHARDS = 200;

/** The defaults for options that a scenario file omits. */
export const DEFAULT_SHARDS: ShardsConfig = {
  count: 6,
  machines: 6,
  by: "hash",
  placement: "emptiest",
  virtualNodes: 16,
  routing: "nearest",
  partialAnswers: true,
};

/** The `healAfter` of sharded clusters that the page creates. */
export const UI_REPAIR_DELAY = seconds(10);

/** Spreads machines evenly over `count` zones named "a", "b" and so on. Each zone gets consecutive machines. */
export function spreadOverZones(machines: readonly MachineId[], count: number): readonly MachineZone[] {
  return Array.from({ length: count }, (_zone, zone) => ({
    name: shardName(zone).toLowerCase(),
    machines: machines.filter((_id, slot) => Math.floor((slot * count) / machines.length) === zone),
  }));
}

/** The zone of a machine; undefined in a sharded cluster without zones. */
export function zoneOf({ zones }: Pick<ShardsConfig, "zones">, machine: MachineId): MachineZone | undefined {
  return zones?.find(({ machines }) => machines.includes(machine));
}

/**
 * The settings after `machine` has joined. Unless a zone lists it, it joins the zone with the fewest `running`
 * machines.
 */
export function withMachine(config: ShardsConfig, machine: MachineId, running: readonly MachineId[]): ShardsConfig {
  const { zones } = config;
  if (zones === undefined || zoneOf(config, machine) !== undefined) return config;
  const sizeOf = ({ machines }: MachineZone) => machines.filter((id) => running.includes(id)).length;
  const [smallest] = zones.toSorted((a, b) => sizeOf(a) - sizeOf(b));
  const updatedZones = zones.map((zone) =>
    zone === smallest ? { ...zone, machines: [...zone.machines, machine] } : zone,
  );
  return { ...config, zones: updatedZones };
}

/** The zones without the machines that {@link withMachine} has added. */
export function withoutAddedMachines(config: ShardsConfig): ShardsConfig {
  const zones = config.zones?.map((zone) => ({
    ...zone,
    machines: zone.machines.filter((id) => id <= config.machines),
  }));
  return zones === undefined ? config : { ...config, zones };
}

// The phones' worker includes this code, and Safari 16 has no lookbehind assertions.
const REPLICA_NAME = /\br([1-9]\d?)(?![\w-])/;
/** Matched first, so that the end of an id such as `tent-r2` is not taken for a name. */
const HYPHENATED_SUFFIX = /-\w+/;
const STANDALONE_REPLICA_NAME = new RegExp(`(?:^|[^-])${REPLICA_NAME.source}`);
/** A quotation lasts to the last closing mark, because users' text may contain such marks itself. */
const QUOTATION_OR_REPLICA_NAME = new RegExp(`“.*”|".*"|${HYPHENATED_SUFFIX.source}|${REPLICA_NAME.source}`, "gs");

/** Quotes an id or a name that a user has chosen, if a reader or {@link renameReplicas} could take it for a replica. */
export function quoteIfAmbiguous(text: string): string {
  return STANDALONE_REPLICA_NAME.test(text) ? `“${text}”` : text;
}

/**
 * Replaces names such as `r2` in a message about one shard, except in quoted text. A replica for which `rename` has no
 * name keeps its own.
 */
export function renameReplicas(message: string, rename: (id: ReplicaId) => string | undefined): string {
  return message.replace(QUOTATION_OR_REPLICA_NAME, (name, ordinal: string | undefined) =>
    ordinal === undefined || Number(ordinal) > MAX_REPLICAS ? name : (rename(replicaId(Number(ordinal))) ?? name),
  );
}

const LETTERS = 26;

/** The name of the shard with the number `slot`, as users see it: A, B... Z, AA, AB... */
export function shardName(slot: number): string {
  const last = String.fromCharCode(65 + (slot % LETTERS));
  return slot < LETTERS ? last : shardName(Math.floor(slot / LETTERS) - 1) + last;
}

/** The number of the shard with this name, from 0. */
export function shardNamed(name: string): number {
  return [...name].reduce((slot, letter) => (slot + 1) * LETTERS + letter.charCodeAt(0) - 65, -1);
}

/** The name of a machine that users see: `m1`. */
export function machineName(id: MachineId): string {
  return `m${id}`;
}

/** The phase of a replica's move to another machine. */
export type MovePhase =
  | "waits" // Another replica of the shard moves first, or the two machines cannot reach each other.
  | "copies" // The disk is being copied while the replica keeps running.
  | "handsOver" // The replica is transferring its leadership.
  | "ready" // The disk is copied. The move waits until the shard's other replicas are up and have caught up.
  | "stopped"; // The replica has stopped, and starts on the new machine once the remaining changes arrive.

export interface ReplicaMove {
  readonly shard: number;
  readonly replica: ReplicaId;
  readonly from: MachineId;
  readonly to: MachineId;
  readonly phase: MovePhase;
  /** The share of the disk that has been copied, from 0 to 1. */
  readonly fractionDone: number;
}

/** A progress event for a replica move. A cancelled move may start again. */
export interface MoveEvent extends Pick<ReplicaMove, "shard" | "replica" | "from" | "to"> {
  readonly at: Micros;
  readonly stage: "begun" | "arrived" | "calledOff";
}

/** The machines that a new machine can reach in a divided network: those in no group, or else the largest group. */
export function sideToJoin(
  groups: readonly (readonly Address[])[],
  machines: readonly MachineId[],
): readonly MachineId[] {
  const unlistedMachines = machines.filter((machine) => !groups.some((group) => group.includes(machine)));
  if (unlistedMachines.length > 0) return unlistedMachines;
  const sides = groups.map((group) => machines.filter((machine) => group.includes(machine)));
  const [largest = []] = sides.sort((a, b) => b.length - a.length || Math.max(...b) - Math.max(...a));
  return largest;
}

/** A replica's machine at the time `at`, derived from `currentMachine` and the completed moves. */
export function machineAt(
  arrivals: readonly MoveEvent[],
  { shard, replica }: Pick<MoveEvent, "shard" | "replica">,
  at: Micros,
  currentMachine: MachineId,
): MachineId {
  return (
    arrivals.find((event) => event.shard === shard && event.replica === replica && event.at > at)?.from ??
    currentMachine
  );
}

/** What the replicas of one shard are called on the page. */
export interface ShardNames {
  /** One name for each replica, at the playhead. Empty if the replicas keep their own names. */
  readonly names: readonly string[];
  /** The moves of these replicas to other machines, oldest first. */
  readonly moves: readonly MoveEvent[];
}

/** The name that a replica had at `at`, when it may have been on another machine. */
export function nameReplicaAt({ names, moves }: ShardNames, id: ReplicaId, at: Micros): string | undefined {
  const last = moves.findLast(({ replica }) => replica === id);
  return last === undefined ? names[slotOf(id)] : machineName(machineAt(moves, last, at, last.to));
}

export interface FoundInShard extends Neighbour {
  readonly shard: number;
}

/**
 * An item in a merged answer, with its fault. `latestPayload` is the true state of an outdated item when the answer
 * came.
 */
export interface JudgedInShard extends FoundInShard {
  readonly fault?: "outdated" | "ghost";
  readonly latestPayload?: ItemPayload | undefined;
}

/**
 * A true nearest item that a merged answer missed, with the cause: its shard did not answer or was not queried, the
 * replica did not have the item or had not made it searchable, or an index skipped it. Only "missing" indicates lag.
 */
export interface MissedNeighbour {
  readonly id: string;
  readonly shard: number;
  readonly why: "silent" | "omitted" | "notAsked" | "missing" | "unsearchable" | "skipped";
}

export type ItemInShard = Pick<FoundInShard, "id" | "shard">;

/** One shard in the report on a search, in a sharded cluster that divides items by nearness. */
export interface NearShard {
  readonly shard: number;
  /** Number of items in the shard at the time of the search. */
  readonly items: number;
  /** Number of the true nearest items that are in this shard. */
  readonly nearest: number;
}

/** The result of one search in a sharded cluster, once every queried shard has answered or timed out. */
export interface MergedAnswer {
  readonly searchNumber: number;
  readonly client: ClientId;
  readonly startedAt: Micros;
  readonly endedAt: Micros;
  /** Number of asked shards that answered: all, some (if partial answers are on), or none. "skipped": never asked. */
  readonly outcome: "whole" | "partial" | "none" | "skipped";
  /** The nearest items across all replies, nearest first. */
  readonly neighbours: readonly JudgedInShard[];
  /** True nearest items that the answer lacks; like `trueNearest` and `recall`, undefined without an observer. */
  readonly missing?: readonly MissedNeighbour[];
  /** The true nearest items of all shards at the time of asking, the nearest first. */
  readonly trueNearest?: readonly ItemInShard[];
  /** Share of the true nearest items that the answer has, from 0 to 1, at the time of asking. */
  readonly recall?: number;
  /** All shards, the nearest centre first, if items are divided by nearness and there is an observer. */
  readonly near?: readonly NearShard[];
  /** The answer of each asked shard, in the order of the shards. */
  readonly parts: readonly {
    readonly shard: number;
    /** The client is not told of an "omitted" shard, so the answer still counts as whole. */
    readonly outcome: "answered" | "silent" | "skipped" | "omitted";
    readonly endedAt: Micros;
    /** The shard's replicas that were queried, including hedged reads. */
    readonly queriedReplicas: readonly { readonly replica: ReplicaId; readonly at: Micros }[];
  }[];
}

/** The share of all items that searches of some shards look at, and of the true nearest items that they find. */
export interface ProbeCoverage {
  readonly fractionRead: number;
  readonly recall: number;
}

/** Share of the store's items in the shards that a search asked, from 0 to 1; always 1 if items are divided by hash. */
export function shareOfItemsSearched({ near = [], parts }: Pick<MergedAnswer, "near" | "parts">): number {
  const totalItems = near.reduce((sum, { items }) => sum + items, 0);
  const queriedShards = near.filter(({ shard }) =>
    parts.some((part) => part.shard === shard && part.outcome !== "omitted"),
  );
  return totalItems === 0 ? 1 : queriedShards.reduce((sum, { items }) => sum + items, 0) / totalItems;
}

/**
 * The results that these searches would have without faults if they asked only the nearest shard, the nearest two, and
 * so on up to all: the mean share of items looked at, and of the true nearest items found.
 */
export function probeResults(answers: readonly Pick<MergedAnswer, "near">[]): readonly ProbeCoverage[] {
  const surveys = answers.flatMap(({ near }) => (near === undefined ? [] : [near]));
  const total = (shards: readonly NearShard[], field: "items" | "nearest") =>
    shards.reduce((sum, shard) => sum + shard[field], 0);
  const mean = (queriedCount: number, field: "items" | "nearest") => {
    const shares = surveys.map(
      (survey) => total(survey.slice(0, queriedCount), field) / Math.max(1, total(survey, field)),
    );
    return shares.reduce((sum, share) => sum + share, 0) / surveys.length;
  };
  return (surveys[0] ?? []).map((_, index) => ({
    fractionRead: mean(index + 1, "items"),
    recall: mean(index + 1, "nearest"),
  }));
}

export interface ShardedSearchCounts {
  readonly right: number;
  /** Number of searches that every shard answered, but something in the answer was old, deleted or missing. */
  readonly wrong: number;
  /** The part of `wrong` that only lacked items which an approximate index or the choice of shards had missed. */
  readonly inexact: number;
  /** Number of searches without an answer from some shards: the answer comes from the other shards. */
  readonly partial: number;
  readonly none: number;
}

/**
 * The phases of one step of a rolling restart. "spares" means that it is waiting, because stopping any further machine
 * would stop a shard.
 */
export type RestartPhase = "handsOver" | "stops" | "down" | "catchesUp" | "spares";

/** How long a rolling restart waits for its next step before it gives up. */
export const ROLLING_RESTART_TIMEOUT = seconds(30);

/** A rolling restart that has ended. */
export interface RestartSpan {
  readonly from: Micros;
  readonly to: Micros;
  /** False if the restart was cancelled or abandoned, or skipped a machine. */
  readonly isComplete: boolean;
}

/** Counts of writes, over all shards. */
export interface WriteLossCounts {
  /** Writes that their clients experienced as failures. */
  readonly failed: number;
  /** Acknowledged writes that are lost or doomed. */
  readonly lost: number;
  readonly lostAfterTimeout: number;
}
