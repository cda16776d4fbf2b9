/** The state that a sharded cluster has besides its shards, and each shard's configuration. */

import { createHash, type HashState } from "../../base/hash.ts";
import { type LogIndex, type ReplicaId, replicaId, replicaIds, type Term } from "../../base/ids.ts";
import { nextUint32, type RngState, rngStream, StreamKind } from "../../base/rng.ts";
import { type Micros, micros, NEVER, ZERO } from "../../base/units.ts";
import { createWorkload, type Workload } from "../client/workload.ts";
import { type ControllerGroup, createControllerGroup } from "../cluster/controllerGroup.ts";
import { type ClusterState, catalogueOf } from "../cluster/state.ts";
import type { LifecycleRequest } from "../cluster/world.ts";
import type { Link } from "../network/link.ts";
import { networkWithoutLinks } from "../network/network.ts";
import { createRequestAccount, type RequestAccount } from "../observers/requests/requestAccount.ts";
import type { Command, CommandProblem, RandomFaultPlan, TimedCommand } from "../protocol/commands.ts";
import type { RunConfig } from "../protocol/config/config.ts";
import { repairDelayOf } from "../protocol/config/effectiveConfig.ts";
import type { ControllerGroupView } from "../protocol/controller/controller.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { IgnoredCommand } from "../protocol/ignoredCommands.ts";
import type { RestartPlan } from "../protocol/membership/membership.ts";
import type { JudgedNeighbour } from "../protocol/search/searchComparison.ts";
import type { Rebuild, RebuildEvent } from "../protocol/shards/healing.ts";
import { computePlacement } from "../protocol/shards/placement.ts";
import { machinesOfShard, type PlacementTable } from "../protocol/shards/placementTable.ts";
import type {
  MachineId,
  MergedAnswer,
  MoveEvent,
  MovePhase,
  RestartPhase,
  RestartSpan,
  ShardedSearchCounts,
  WriteLossCounts,
} from "../protocol/shards/shards.ts";
import { networkForShard } from "./commandTranslation.ts";
import { MIN_ITEMS_PER_SHARD } from "./evenLoad.ts";
import { createShardingScheme, type ShardingScheme, shardOfItem, splitDataset } from "./itemSharding.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import { createMachine } from "./machines.ts";
import type { OmissionState } from "./omittedShards.ts";
import { createRouting, type RoutingState } from "./replicaSelection.ts";
import { createRouter, type RouterState } from "./scatterGather.ts";

export interface Move {
  readonly shard: number;
  readonly replica: ReplicaId;
  readonly from: MachineId;
  readonly to: MachineId;
  phase: Exclude<MovePhase, "waits">;
  /** Bytes left to send, and total bytes. Both include data written during the move. */
  bytesLeft: number;
  total: number;
  /** True once the whole disk was sent. The bytes that remain were written meanwhile. */
  isCopied: boolean;
  /** Number of bytes that arrive at time `nextAt`; undefined if none are on their way. */
  bytesInFlight: number | undefined;
  /** Number of chunks that may be under way at once, where copying is pipelined. */
  window: number;
  readonly outboundLink: Link;
  readonly returnLink: Link;
  /** Time at which the move continues. */
  nextAt: Micros;
  /** True if the move waits for something else in the sharded cluster. */
  isWaiting: boolean;
  /** Time of the last progress or command, from which the time that the move has waited is counted. */
  waitsFrom: Micros;
  /** The replicas already tried as the new leader. The list resets once all have been tried. */
  triedLeaders: readonly ReplicaId[];
  /** The shard's commit index when the replica became ready to stop. */
  committed: LogIndex | undefined;
}

/** What healing has learned from polling one shard's leaders. */
export interface LeaderContacts {
  /** When a leader last heard from each replica, by slot. */
  readonly heardAt: Micros[];
  /** The leader's term at the last poll, and since when a majority or the controller has been replying to that leader. */
  term: Term | undefined;
  leaderSince: Micros | undefined;
  /** The voters that a leader in office has failed to hear. */
  silentVoters: readonly ReplicaId[];
}

interface RepairState {
  /** When the shards are next polled; {@link NEVER} without healing. */
  nextAt: Micros;
  readonly leaderContacts: readonly LeaderContacts[];
  /** The replacements in progress, at most one for each shard. */
  rebuilds: readonly Rebuild[];
  /** The replacements that have become voters, oldest first. */
  readonly rebuilt: RebuildEvent[];
  /** A fingerprint of the missing replicas and replacements at the last poll. A change triggers rebalancing. */
  damage: string;
  readonly joinedAt: Map<MachineId, Micros>;
}

