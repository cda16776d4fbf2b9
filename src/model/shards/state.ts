/** The state of a store of shards apart from that of its clusters, and the configuration of each cluster. */
import { type HashState, newHash } from "../../base/hash.ts";
import { type LogIndex, type ReplicaId, replicaId, replicaIds, type Term } from "../../base/ids.ts";
import { nextUint32, type RngState, rngStream, Stream } from "../../base/rng.ts";
import { type Micros, micros, NEVER, ZERO } from "../../base/units.ts";
import { newWorkload, type Workload } from "../client/workload.ts";
import { type ClusterState, catalogueOf } from "../cluster/state.ts";
import type { Lifecycle } from "../cluster/world.ts";
import type { Link } from "../network/link.ts";
import { networkWithoutLinks } from "../network/network.ts";
import type { Command, CommandProblem, TimedCommand } from "../protocol/commands.ts";
import type { RunConfig } from "../protocol/config.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { Rebuild, RebuildNews } from "../protocol/healing.ts";
import type { RestartPlan } from "../protocol/members.ts";
import { placementTable, type Table } from "../protocol/placement.ts";
import {
  healingTime,
  type MachineId,
  type MergedAnswer,
  type MoveNews,
  type MovePhase,
  type RestartPhase,
  type StoreService,
} from "../protocol/shards.ts";
import { type Homes, shardOfItem } from "./items.ts";
import { type MachinesState, newMachine } from "./machines.ts";
import type { StoreConfig } from "./maker.ts";
import { networkIn } from "./orders.ts";
import { newRouter, type RouterState } from "./router.ts";
import { newRouting, type RoutingState } from "./routing.ts";

/** The move of a copy to another machine. */
export interface Move {
  readonly shard: number;
  readonly copy: ReplicaId;
  readonly from: MachineId;
  readonly to: MachineId;
  phase: Exclude<MovePhase, "waits">;
  /** Number of bytes of the disk that are still to be sent, and of all. Both include data that is written meanwhile. */
  left: number;
  total: number;
  /** True once the whole disk was sent. The bytes that remain were written meanwhile. */
  isCopied: boolean;
  /** Number of bytes that arrive at the instant `nextAt`; undefined if none are on their way. */
  underWay: number | undefined;
  /** Number of chunks that may be under way at once, where copying is pipelined. */
  window: number;
  readonly there: Link;
  readonly back: Link;
  /** Instant at which the move continues. */
  nextAt: Micros;
  /** True if the move waits for something else in the store. */
  isWaiting: boolean;
  /** Instant of the last progress or command, from which the time that the move has waited is counted. */
  waitsFrom: Micros;
  /** Copies that were asked to take over leadership from this one. The list starts again after all were asked. */
  asked: readonly ReplicaId[];
  /** Index of the shard's last committed entry when the copy was ready to stop; undefined before that. */
  committed: LogIndex | undefined;
}

/** The knowledge that a store has from the leaders of one shard. */
export interface Hearing {
  /** Instant at which a leader last heard each copy, in the order of the copies. */
  readonly heardAt: Micros[];
  /** The term of the last look's leader, and the instant since which a majority answers that one. */
  term: Term | undefined;
  majoritySince: Micros | undefined;
  /** The voters that a leader with a majority has failed to hear. */
  silent: readonly ReplicaId[];
}

/** The part of a store's state that is about lost copies. */
interface HealingState {
  /** Instant of the next look at the shards; {@link NEVER} in a store that does not heal. */
  nextAt: Micros;
  readonly hearings: readonly Hearing[];
  /** The replacements in progress, at most one for each shard. */
  rebuilds: readonly Rebuild[];
  /** The new copies that have got a vote, in the order of time. */
  readonly rebuilt: RebuildNews[];
  /** The missing and the new copies of the last look, as one text. Moves are planned anew when it changes. */
  damage: string;
}

/** A restart of all machines that is in progress. */
export interface Restarts {
  readonly plan: RestartPlan;
  /** The machines that are still to restart, and those whose turn it is. */
  open: readonly MachineId[];
  turn: readonly MachineId[];
  phase: RestartPhase;
  /** Instant at which the restart began or took its last step. Its patience counts from there. */
  waitsFrom: Micros;
  /** The commands of this phase that are still to be given. */
  waiting: readonly Command[];
  /** For each shard, the index up to which its restarted copies have to apply their logs. */
  targets: { target: LogIndex | undefined }[];
  nextAt: Micros;
}

