import { seconds } from "../../base/units.ts";
import { memberCount } from "../../model/protocol/config/config.ts";
import type { WarningRule } from "./cellWarnings.ts";
import {
  COUNTS_ALL_REGIONS,
  type Database,
  NO_DOCUMENTED_EQUIVALENT,
  type TemplatesByQuorum,
  toSourceList,
} from "./databaseEntry.ts";
import { SHRINKING_QUORUMS, WEAVIATE_SETTINGS } from "./settings/weaviate.ts";

/** Consistency levels for searches, as arguments of a GraphQL query. */
const WEAVIATE_READS: TemplatesByQuorum = {
  one: "consistencyLevel: ONE",
  majority: "consistencyLevel: QUORUM",
  all: "consistencyLevel: ALL",
  other: { none: "The levels are one replica, a majority and all." },
};

const SERVER = "Weaviate 1.39.0";
const SOURCE_TREE = "https://github.com/weaviate/weaviate/blob/v1.39.0";

const CELL_WARNINGS: readonly WarningRule[] = [
  {
    // The node must stop without a shutdown, and return with its disk.
    appliesIf: () => true,
    failures: ["leader-crash", "leader-restart", "follower-then-leader", "zone-outage"],
    error: "answers",
    server: SERVER,
    text: `In ${SERVER}, a crash can leave part of the last batch unsearchable on that node, even after repair.`,
    source: `${SOURCE_TREE}/adapters/repos/db/shard_write_batch_objects.go`,
  },
  {
    appliesIf: (_, { cluster }) => cluster.replicaCount > 1,
    failures: ["leader-isolated"],
    error: "answers",
    server: SERVER,
    text: `In ${SERVER}, writes just after an isolation can reach only one copy, so the healthy nodes miss items too.`,
    source: `${SOURCE_TREE}/cluster/router/router.go`,
  },
  {
    // In these clusters, simulated writes wait for the node that restarts, because its copy or its vote is needed.
    appliesIf: (_, config) => {
      const { replicaCount, writeQuorum } = config.cluster;
      return replicaCount > 1 && (writeQuorum === replicaCount || memberCount(config) === 2);
    },
    failures: ["rolling-restart"],
    error: "answers",
    server: SERVER,
    text: `In ${SERVER}, writes can continue without a node that restarts, so its searches miss them after its return.`,
    source: "test/real/recordings/weaviate-two-nodes-restart.json",
  },
  {
    appliesIf: (settings, config) => settings.RAFT_BOOTSTRAP_EXPECT === 1 && memberCount(config) > 1,
    failures: ["disk-loss"],
    error: "recovery",
    text: "A real cluster may not recover by itself if its only voter loses the Raft log.",
    source: `${SOURCE_TREE}/adapters/handlers/rest/configure_api.go`,
  },
];

