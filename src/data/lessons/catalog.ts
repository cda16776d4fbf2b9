/** The syllabus: every built-in lesson, puzzle and corner case by topic. It imports none of their files. */

export type CatalogKind = "lesson" | "puzzle" | "cornerCase";

export interface CatalogEntry {
  readonly kind: CatalogKind;
  /** The name of the built-in file. Progress is stored under this name. */
  readonly name: string;
  /** Lessons and puzzles are numbered separately. Corner cases and the lesson on embeddings have no number. */
  readonly number: number | undefined;
  readonly title: string;
  /** Other terms that a search finds the entry by. */
  readonly keywords: readonly string[];
}

export interface CatalogPart {
  readonly number: number;
  readonly title: string;
  readonly entries: readonly CatalogEntry[];
}

function lesson(number: number | undefined, name: string, title: string, keywords: readonly string[]): CatalogEntry {
  return { kind: "lesson", name, number, title, keywords };
}

function puzzle(number: number, name: string, title: string, keywords: readonly string[]): CatalogEntry {
  return { kind: "puzzle", name, number, title, keywords };
}

function cornerCase(name: string, title: string, keywords: readonly string[]): CatalogEntry {
  return { kind: "cornerCase", name, number: undefined, title, keywords };
}

/** Parts group by topic, so their lesson numbers have gaps. */
export const catalogParts: readonly CatalogPart[] = [
  {
    number: 1,
    title: "Replication basics",
    entries: [
      lesson(1, "one-write", "Write quorums", ["majority", "acknowledgement", "commit"]),
      lesson(2, "far-copy", "Write latency", ["round trip"]),
      lesson(3, "six-seconds", "Replication lag", ["catch-up", "log replication", "state machine replication"]),
      lesson(17, "other-continent", "Geo-replication", ["regions", "latency"]),
      cornerCase("slow-replica", "Synchronous replication", ["straggler"]),
      cornerCase("write-spike", "Lag under load", ["backlog"]),
      cornerCase("write-ceiling", "Read scaling", ["throughput"]),
    ],
  },
  {
    number: 2,
    title: "Consistency and CAP",
    entries: [
      lesson(4, "just-saved", "Read-your-writes consistency", ["session guarantee"]),
      lesson(5, "cut-off-shop", "Stale reads", ["follower reads"]),
      lesson(31, "one-press", "The CAP trade-off", ["availability", "partition", "split", "cut"]),
      lesson(32, "new-then-old", "Quorums and linearizability", [
        "linearizable",
        "W+R>N",
        "strong consistency",
        "history",
        "blocking read repair",
        "clock skew",
      ]),
      lesson(33, "deposed-leader", "Deposed leaders and CAP", [
        "CAP theorem",
        "ReadIndex",
        "linearizable",
        "availability",
        "partition",
      ]),
      lesson(34, "lost-reply", "Retries and request ids", [
        "retry",
        "exactly-once",
        "idempotent",
        "idempotency key",
        "deduplication",
        "timeout",
      ]),
      lesson(35, "monotonic-reads", "Monotonic reads", ["session guarantee", "causal consistency", "MongoDB"]),
      lesson(38, "read-repair", "Eventual consistency and read repair", [
        "anti-entropy",
        "convergence",
        "Merkle tree",
        "Dynamo",
        "Cassandra",
      ]),
      puzzle(5, "find-the-shoe", "Read your own write", ["lag"]),
      cornerCase("read-your-writes", "Read policies compared", ["session"]),
      cornerCase("stale-read", "Reading from a deposed leader", ["linearizable", "strong consistency"]),
    ],
  },
  {
    number: 3,
    title: "Failover and consensus",
    entries: [
      lesson(6, "one-more-replica", "Fault tolerance", ["majority", "2f+1"]),
      lesson(7, "who-can-save", "Partitions and split brain", ["CAP", "minority", "cut"]),
      lesson(8, "who-leads", "Leader election", ["Raft", "term", "failover"]),
      lesson(9, "forty-orders", "Asynchronous failover", ["durability", "rollback"]),
      lesson(10, "week-asleep", "Raft’s election restriction", ["leader completeness", "up-to-date log"]),
      lesson(36, "log-repair", "Log repair", [
        "Raft",
        "nextIndex",
        "AppendEntries",
        "log matching",
        "Figure 7",
        "state machine replication",
      ]),
      lesson(37, "earlier-term", "Raft’s commit rule", ["Figure 8", "earlier term", "commitIndex"]),
      puzzle(1, "two-leaders", "Create two leaders", ["split brain"]),
      puzzle(2, "one-cut", "Stop writes with one partition", ["availability"]),
      puzzle(3, "lose-ten", "Lose ten acknowledged writes", ["asynchronous"]),
      puzzle(4, "save-the-order", "Keep a write through failover", ["election"]),
      cornerCase("two-am", "Data loss after failover", ["asynchronous"]),
      cornerCase("split-brain", "Forced promotion", ["two primaries", "split brain"]),
      cornerCase("week-old-leader", "Electing a stale replica", ["safety"]),
      cornerCase("even-cluster", "Even-sized clusters", ["tie"]),
      cornerCase("rejoin", "A disruptive follower", ["pre-vote"]),
      cornerCase("figure-8", "Overwriting a committed entry", ["Raft", "Figure 8"]),
      cornerCase("forgotten-vote", "Voting twice", ["persistence"]),
      cornerCase("livelock", "Election livelock", ["partial partition"]),
    ],
  },
  {
    number: 4,
    title: "Leaderless replication",
    entries: [
      lesson(11, "write-meets-read", "Quorum overlap", ["W+R>N", "Dynamo"]),
      lesson(12, "kept-letter", "Hinted handoff", ["Cassandra", "eventual consistency"]),
      lesson(13, "fast-clock", "Last write wins", ["LWW", "clock skew"]),
      lesson(14, "deleted-shoe", "Tombstones", ["deletes", "resurrection"]),
      lesson(15, "one-shoe-twice", "Write conflicts", ["concurrent", "siblings"]),
    ],
  },
  {
    number: 5,
    title: "Sharding",
    entries: [
      lesson(18, "one-dead-machine", "Scatter-gather queries", ["hedging", "tail latency"]),
      lesson(19, "one-leader-of-six", "Fault isolation", ["blast radius"]),
      lesson(20, "six-times-the-saves", "Horizontal scaling", ["throughput"]),
      lesson(21, "seventh-machine", "Rebalancing", ["resharding", "data movement"]),
      lesson(23, "two-dead-machines", "Replica placement", ["copysets"]),
      lesson(24, "gone-for-good", "Re-replication", ["self-healing"]),
      lesson(25, "dark-zone", "Zones and failure domains", ["data centre"]),
      lesson(39, "hash-ring", "Consistent hashing", ["hash ring", "virtual nodes", "modulo"]),
      puzzle(6, "lights-out", "Survive a zone outage", ["durability"]),
      cornerCase("three-plus-two", "Quorums across two zones", ["outage"]),
    ],
  },
  {
    number: 6,
    title: "Membership and operations",
    entries: [
      lesson(26, "add-first", "Replacing a replica", ["reconfiguration", "membership change"]),
      lesson(27, "never-starts", "Learners", ["non-voting", "membership change"]),
      lesson(28, "three-become-five", "Membership changes during a partition", ["joint consensus"]),
      lesson(29, "all-restart", "Rolling restarts", ["leadership transfer"]),
      lesson(30, "plugged-in-again", "Removed replicas and pre-vote", ["disruptive server", "membership change"]),
      lesson(40, "retry-storm", "Overload and retries", ["retry storm", "metastable failure", "goodput", "backoff"]),
      lesson(41, "bad-delete", "Replication is not a backup", ["restore", "point-in-time recovery", "PITR"]),
      puzzle(7, "end-the-storm", "End a retry storm", ["overload", "goodput"]),
      cornerCase("corrupt-disk", "Disk corruption", ["checksum"]),
    ],
  },
  {
    number: 7,
    title: "Vector search",
    entries: [
      lesson(undefined, "what-is-an-embedding", "Embeddings", ["similarity"]),
      lesson(16, "half-reembedded", "Re-embedding", ["model migration"]),
      lesson(22, "nearest-shard", "Recall across shards", ["routing", "nearest neighbours"]),
    ],
  },
  {
    number: 8,
    title: "Real databases",
    entries: [
      lesson(42, "not-yet-searchable", "Acknowledged but not searchable", [
        "refresh interval",
        "near real-time",
        "OpenSearch",
        "Elasticsearch",
      ]),
      lesson(43, "two-replicas", "Two replicas and a controller", [
        "primary-backup",
        "in-sync set",
        "ISR",
        "OpenSearch",
        "Qdrant",
      ]),
      lesson(44, "unclean-election", "Unclean election", ["controller", "stale replica", "forced promotion", "Kafka"]),
      lesson(45, "leases-and-fencing", "Leases and fencing", [
        "controller",
        "fencing token",
        "clock drift",
        "Patroni",
        "PostgreSQL",
      ]),
    ],
  },
];

export const catalogEntries: readonly CatalogEntry[] = catalogParts.flatMap((part) => part.entries);

/** The lessons of the suggested lecture on consistency. */
export const CONSISTENCY_LECTURE: readonly string[] = [
  "new-then-old",
  "deposed-leader",
  "lost-reply",
  "monotonic-reads",
  "read-repair",
];
