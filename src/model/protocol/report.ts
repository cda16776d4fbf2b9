/** The report on a run. The library ships this file among its types, so it imports nothing. */

/** Latency of requests in milliseconds of virtual time; null if there were no requests. */
export interface Latency {
  readonly count: number;
  readonly mean: number | null;
  readonly p50: number | null;
  readonly p90: number | null;
  readonly p99: number | null;
  readonly p999: number | null;
  readonly max: number | null;
}

export interface Latencies {
  readonly write: Latency;
  readonly read: Latency;
  readonly search: Latency;
}

export interface VerdictReport {
  /** True if the settings promised this verdict at the end of the run. */
  readonly promised: boolean;
  /** True if the verdict never broke, promised or not. */
  readonly holds: boolean;
  /** True if the verdict broke at an instant at which the settings promised it. */
  readonly brokenPromise: boolean;
  /** Number of times that the verdict broke. */
  readonly count: number;
  /** Virtual seconds until the verdict first broke; null if it never did. */
  readonly at: number | null;
  readonly message: string;
  /** The reason why the settings do not promise the verdict; empty if they do. */
  readonly withdrawnBy: string;
  /** Number of reads by which the verdict was judged; absent if it needs no reads. With 0 reads it holds untested. */
  readonly reads?: number;
}

/** The state of one replica at the end. */
export interface ReplicaReport {
  readonly alive: boolean;
  /** "voter", "learner", "newcomer", "removed" or "left"; only once there was an order. */
  readonly membership?: string;
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly vectors: number;
  readonly digest: string;
  readonly lagSeconds: number;
  readonly queueDepth: number;
  /** Number of answers from its data that showed a client a write of its own, of which it had heard "saved". */
  readonly ownWritesFound: number;
}

/** Share of the true nearest items that searches found, on average and at the least; null without searches. */
export interface Recall {
  readonly mean: number | null;
  readonly least: number | null;
}

export interface Report {
  readonly title: string;
  readonly seed: number;
  /** Hash of everything that happened. The same inputs give the same hash on every machine. */
  readonly runHash: string;
  readonly virtualSeconds: number;
  readonly wallSeconds: number;
  readonly events: number;
  readonly term: number;
  readonly leaderChanges: number;
  /** Virtual seconds in which no write could be acknowledged; of a store of shards the mean of its shards. */
  readonly unavailableSeconds: number;
  /** Virtual seconds in which the worst shard could acknowledge no write; only of a store of shards. */
  readonly unavailableSecondsWorstShard?: number;
  /** Virtual seconds in which two live replicas or more took themselves for the leader; of a store in its worst shard. */
  readonly twoLeadersSeconds: number;
  readonly writes: {
    readonly attempted: number;
    readonly acknowledged: number;
    readonly failed: number;
    readonly unknown: number;
    readonly skipped: number;
    readonly open: number;
    readonly missing: number;
    readonly lost: number;
    readonly rolledBack: number;
  };
  readonly reads: {
    readonly served: number;
    readonly stale: number;
    readonly searches: number;
    readonly recall: number | null;
    readonly leastRecall: number | null;
    readonly oldestSeconds: number;
    readonly empty: number;
    readonly unanswered: number;
    readonly skipped: number;
    /** Time without an answer after which a client also asks another replica, in milliseconds; 0 for never. */
    readonly askAgainAfterMs: number;
    /** Time that a search through the index needs for each candidate that it visits, in milliseconds. */
    readonly visitTimeMs: number;
  };
  readonly recallAtK: Recall & {
    readonly k: number;
    readonly queries: number;
    readonly replicas: Readonly<Record<string, Recall>>;
  };
  /** Latencies at the replica that answers. `client` has the latencies that clients see. */
  readonly latencyMs: Latencies & { readonly client: Latencies };
  /** Verdicts by name, such as `AcknowledgedWritesKept`. */
  readonly verdicts: Readonly<Record<string, VerdictReport>>;
  /** Replicas by name, such as `r1`. */
  readonly replicas: Readonly<Record<string, ReplicaReport>>;
  /** Names of the members at the end and of those that have left, and the orders that wait; only once there was an order. */
  readonly members?: {
    readonly voters: readonly string[];
    readonly learners: readonly string[];
    readonly left: readonly string[];
    readonly openOrders: number;
  };
  readonly messages: { readonly sent: number; readonly delivered: number; readonly dropped: number };
  /** Numbers of searches that all, some or none of the asked shards answered. `skipped` searches were never sent. */
  readonly answers?: {
    readonly whole: number;
    readonly partial: number;
    readonly none: number;
    readonly skipped: number;
    /** Mean share of the store's items, from 0 to 1, in the shards that a search asked; null without searches. */
    readonly read: number | null;
    /**
     * Number of true nearest items that answers lacked, by the reason: their shard did not answer, it was not asked,
     * its copy lacked the item, or its search index missed the item.
     */
    readonly lacked: {
      readonly silent: number;
      readonly notAsked: number;
      readonly missing: number;
      readonly skipped: number;
    };
  };
  /** Number of copies that moved to another machine. After a move was called off, the copy stayed where it was. */
  readonly moves?: { readonly begun: number; readonly arrived: number; readonly calledOff: number };
  /** New copies in the place of lost ones. `bytes` and `longestSeconds` are about those that got a vote. */
  readonly healing?: {
    readonly begun: number;
    readonly rebuilt: number;
    readonly calledOff: number;
    readonly bytes: number;
    readonly longestSeconds: number;
  };
  /** Times in which some shard lacked a copy, could not have lost another, or had a single one running. */
  readonly exposure?: {
    readonly underreplicatedSeconds: number;
    readonly oneDeathFromStopSeconds: number;
    readonly oneDeathFromStopShards: number;
    readonly lastCopySeconds: number;
  };
  /** Machines of a store of shards by name, such as `m1`. */
  readonly machines?: Readonly<Record<string, MachineReport>>;
  /** The shards of a store by name, such as `A`; each report is as if the shard were a cluster by itself. */
  readonly shards?: Readonly<Record<string, Report>>;
}

/** One machine at the end of the run. Copies have the name of their shard in front, such as `A.r1`. */
export interface MachineReport {
  readonly alive: boolean;
  /** Share of the time for which the machine was up that it was busy, from 0 to 1. */
  readonly busy: number;
  readonly copies: readonly string[];
  readonly leads: readonly string[];
}