/** The state of a store apart from that of its clusters. It is plain data. */
export interface StoreState extends MachinesState {
  config: StoreConfig;
  now: Micros;
  /** The machine on which each copy is. */
  table: Table;
  /** The machine on which each copy belongs. It differs from `table` while copies move. */
  wanted: Table;
  /** The moves in progress, at most one for each shard, in the order of the shards. */
  moves: readonly Move[];
  movesBegun: number;
  /** The moves that have ended, in the order of time. */
  readonly arrived: MoveNews[];
  readonly healing: HealingState;
  restarts: Restarts | undefined;
  /** The shard of each item that is new in the run, by its id, if items are divided by nearness. */
  readonly settled: Map<string, number>;
  readonly workload: Workload;
  /** Hash of the store's own events: questions, merged answers and moves. */
  readonly hash: HashState;
  readonly commands: TimedCommand[];
  readonly router: RouterState;
  readonly routing: RoutingState;
  readonly aims: { readonly rng: RngState; readonly found: Map<number, MachineId> };
  /** Searches that have ended, the newest last. */
  readonly answers: MergedAnswer[];
  /** The last search that lacked a shard. */
  lastLacking: MergedAnswer | undefined;
  served: StoreService;
  /** For each shard, the instants at which its clients heard "saved", at least those of the last second. */
  readonly savedAt: readonly Micros[][];
}

/** A store of shards with its clusters, one for each shard. */
export interface WholeStore {
  readonly state: StoreState;
  readonly clusters: readonly ClusterState[];
  readonly homes: Homes;
  /** Called with every event of a move. */
  readonly onMove?: ((news: MoveNews) => void) | undefined;
  /** Called with every event of a lost copy's replacement. */
  readonly onRebuild?: ((news: RebuildNews) => void) | undefined;
  /** Called with a command that the store does not carry out, or not to its end, and the reason. */
  readonly onIgnored?: ((command: Command, problem: CommandProblem) => void) | undefined;
}

/** Orders to start and stop copies of one shard. The code that runs the copies carries them out. */
export interface ShardLifecycle {
  readonly shard: number;
  readonly orders: readonly Lifecycle[];
}

/** The state of a store of shards before its first event. All shards together have the workload of one cluster. */
export function createStore(config: StoreConfig, dataset: DatasetContent): StoreState {
  const { seed, shards, cluster, workload } = config;
  const table = placementTable({ ...shards, seed, copies: cluster.replicaCount });
  return {
    config,
    now: ZERO,
    machines: replicaIds(shards.machines).map((id) => newMachine(id, ZERO)),
    lastMachine: shards.machines,
    network: networkWithoutLinks(),
    lasting: [],
    table,
    wanted: table,
    moves: [],
    movesBegun: 0,
    arrived: [],
    healing: {
      nextAt: healingTime(config) === undefined ? NEVER : ZERO,
      hearings: table.map((copies) => ({
        heardAt: copies.map(() => ZERO),
        term: undefined,
        majoritySince: undefined,
        silent: [],
      })),
      rebuilds: [],
      rebuilt: [],
      damage: "",
    },
    restarts: undefined,
    settled: new Map(),
    workload: newWorkload(seed, workload, catalogueOf(dataset, workload.embedding), dataset.initialCount),
    hash: newHash(),
    commands: [],
    router: newRouter(),
    routing: newRouting(seed),
    aims: { rng: rngStream(seed, Stream.faults), found: new Map() },
    answers: [],
    lastLacking: undefined,
    served: { right: 0, wrong: 0, partial: 0, none: 0 },
    savedAt: table.map(() => []),
  };
}

/**
 * The configuration of one shard's cluster. The first shard has the run's seed, the others seeds derived from it. With
 * several shards, r1 of each leads from the beginning unless a leader is set, so the leaders are on different machines.
 */
export function configOfShard(
  { config: { shards: _, ...config }, table, settled, workload: { catalogue } }: StoreState,
  homes: Homes,
  shard: number,
): RunConfig {
  const { seed, cluster } = config;
  const own = catalogue.filter(({ id }) => shardOfItem(homes, id, settled) === shard).length / catalogue.length;
  const scanTime = cluster.scanTime === undefined ? {} : { scanTime: micros(cluster.scanTime * own) };
  const [ownSeed = seed] = shard === 0 ? [] : [nextUint32(rngStream(seed, Stream.shard, shard))];
  const first = table.length > 1 ? replicaId(1) : undefined;
  return {
    ...config,
    seed: ownSeed,
    cluster: { ...cluster, ...scanTime, shard, initialLeader: cluster.initialLeader ?? first },
    network: networkIn(table[shard] ?? [], config),
  };
}
