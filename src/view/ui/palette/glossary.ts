export interface GlossaryEntry {
  readonly term: string;
  readonly definition: string;
  /** Other words that a search finds the term by. */
  readonly synonyms: readonly string[];
}

export const GLOSSARY: readonly GlossaryEntry[] = [
  { term: "replica", definition: "One copy of the data, such as r1.", synonyms: ["node", "server"] },
  {
    term: "machine",
    definition: "A computer that hosts replicas of several shards, such as m1.",
    synonyms: ["host", "server"],
  },
  { term: "cluster", definition: "All the replicas together.", synonyms: [] },
  { term: "client", definition: "A program that writes and searches, such as c1.", synonyms: [] },
  {
    term: "leader",
    definition: "The replica that accepts writes and sends them to the followers.",
    synonyms: ["primary"],
  },
  { term: "follower", definition: "A replica that copies the leader’s log.", synonyms: ["secondary", "standby"] },
  { term: "candidate", definition: "A replica that is asking for votes to become leader.", synonyms: ["election"] },
  {
    term: "learner",
    definition: "A replica that receives the log but is not a full member yet.",
    synonyms: ["non-voting"],
  },
  { term: "term", definition: "A numbered period with at most one elected or appointed leader.", synonyms: ["epoch"] },
  { term: "log", definition: "The ordered list of writes that a replica stores.", synonyms: ["entry"] },
  { term: "write", definition: "A request to change data.", synonyms: [] },
  {
    term: "acknowledged",
    definition: "The client was told that its write succeeded.",
    synonyms: ["confirmed", "saved"],
  },
  { term: "committed", definition: "Stored on enough replicas to be permanent.", synonyms: [] },
  {
    term: "lost write",
    definition: "A write that was acknowledged and later dropped, other than by a restore.",
    synonyms: ["rollback", "durability"],
  },
  { term: "quorum", definition: "How many replicas must answer for an operation to succeed.", synonyms: ["majority"] },
  { term: "failover", definition: "Replacing a failed leader with another replica.", synonyms: ["election"] },
  {
    term: "primary-backup",
    definition: "Replication in which a controller appoints the leader, and writes wait for an in-sync set.",
    synonyms: [],
  },
  {
    term: "controller",
    definition: "A service outside the replicas that detects failures and appoints the leader.",
    synonyms: ["cluster manager", "Sentinel"],
  },
  {
    term: "assignment",
    definition: "The controller’s record of the leader, its term and the in-sync set.",
    synonyms: [],
  },
  {
    term: "in-sync set",
    definition: "The replicas that must all store a write before it is committed, so that any of them can take over.",
    synonyms: ["ISR", "synchronous standby"],
  },
  {
    term: "unclean election",
    definition: "Appointing a leader from outside the in-sync set, which can lose acknowledged writes.",
    synonyms: [],
  },
  {
    term: "ping",
    definition: "A replica’s regular message that tells the controller that it is running.",
    synonyms: [],
  },
  {
    term: "lease",
    definition: "Permission to lead for a limited time. A leader that cannot renew it steps down.",
    synonyms: ["TTL"],
  },
  {
    term: "fencing",
    definition: "Stopping a deposed leader from committing writes, for example by rejecting its term.",
    synonyms: ["fencing token"],
  },
  { term: "partition", definition: "A network fault that separates replicas.", synonyms: ["split", "cut"] },
  { term: "isolate", definition: "To partition one replica from the rest.", synonyms: ["cut off"] },
  { term: "heal", definition: "To end a partition.", synonyms: [] },
  { term: "split brain", definition: "Two replicas act as leader at the same time.", synonyms: [] },
  {
    term: "CAP theorem",
    definition: "During a partition, a cluster cannot both stay linearizable and answer on every side.",
    synonyms: ["availability", "consistency"],
  },
  { term: "stale", definition: "Older than the latest acknowledged write.", synonyms: ["outdated"] },
  {
    term: "refresh",
    definition: "The periodic step in which a replica makes its recent writes searchable.",
    synonyms: ["near real-time search"],
  },
  { term: "lag", definition: "How far a replica is behind, measured in time.", synonyms: [] },
  {
    term: "linearizability",
    definition: "Every operation appears to take effect at one instant between its request and its response.",
    synonyms: ["linearizable", "strong consistency"],
  },
  {
    term: "eventual consistency",
    definition: "If writes stop and replicas can communicate, they all end up with the same data.",
    synonyms: ["convergence"],
  },
  {
    term: "history",
    definition: "The reads and writes that clients made, each with its start, end and result.",
    synonyms: [],
  },
  {
    term: "read-your-writes",
    definition: "A client always sees its own acknowledged writes.",
    synonyms: ["session guarantee"],
  },
  {
    term: "monotonic reads",
    definition: "A client never sees older data than it has already seen.",
    synonyms: ["session guarantee"],
  },
  {
    term: "deposed leader",
    definition: "A leader that has been replaced, and may not know it yet.",
    synonyms: ["stale leader"],
  },
  {
    term: "ReadIndex",
    definition: "Confirming with a majority that a leader still leads, before it answers a read.",
    synonyms: ["read confirmation"],
  },
  {
    term: "request id",
    definition: "A unique label that a write keeps in every retry, so that it is applied only once.",
    synonyms: ["idempotency key", "exactly-once", "deduplication"],
  },
  {
    term: "blocking read repair",
    definition: "Copying the newest version to a write quorum before a read returns it.",
    synonyms: ["write-back"],
  },
  {
    term: "last write wins",
    definition: "Resolving a conflict by keeping the version with the highest timestamp.",
    synonyms: ["LWW"],
  },
  { term: "clock skew", definition: "The difference between the times that two clocks show.", synonyms: [] },
  { term: "read policy", definition: "The setting that decides which replicas may answer a read.", synonyms: [] },
  {
    term: "replication mode",
    definition: "How writes are replicated: asynchronous, quorum, synchronous or leaderless.",
    synonyms: [],
  },
  {
    term: "hinted handoff",
    definition: "Keeping a write for an unreachable replica, and delivering it when that replica returns.",
    synonyms: ["hint"],
  },
  { term: "read repair", definition: "Updating a stale replica that a read has discovered.", synonyms: [] },
  {
    term: "anti-entropy",
    definition: "Comparing replicas in the background and repairing their differences.",
    synonyms: [],
  },
  { term: "tombstone", definition: "A record that marks an item as deleted.", synonyms: [] },
  { term: "backup", definition: "The data as it was at one moment, stored outside the cluster.", synonyms: [] },
  {
    term: "point-in-time recovery",
    definition: "Restoring a backup and replaying the log up to a chosen moment.",
    synonyms: ["PITR"],
  },
  {
    term: "discarded write",
    definition: "An acknowledged write that was undone by restoring a backup.",
    synonyms: [],
  },
  {
    term: "goodput",
    definition: "The reads and searches per second that are answered before the client’s timeout.",
    synonyms: [],
  },
  {
    term: "retry storm",
    definition: "Overload in which timeouts cause retries, and the retries cause more timeouts.",
    synonyms: [],
  },
  { term: "metastable failure", definition: "An outage that sustains itself after its trigger is gone.", synonyms: [] },
  {
    term: "backoff",
    definition: "Waiting before a retry, usually for longer after each failure.",
    synonyms: ["exponential backoff"],
  },
  {
    term: "retry budget",
    definition: "A limit that stops a client’s retries while too many of its requests fail.",
    synonyms: ["retry throttling"],
  },
  {
    term: "load shedding",
    definition: "Dropping some requests, so that the others can be answered in time.",
    synonyms: [],
  },
  { term: "shard", definition: "A subset of the data, with its own replicas.", synonyms: ["sharding"] },
  {
    term: "consistent hashing",
    definition: "Hashing data and machines onto a ring, where data belongs to the next machine clockwise.",
    synonyms: ["hash ring"],
  },
  { term: "virtual node", definition: "One of a machine’s several points on a hash ring.", synonyms: ["vnode"] },
  {
    term: "zone",
    definition: "A group of machines that can fail together.",
    synonyms: ["data centre", "failure domain"],
  },
  {
    term: "guarantee",
    definition: "A property that always holds under the current settings.",
    synonyms: ["invariant"],
  },
  { term: "membership change", definition: "Adding or removing replicas.", synonyms: ["reconfiguration"] },
  {
    term: "embedding",
    definition: "A vector that represents an item. Similar items have nearby vectors.",
    synonyms: ["vector"],
  },
  { term: "recall", definition: "The fraction of the true nearest neighbours that a search returns.", synonyms: [] },
];
