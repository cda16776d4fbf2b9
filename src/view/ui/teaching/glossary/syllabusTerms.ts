import type { GlossaryEntry } from "./glossaryEntry.ts";

/** Topics that a course covers, whether or not they are simulated. Each has two sentences and a lesson. */
export const SYLLABUS_TERMS: readonly Required<GlossaryEntry>[] = [
  {
    term: "linearizability",
    definition:
      "Every operation appears to take effect at one instant between its request and its response. The History view checks an item’s reads and writes for this property.",
    synonyms: ["linearizable", "linearisability", "linearisable", "strong consistency"],
    lesson: "new-then-old",
  },
  {
    term: "causal consistency",
    definition:
      "A client that sees a write also sees every write that could have influenced it. It is not simulated as a whole, but two of its parts are: read-your-writes and monotonic reads.",
    synonyms: ["causally consistent", "causality"],
    lesson: "monotonic-reads",
  },
  {
    term: "Merkle tree",
    definition:
      "A tree of hashes that lets two replicas find their differences without sending all their data. Anti-entropy in leaderless mode is simplified, and compares the tree’s leaves directly.",
    synonyms: ["hash tree"],
    lesson: "read-repair",
  },
  {
    term: "state machine replication",
    definition:
      "Replicas that start alike and apply the same deterministic commands in the same order reach the same state. Every mode with a leader works this way, and the log sets the order.",
    synonyms: ["SMR", "replicated state machine", "total order broadcast"],
    lesson: "log-repair",
  },
  {
    term: "vector clock",
    definition:
      "One counter per replica, which shows whether two events are concurrent or one happened before the other. Leaderless mode uses a close relative, the version vector, to detect conflicting writes.",
    synonyms: ["version vector", "logical clock", "happens-before"],
    lesson: "one-shoe-twice",
  },
  {
    term: "sloppy quorum",
    definition:
      "A quorum that counts stand-ins for unreachable replicas, so a read can miss a write even if W + R > N. It is simulated with one or two fixed stand-ins, whereas Dynamo takes the next nodes on its ring.",
    synonyms: [],
    lesson: "sloppy-quorum",
  },
  {
    term: "lease",
    definition:
      "Permission to lead for a limited time, after which a leader that could not renew it steps down. Leases are simulated for failover by a controller, but Raft’s lease reads are not.",
    synonyms: ["TTL", "leader lease"],
    lesson: "leases-and-fencing",
  },
  {
    term: "fencing token",
    definition:
      "A number that grows with each new leader, so that others can reject a deposed leader’s writes. Here the term is the token, and replicas reject entries from a leader with an older term.",
    synonyms: [],
    lesson: "leases-and-fencing",
  },
  {
    term: "two-phase commit",
    definition:
      "A coordinator asks every participant in a transaction to prepare, and commits only if all of them agree. It is not simulated, because a write changes one item on one shard.",
    synonyms: ["2PC", "2-phase commit", "atomic commit", "distributed transaction"],
    lesson: "one-write",
  },
  {
    term: "Paxos",
    definition:
      "A consensus algorithm in which a proposer collects promises from a majority, and then asks a majority to accept a value. It is not simulated, but Raft solves the same problem as Multi-Paxos, with terms in place of ballots.",
    synonyms: ["Multi-Paxos", "consensus"],
    lesson: "who-leads",
  },
  {
    term: "CRDT",
    definition:
      "A data type, such as a counter or a set, whose replicas merge concurrent updates in any order and still converge. Such counters and sets are not simulated: leaderless mode keeps the last write, or all concurrent versions of an item.",
    synonyms: ["conflict-free replicated data type"],
    lesson: "one-shoe-twice",
  },
  {
    term: "PACELC",
    definition:
      "During a partition (P), a system trades availability (A) against consistency (C); else (E), it trades latency (L) against consistency (C). The Compare modes view shows both trade-offs for your run.",
    synonyms: ["PACELC theorem"],
    lesson: "one-press",
  },
  {
    term: "split vote",
    definition:
      "An election in which several candidates share the votes, so that none gets a majority. Random election timeouts make it rare, and you can provoke it by making the shortest and longest timeout equal and killing the leader.",
    synonyms: ["tied election"],
    lesson: "who-leads",
  },
  {
    term: "one-way partition",
    definition:
      "A network fault that drops messages in one direction only. To cause one, open a link’s menu and disconnect a single direction.",
    synonyms: ["one-way link", "asymmetric partition"],
    lesson: "who-can-save",
  },
  {
    term: "lost reply",
    definition:
      "A request takes effect, but its answer never reaches the client. The client cannot tell this from a lost request, so its retry may repeat the write.",
    synonyms: ["lost replies", "lost response", "lost acknowledgement"],
    lesson: "lost-reply",
  },
];
