/** The state of a replica in a cluster without a leader. It is plain data, so a clone of it is a checkpoint. */
import { type Address, type LogIndex, logIndex, type ReplicaId, type Term, term } from "../../base/ids.ts";
import { nextBetween, type RngState } from "../../base/rng.ts";
import { after, type Micros, micros, ZERO } from "../../base/units.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import { leaderlessOf } from "../protocol/inForce.ts";
import type { Embedding, Neighbour, WriteOperation } from "../protocol/item.ts";
import type { Hint, StoredVersion } from "../protocol/leaderless.ts";
import type { Disk, RequestId } from "../protocol/log.ts";
import type { Conditions } from "../protocol/step.ts";
import type { Running } from "../replica/running.ts";
import { adoptIndex } from "../replica/searchIndex.ts";
import { storeOf } from "../replica/store.ts";
import { type Holder, setVersions } from "./holding.ts";
import { treeOf } from "./tree.ts";

/** An operation that this replica coordinates. `operation` is its number in messages between replicas. */
interface Coordinated {
  readonly operation: number;
  readonly client: Address;
  readonly requestId: RequestId;
  readonly deadline: Micros;
}

/** An operation that asks replicas. Only those count that answered reads when it began. */
interface Asking extends Coordinated {
  readonly asked: readonly ReplicaId[];
}

/** The fetching of everything from one other replica, range by range. */
export interface Fetch {
  readonly from: ReplicaId;
  /** The range that is asked for, under the number `operation`; the number of ranges once all have arrived. */
  range: number;
  operation: number;
  askAt: Micros;
  tries: number;
  /** True once all ranges are on disk. */
  isStored: boolean;
}

/** A write whose coordinator first asks the replicas for the present versions of the item. */
export interface AskingWrite extends Asking {
  readonly kind: "asking";
  readonly write: WriteOperation;
  readonly answered: ReplicaId[];
  known: readonly StoredVersion[];
}

export interface OpenWrite extends Coordinated {
  readonly kind: "write";
  readonly stored: StoredVersion;
  /** The replicas that have confirmed that the write is on their disk. */
  readonly copies: ReplicaId[];
  isAnswered: boolean;
}

export interface OpenRead extends Asking {
  readonly kind: "read";
  readonly id: string;
  /** The replicas that have answered, each with the versions that it has, including those sent to it since. */
  readonly answers: { readonly from: ReplicaId; held: readonly StoredVersion[] }[];
  /** The repair that the answer waits for, until W replicas have the newest version; undefined without a repair. */
  repairing: { readonly copies: ReplicaId[]; readonly newest: readonly StoredVersion[] } | undefined;
  isAnswered: boolean;
}

export interface OpenSearch extends Asking {
  readonly kind: "search";
  readonly query: Embedding;
  readonly k: number;
  /** Number of nearest items that each replica is asked for. */
  depth: number;
  /** The replicas' lists in the present round; lists from an earlier round, which were shorter, do not count. */
  lists: { readonly from: ReplicaId; readonly neighbours: readonly Neighbour[] }[];
  /** The second phase of a search, in which replicas report their versions of the found items; undefined before it. */
  confirming:
    | { awaited: readonly ReplicaId[]; readonly found: readonly Neighbour[]; readonly newer: StoredVersion[] }
    | undefined;
}

export type OpenOperation = AskingWrite | OpenWrite | OpenRead | OpenSearch;

export interface PeerState extends Running, Holder {
  readonly id: ReplicaId;
  config: ClusterConfig;
  readonly rng: RngState;
  readonly role: "peer";
  /** Terms and log indexes, which are always 0, since there are no elections and no log. */
  readonly currentTerm: Term;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** Instant of the replica's last start. In stamps and messages it tells writes before a crash from later ones. */
  readonly life: Micros;
  hints: readonly Hint[];
  /** For each replica, the kept writes under way to it, numbered up to `operation`. After `until` they are lost. */
  readonly handing: Map<ReplicaId, { readonly operation: number; readonly until: Micros }>;
  /** Ids of write requests since the last start, with the instants at which their clients give up; the oldest first. */
  readonly heard: Map<RequestId, Micros>;
  /** Number of writes that the replica has stamped since its last start; the next field is the last stamp. */
  writes: number;
  lastStamp: Micros;
  nextOperation: number;
  /** The operations in progress by number, in the order of their deadlines. */
  readonly open: Map<number, OpenOperation>;
  /** Numbers of writes that some replicas have not confirmed, with the instants from which they are kept for these. */
  readonly unconfirmed: Map<number, Micros>;
  /** Instant at which the replica next removes outdated data from its disk and compares with another replica. */
  compareAt: Micros;
  /** The replicas that this replica will compare with in the present round, in order; if empty, a new round begins. */
  partners: readonly ReplicaId[];
  /** The fetches for the change of members with the number `fetchesFor`; empty if none are asked for. */
  fetches: readonly Fetch[];
  fetchesFor: LogIndex | undefined;
  /** For each sync in progress, the oldest first, the numbers of the writes that are on this disk when it ends. */
  syncs: number[][];
  /** Numbers of the writes that this replica has stored since the last sync began. */
  written: number[];
  /** Numbers of the writes that are on this disk now, but that do not count as copies yet. */
  synced: number[];
}

/** Instant of a replica's first comparison with another. It is random, so that replicas do not all compare at once. */
export function firstComparison({ rng }: Pick<PeerState, "rng">, config: ClusterConfig, at: Micros): Micros {
  return after(at, micros(nextBetween(rng, 0, leaderlessOf(config).antiEntropyInterval)));
}

/** Makes the state of a replica that starts at the instant `at` and knows only what is on its disk. */
export function createPeer(
  id: ReplicaId,
  config: ClusterConfig,
  { snapshot, peerDisk }: Disk,
  rng: RngState,
  at: Micros,
  conditions: Conditions,
): PeerState {
  const state: PeerState = {
    id,
    config,
    rng,
    role: "peer",
    currentTerm: term(0),
    commitIndex: logIndex(0),
    lastApplied: logIndex(0),
    life: at,
    store: storeOf(snapshot),
    versions: new Map(),
    leaves: treeOf(snapshot),
    hints: peerDisk?.hints ?? [],
    handing: new Map(),
    heard: new Map(),
    writes: 0,
    lastStamp: ZERO,
    nextOperation: at + 1,
    open: new Map(),
    unconfirmed: new Map(),
    compareAt: firstComparison({ rng }, config, at),
    partners: [],
    fetches: [],
    fetchesFor: undefined,
    syncs: [],
    written: [],
    synced: [],
    conditions,
    inbox: [],
    busyUntil: ZERO,
    lateBy: ZERO,
    deferred: [],
  };
  for (const [item, held] of peerDisk?.versions ?? []) setVersions(state, item, held);
  adoptIndex(state);
  return state;
}