export interface RollingRestartState {
  readonly plan: RestartPlan;
  readonly startedAt: Micros;
  /** The counts at `startedAt`. Only frames read them. */
  readonly initialLosses: WriteLossCounts;
  /** The machines that have yet to restart. `batch` is the current batch. */
  pendingMachines: readonly MachineId[];
  batch: readonly MachineId[];
  /** The machines that the rolling restart has stopped itself, and that have not crashed since. */
  stopped: readonly MachineId[];
  isCancelled?: true;
  phase: RestartPhase;
  /** When the restart began or last made progress. Its timeout counts from this time. */
  waitsFrom: Micros;
  /** The commands of this phase that are still to be given. */
  pendingCommands: readonly Command[];
  /** For each shard, the log index that its restarted replicas must reach. */
  targets: { target: LogIndex | undefined }[];
  nextAt: Micros;
}

/** A command that the sharded cluster gives itself. */
export interface InternalCommand extends Pick<TimedCommand, "shard" | "starts" | "ends"> {
  readonly command: Command;
}

interface RandomFaultsState {
  plan: RandomFaultPlan | undefined;
  /** When the next target is drawn. */
  nextAt: Micros;
  /** The number of targets that the plan has hit. A zone counts once. */
  faultCount: number;
  /** The id of the last random fault. These ids are negative, so they differ from a script's fault ids. */
  lastFault: number;
  /** Faults and their ends, earliest first. The ends still happen after the plan has stopped. */
  pending: readonly (InternalCommand & { readonly at: Micros })[];
  /** The newest faults and ends that took effect. Only frames read them. */
  recent: readonly (TimedCommand & { readonly isRandom: true })[];
}

/** The state that a sharded cluster has besides its shards, as plain data. */
export interface ShardedState extends OmissionState {
  config: ShardedConfig;
  now: Micros;
  /** The current machine of each replica. */
  table: PlacementTable;
  /** The target machine of each replica. It differs from `table` during rebalancing. */
  targetTable: PlacementTable;
  /** The moves in progress, at most one for each shard, in the order of the shards. */
  moves: readonly Move[];
  movesBegun: number;
  /** The moves that have ended, in the order of time. */
  readonly completedMoves: MoveEvent[];
  readonly repair: RepairState;
  readonly randomFaults: RandomFaultsState;
  /** The controller's members, and how they were at the last review; undefined if the controller is separate. */
  readonly controllerGroup: ControllerGroup | undefined;
  controllerView: ControllerGroupView | undefined;
  restarts: RollingRestartState | undefined;
  lastRestart: (RestartSpan & Pick<RollingRestartState, "initialLosses">) | undefined;
  /** The shards of the copies that `evenLoad` adds and, if items are divided by nearness, of new items, by id. */
  readonly pinnedShards: Map<string, number>;
  readonly workload: Workload;
  /** The hash of cluster-level events: requests, merged answers and moves. */
  readonly hash: HashState;
  readonly commands: TimedCommand[];
  /** The `commands` that had no effect. */
  readonly ignoredCommands: IgnoredCommand[];
  /** Positions in `commands` of zone commands whose machine turned out not to be in the zone. */
  readonly skippedCommands: Set<number>;
  readonly router: RouterState;
  readonly routing: RoutingState;
  readonly selectors: { readonly rng: RngState; readonly targetByLabel: Map<number, MachineId> };
  /** Searches that have ended, the newest last. */
  readonly answers: MergedAnswer[];
  /** The last search that lacked a shard. */
  lastIncompleteSearch: MergedAnswer | undefined;
  /** The newest ended search that a command sent. */
  lastUserSearch?: MergedAnswer;
  /** The true nearest items when a command last sent a search, and that search's number. Only the page reads them. */
  commandedTruth?: { readonly number: number; readonly trueNearest: readonly JudgedNeighbour[] };
  searchCounts: ShardedSearchCounts;
  /** The account of whole searches. Each shard's monitor sees only its own part of a search. */
  readonly mergedRequests: RequestAccount;
  /** For each shard, when its writes were acknowledged, covering at least the last second. */
  readonly savedAt: readonly Micros[][];
}