export const WEAVIATE: Database = {
  name: "Weaviate",
  version: "1.28 and later",
  writeTopology: "anybody",
  settings: WEAVIATE_SETTINGS,
  disk: {
    none: "By default a write is acknowledged up to a minute before it is on disk, at every level.",
  },
  read: {
    any: "consistencyLevel: ONE",
    session: NO_DOCUMENTED_EQUIVALENT,
    monotonic: { none: "No consistency level makes searches monotonic: one replica picks the hits, even at ALL." },
    bounded: NO_DOCUMENTED_EQUIVALENT,
    leader: NO_DOCUMENTED_EQUIVALENT,
    linearizable: NO_DOCUMENTED_EQUIVALENT,
    quorum: WEAVIATE_READS,
  },
  ownRegion: { write: COUNTS_ALL_REGIONS, read: COUNTS_ALL_REGIONS },
  cellWarnings: CELL_WARNINGS,
  riskyDefaults: [
    {
      isSafer: (_, { cluster }) => cluster.replicaCount > 1,
      text: "keeps only one copy",
      settings: { factor: 1 },
      countNodes: (current) => current,
    },
    // Two voters are no safer than one, because both are needed.
    {
      isSafer: (settings) => Number(settings.RAFT_BOOTSTRAP_EXPECT) > 2,
      text: "has one Raft voter (the Helm chart sets 3 from three pods, and 5 from ten)",
      settings: { RAFT_BOOTSTRAP_EXPECT: 1 },
    },
  ],
  traps: [
    "A node that returns reports that it is ready while it still lacks writes. In version 1.39.0, its answers stayed wrong for up to a minute after the fault, and without repair they did not recover.",
    SHRINKING_QUORUMS.text,
    "Every write needs the Raft leader, even at ONE. In version 1.39.0, losing that node stopped all writes for about 10 s. With the default of one voter, no other node can take over.",
    "If a shard has no live replica, searches fail for a few seconds, and then leave that shard out without an error.",
    "The read level does not apply to the vector index: one replica picks the hits, even at ALL. With one shard, no level checks the hits. With several, a higher level repairs stale hits, but still returns them unchanged.",
    "With the deletionStrategy NoAutomatedResolution a deleted object may come back. TimeBasedResolution keeps it deleted unless an update is newer; DeleteOnConflict always does.",
  ],
  presets: [
    {
      name: "weaviate",
      title: "Weaviate",
      summary:
        "Three replicas without a leader. Writes wait for two, and background repair updates the third, as in version 1.38 and later. Older versions run it only if you turn on asyncEnabled.",
      keywords: [],
      measuredRestartTime: seconds(3),
      cluster: {
        replicas: 3,
        mode: "leaderless",
        readQuorum: 1,
        leaderless: { hintedHandoff: false, antiEntropyInterval: "30s", repairDelay: "30s" },
        metadata: { leaderTimeout: "8s", electionTime: "2s", excludeAfter: "6s", neededToStart: true },
      },
      shards: { partialAnswers: false, omitAfter: "6s" },
      clients: {
        following: "Clients use a load balancer that retries on another node, which a Kubernetes Service does not.",
      },
      derivation: [
        "Writes use the level QUORUM. R is 1 because one replica picks the hits of a search. A search fails if any shard does not answer, but silently leaves out a shard that has had no live replica for 6 s. That time is fitted to version 1.39.0.",
        "Anti-entropy is Weaviate’s async replication, which runs every 30 s and is on by default from version 1.38. It skips objects that are younger than 30 s.",
        "Every write fetches its schema from the Raft leader, and its level counts only the nodes that gossip believes to be alive. The three times in metadata are fitted to runs of version 1.39.0.",
        "A node that starts while Raft has no leader accepts connections, but fails searches with “could not find class” until one is elected (neededToStart).",
        "Every node votes unless you set RAFT_BOOTSTRAP_EXPECT. In five unrecorded faults of 25 s with one voter among three real nodes, writes stopped while the voter was down or frozen, but not while another node was down, and the other nodes kept answering searches. Writes resumed 7 to 19 s after a crashed voter’s launch on a busy machine.",
      ],
      differences: [
        "The preset has repair on. Before version 1.38, it is off unless the collection sets asyncEnabled.",
        "Real repair sends at most 1,000 objects at a time, so a large collection gives wrong answers for longer. While it has objects to send, it repeats every 5 s.",
        "A simulated node that returns counts towards quorums at once. Real nodes take a few seconds to notice it, and searches that need its shards fail while it starts. A restarted node without a vote refused searches for about 4 s, although Raft had a leader.",
        "The JavaScript client knows one address, and waits 30 s for a search and 90 s for a write. If the node is unavailable, it retries a search or insertMany five times, but never a single insert, which uses REST. A node without a replica asks a random one, as shards.routing=random does.",
        "Real reads by id can use a stronger level than searches. Here, one R applies to both, and a larger R corrects hits that Weaviate would return stale.",
        "Real writes have two phases, and abort if too few replicas prepare. A simulated write that fails stays on the replicas that it reached.",
        "The Raft leader, the shrinking quorums and the delay of repair follow version 1.39.0, even with repair off. Older versions may differ.",
        "Before version 1.38, repair that is turned on also compares replicas when a node returns, so it can start sooner.",
        "Real writes are acknowledged up to a minute before they are on disk.",
      ],
    },
  ],
  sources: toSourceList({
    Consistency: "https://docs.weaviate.io/weaviate/concepts/replication-architecture/consistency",
    "GraphQL, consistency levels": "https://docs.weaviate.io/weaviate/api/graphql/get#consistency-levels",
    "Write-ahead log, commitlogger.go":
      "https://github.com/weaviate/weaviate/blob/main/adapters/repos/db/lsmkv/commitlogger.go",
    "Async replication": "https://docs.weaviate.io/deploy/configuration/async-rep",
  }),
};