export interface ShardedWorld {
  readonly state: ShardedState;
  readonly clusters: readonly ClusterState[];
  readonly scheme: ShardingScheme;
  readonly onMove?: ((event: MoveEvent) => void) | undefined;
  /** Called for each progress event of a replica's replacement. */
  readonly onRebuild?: ((event: RebuildEvent) => void) | undefined;
  /** Called with the reason when a command is ignored or abandoned. */
  readonly onIgnored?: ((command: Command, problem: CommandProblem) => void) | undefined;
}

/** Instructions for the host to start and stop replicas of one shard. */
export interface ShardLifecycle {
  readonly shard: number;
  readonly requests: readonly LifecycleRequest[];
}

/** With `evenLoad`, each shard's items are a pool of their own, and the workload writes to the pools in turn. */
function createSharedWorkload(
  config: ShardedConfig,
  dataset: DatasetContent,
): Pick<ShardedState, "workload" | "pinnedShards"> {
  const { seed, shards, workload } = config;
  const parts = shards.evenLoad ? splitDataset(dataset, createShardingScheme(config, dataset)) : [dataset];
  const pools = parts.map((part) => ({
    items: catalogueOf(part, workload.embedding),
    initialCount: part.initialCount,
  }));
  const pins = parts.flatMap(({ items }, shard) =>
    items.slice(0, MIN_ITEMS_PER_SHARD).map(({ id }) => [id, shard] as const),
  );
  return { workload: createWorkload(seed, workload, pools), pinnedShards: new Map(parts.length > 1 ? pins : []) };
}

/** The state of a sharded cluster before its first event. All shards together have the workload of one cluster. */
export function createShardedState(config: ShardedConfig, dataset: DatasetContent): ShardedState {
  const { seed, shards, cluster, workload } = config;
  const table = computePlacement({ ...shards, seed, replicaCount: cluster.replicaCount });
  return {
    config,
    now: ZERO,
    machines: replicaIds(shards.machines).map((id) => createMachine(id, ZERO)),
    lastMachine: shards.machines,
    network: networkWithoutLinks(),
    activeFaults: [],
    table,
    targetTable: table,
    moves: [],
    movesBegun: 0,
    completedMoves: [],
    repair: {
      nextAt: repairDelayOf(config) === undefined ? NEVER : ZERO,
      leaderContacts: table.map((hosts) => ({
        heardAt: hosts.map(() => ZERO),
        term: undefined,
        leaderSince: undefined,
        silentVoters: [],
      })),
      rebuilds: [],
      rebuilt: [],
      damage: "",
      joinedAt: new Map(),
    },
    randomFaults: { plan: undefined, nextAt: NEVER, faultCount: 0, lastFault: 0, pending: [], recent: [] },
    controllerGroup: createControllerGroup(config),
    controllerView: undefined,
    restarts: undefined,
    lastRestart: undefined,
    ...createSharedWorkload(config, dataset),
    hash: createHash(),
    commands: [],
    ignoredCommands: [],
    skippedCommands: new Set(),
    router: createRouter(),
    routing: createRouting(seed),
    selectors: { rng: rngStream(seed, StreamKind.faults), targetByLabel: new Map() },
    answers: [],
    lastIncompleteSearch: undefined,
    searchCounts: { right: 0, wrong: 0, inexact: 0, partial: 0, none: 0 },
    mergedRequests: createRequestAccount(workload),
    savedAt: table.map(() => []),
  };
}

/**
 * The configuration of one shard's cluster. The first shard has the run's seed, the others seeds derived from it. With
 * several shards, r1 of each leads from the beginning unless a leader is set, so the leaders are on different machines.
 */
export function configOfShard(
  { config: { shards: _, ...config }, table, pinnedShards, workload: { catalogue } }: ShardedState,
  scheme: ShardingScheme,
  shard: number,
): RunConfig {
  const { seed, cluster } = config;
  const itemShare =
    catalogue.filter(({ id }) => shardOfItem(scheme, id, pinnedShards) === shard).length / catalogue.length;
  const scanTime = cluster.scanTime === undefined ? {} : { scanTime: micros(cluster.scanTime * itemShare) };
  const [ownSeed = seed] = shard === 0 ? [] : [nextUint32(rngStream(seed, StreamKind.shard, shard))];
  const first = table.length > 1 ? replicaId(1) : undefined;
  return {
    ...config,
    seed: ownSeed,
    cluster: { ...cluster, ...scanTime, shard, initialLeader: cluster.initialLeader ?? first },
    network: networkForShard(machinesOfShard(table, shard), config),
  };
}
