// Every recorded cell in which the drill is wrong, by cause. The pages in test/real/results print these lists.

export interface ExplainedCells {
  readonly title: string;
  readonly explanation: string;
  /** Each is the name of a recording, a colon and the name of a cell, as `score.ts` prints them. */
  readonly writes?: readonly string[];
  /** The same for the cells whose searches this explains. */
  readonly searches?: readonly string[];
}

export const KNOWN_MISSES: readonly ExplainedCells[] = [
  {
    title: "A frozen leader of Patroni 3.0.2 can take the leadership back",
    explanation:
      "The simulator [leaves this defect out](#differences-from-the-real-database). With Patroni 4.0.7, which checks the leader key first, the predicted setup lost nothing in five freezes.",
    writes: [
      "patroni-other-timeouts: leader-pause",
      "patroni-defaults: leader-pause",
      "patroni-searches: leader-pause",
      "patroni: leader-pause, does not lead the controller",
      "patroni: leader-pause, leads the controller",
      "patroni-sync: leader-pause, leads the controller",
    ],
  },
  {
    title: "A Redis client can wait long after the repair",
    explanation:
      "A client that stays with a dead machine learns of its return only from TCP's next retransmission. Linux doubles that interval, so the attempts come about 13, 27, 54 and 107 s after the fault. The simulator has no such back-off.",
    writes: ["redis-defaults: disk-loss", "redis-sentinel: disk-loss"],
  },
  {
    title: "With min-replicas-to-write, writes wait for a full copy",
    explanation:
      "A replica needs a full copy after its own restart, after the master's, or if it got ahead of the new master in a forced failover. The master starts that copy after `repl-diskless-sync-delay` (5 s), and refuses writes while it has too few other replicas. Simulated replicas catch up at once, so these cells have a warning.",
    writes: [
      "redis-min-replicas: follower-then-leader after 7 s",
      "redis-min-replicas: rolling-restart",
      "redis-min-replicas: leader-restart",
    ],
  },
  {
    title: "Writes that need every copy resume late",
    explanation:
      "A node with an empty disk joins as a new node, and gets its copy only when `delayed_timeout` has passed since the old one left. After the freeze, the former primary needed 4 s to rejoin, and writes timed out for another 8 s, probably behind the queued ones. Both cells have a warning.",
    writes: ["opensearch-all-active-rest: disk-loss", "opensearch-all-active-rest: leader-pause"],
  },
  {
    title: "OpenSearch counts the active copies only before a write",
    explanation:
      "When the frozen follower was removed, the writes that waited for it were acknowledged without it, which split the outage in two. The simulated leader acknowledges none until the follower returns.",
    writes: ["opensearch-all-active: follower-pause"],
  },
  {
    title: "The etcd client also writes through followers",
    explanation:
      "A frozen follower therefore holds up some writes until their deadline. Simulated clients write only to the leader.",
    writes: ["etcd-defaults: follower-pause", "etcd: follower-pause"],
  },
  {
    title: "Elections vary more than a few runs show",
    explanation: "These runs were below the 1 s that counts as a pause.",
    writes: ["etcd-defaults: leader-restart", "etcd-restarts: leader-restart"],
  },
  {
    title: "The wait for a silent primary is either short or long",
    explanation:
      "These runs had the short wait. In `mongodb-defaults`, the other secondary was already replicating from the member that won.",
    writes: ["mongodb-defaults: leader-pause", "mongodb-w1: disk-loss"],
  },
  {
    title: "A busy machine starts servers slowly",
    explanation:
      "The simulator has the times of an idle machine. The rig's runs of the same failure agree, although their settings can differ. Expect such delays in an overloaded cluster.",
    writes: ["etcd: rolling-restart", "mongodb-w1: follower-then-leader after 10 s"],
  },
  {
    title: "A busy machine starts servers and promotes replicas slowly",
    explanation:
      "The simulator has the times of an idle machine. The rig's runs of the same failures agree, although some had other settings. Expect such delays in an overloaded cluster.",
    writes: [
      "opensearch: leader-crash, does not lead the controller",
      "opensearch: leader-crash, leads the controller",
      "opensearch: follower-then-leader after 24 s",
      "opensearch: rolling-restart",
      "opensearch-two-nodes: leader-crash, leads the controller",
    ],
  },
  {
    title: "Patroni's own steps vary",
    explanation:
      "Without etcd, this primary began to demote itself on time, but took writes for another 10 s. The switchover was below the 1 s that counts as a pause.",
    writes: ["patroni-three-replicas: controller-down", "patroni-three-replicas: rolling-restart"],
  },
  {
    title: "An isolated Patroni leader can be slow to return",
    explanation:
      "With two machines that also run etcd, writes resumed 24 to 28 s after the partition had healed. In the run that was examined, the leader was still completing its demotion.",
    writes: ["patroni-two-machines: leader-isolated"],
  },
  {
    title: "Chance decides how many searches reach a silent node",
    explanation:
      "A simulated search reaches either copy with the same probability, so about half of them fail until the node is declared down. In this single run, three quarters did.",
    searches: ["opensearch-searches: leader-isolated"],
  },
  {
    title: "A returning Qdrant node also takes writes",
    explanation:
      "It does so until the consensus reaches it. If the other replica is down, those writes are lost. A simulated replica only answers searches in that time, so these cells have a warning.",
    writes: [
      "qdrant-defaults: follower-then-leader after 7 s, does not lead the controller",
      "qdrant-defaults: follower-then-leader after 7 s, leads the controller",
    ],
  },
  {
    title: "The consensus reaches a restarted Qdrant node after a varying time",
    explanation:
      "If it must first elect a leader, the simulated node is stale for 2 s, which is the least time that counts. In these runs, real nodes were stale for 0 to 3 s. A real Raft leader also stays in office without a majority, and then needs no election.",
    searches: [
      "qdrant-defaults: leader-restart, leads the controller",
      "qdrant-three-copies: follower-then-leader after 7 s, does not lead the controller",
      "qdrant-three-copies: follower-then-leader after 7 s, leads the controller",
    ],
  },
  {
    title: "Qdrant's writes need not wait for an election",
    explanation:
      "A node disables a crashed peer by itself, and later writes go ahead. The simulated pause is fitted to slower exploratory runs, in which the default `update_rate_limit` probably held them back.",
    writes: [
      "qdrant-defaults: leader-crash, leads the controller",
      "qdrant-defaults: rolling-restart",
      "qdrant-restarts: rolling-restart",
      "qdrant-defaults: leader-restart, leads the controller",
    ],
  },
  {
    title: "A restarted Qdrant node can be ready too early",
    explanation:
      "Its readiness depends only on what the consensus has committed, which need not yet include its deactivation. The node then answers from its old state, which lasted for up to 8 s even if no other node stopped. If the next node stops at once, it can last much longer, and the writes that only one of two copies took can be lost. A simulated rolling restart waits until each node has caught up, so these cells have warnings.",
    writes: ["qdrant-two-nodes: rolling-restart", "qdrant-three-nodes: rolling-restart"],
    searches: [
      "qdrant-two-nodes: rolling-restart",
      "qdrant-three-nodes: rolling-restart",
      "qdrant-three-copies-restarts: rolling-restart",
      "qdrant-restarts: rolling-restart",
    ],
  },
  {
    title: "One rolling restart of three Qdrant copies stopped writes for 25 s",
    explanation:
      "The cause is not known. The last node took about 30 s to shut down, and the rig refused the two runs beside this one as overloaded. The other two recorded runs paused for 1.5 s.",
    writes: ["qdrant-three-copies-restarts: rolling-restart"],
  },
  {
    title: "A long isolation of three copies fails no search, but misses most items",
    explanation:
      "Every real node had every shard, and answered all its searches. The isolated node lacked 55% of the items, against a simulated 18%, because most of the rig's writes add an item, whereas most simulated writes update one. If it had led Raft, its answers also stayed wrong for a second after it had rejoined, when other clients could reach it.",
    searches: [
      "qdrant-three-copies-long-isolation: leader-isolated, does not lead the controller",
      "qdrant-three-copies-long-isolation: leader-isolated, leads the controller",
    ],
  },
  {
    title: "The end of an isolation varies",
    explanation:
      "With two copies, the drill always says that the replicas may never agree, but they agreed after 3 of 16 isolations. The isolated node once kept its writes instead of losing them. Real clients also lost only one search, probably because a failed write makes their load balancer move the searches too.",
    writes: ["qdrant-long-isolation: leader-isolated, leads the controller"],
    searches: [
      "qdrant-defaults: leader-isolated, does not lead the controller",
      "qdrant-defaults: leader-isolated, leads the controller",
      "qdrant-long-isolation: leader-isolated, does not lead the controller",
      "qdrant-long-isolation: leader-isolated, leads the controller",
    ],
  },
  {
    title: "Healthy Qdrant nodes do not wait for a silent peer",
    explanation:
      "They lost no search, probably because Qdrant prefers its own replica and otherwise asks two at once. A simulated client asks one replica of each shard.",
    searches: [
      "qdrant-shards: leader-isolated, does not lead the controller",
      "qdrant-shards: leader-isolated, leads the controller",
    ],
  },
  {
    title: "A Weaviate node waits for a Raft leader for a varying time",
    explanation:
      "Real starts took 2 to 10 s, and clients lost up to three searches on the starting node. Simulated elections have fixed times, and a cell can turn on a single search. A slow start also shortens the real time to agreement, from which it is subtracted.",
    searches: [
      "weaviate-defaults: follower-then-leader after 7 s, leads the controller",
      "weaviate-no-repair: follower-then-leader after 7 s, leads the controller",
      "weaviate-two-nodes: leader-crash, does not lead the controller",
      "weaviate-two-nodes: leader-crash, leads the controller",
      "weaviate-five-nodes: leader-crash, leads the controller",
    ],
  },
  {
    title: "Weaviate's repair can finish sooner",
    explanation:
      "According to the source, repair repeats every 5 s while it has objects to send. Simulated rounds are always 30 s apart.",
    searches: [
      "weaviate-shards: disk-loss, does not lead the controller",
      "weaviate-five-nodes: leader-crash, does not lead the controller",
    ],
  },
  {
    title: "One of two Weaviate nodes writes alone during a short restart",
    explanation:
      "Presumably a node that shuts down leaves gossip at once, so that the level no longer counts it, and Raft's leader stays in office for those 3 s. Simulated writes wait for the node, which therefore misses none, so this cell has a warning.",
    writes: ["weaviate-two-nodes-restart: rolling-restart"],
    searches: ["weaviate-two-nodes-restart: rolling-restart"],
  },
  {
    title: "Weaviate's elections vary",
    explanation:
      "After two crashes, Raft has no majority and must elect again. A real election waits for a random timeout of at least 5 s, whereas the simulated times are fixed.",
    writes: [
      "weaviate-defaults: follower-then-leader after 7 s, does not lead the controller",
      "weaviate-no-repair: follower-then-leader after 7 s, does not lead the controller",
      "weaviate-no-repair: follower-then-leader after 7 s, leads the controller",
    ],
  },
  {
    title: "Real runs of Cassandra vary more than the tolerance",
    explanation:
      "The phase of two timers decides when the hints arrive, and a coordinator's choice of replica decides whether a probe sees the stale node, or waits for the dead one. After a kill, the nodes agreed again after 0 to 18 s in seven runs, as far as the probes could see. The logs of two show a write that never arrived, so the drill says that the replicas may never agree. The rig's nodes also start together, so their timers are closer than the simulated ones.",
    searches: [
      "cassandra-defaults: leader-crash",
      "cassandra-one: leader-crash",
      "cassandra-defaults: leader-restart",
      "cassandra-defaults: follower-then-leader after 4 s",
    ],
  },
  {
    title: "A fault of 10 s is too short for Cassandra's forwarded searches",
    explanation:
      "More than half of the searches fail for that long, so with some seeds one client's last three do. The drill then extends the fault, and its times come from the longer one. Its own faults last 20 s. After the isolation, the real hints also came about 6 s sooner.",
    searches: ["cassandra-defaults: leader-pause", "cassandra-defaults: leader-isolated"],
  },
  {
    title: "Cassandra's hints arrive sooner after a long freeze",
    explanation:
      "The real node had caught up 6 to 9 s after it woke, which is within one round of hints. The simulated node needs two rounds.",
    searches: ["cassandra-four-nodes: leader-pause"],
  },
  {
    title: "Cassandra refuses a write that cannot reach its level",
    explanation:
      "If gossip knows that too few replicas are up, the write is stored nowhere. A simulated write that fails before its coordinator knows this stays on the replicas that it reached, so the replicas differ until the hints arrive.",
    searches: ["cassandra-all: rolling-restart"],
  },
];

/** Predicted cells to which the model was fitted afterwards. List only the side that was fitted. */
export const FITTED_CELLS: readonly ExplainedCells[] = [
  {
    title: "OpenSearch promotes a replica at once",
    explanation:
      "The predicted pause after a crash was ten times too long, and held only because it was just below 1 s. The preset's `promotionTime` and `electionTime` now come from the rig's runs, so today's result counts as calibration.",
    writes: ["opensearch-other-timeouts: leader-crash"],
  },
  {
    title: "An isolated node that lacks a shard gives no answers",
    explanation:
      "The prediction counted its stale replicas as wrong answers, but its real searches failed until the partition healed. The probes now do the same, so today's result counts as calibration.",
    searches: [
      "qdrant-shards: leader-isolated, does not lead the controller",
      "qdrant-shards: leader-isolated, leads the controller",
    ],
  },
  {
    title: "A Weaviate node cannot finish starting without a Raft leader",
    explanation:
      "The prediction let it serve at once. The preset now has `neededToStart`, so today's result counts as calibration.",
    searches: [
      "weaviate-two-nodes: leader-crash, does not lead the controller",
      "weaviate-two-nodes: leader-crash, leads the controller",
    ],
  },
  {
    title: "Two copies may differ after a rolling restart",
    explanation:
      "The predictions promised agreement, but the copies on three nodes still differed two minutes after one run. A warning now withdraws that promise, so today's result counts as calibration.",
    searches: ["qdrant-two-nodes: rolling-restart", "qdrant-three-nodes: rolling-restart"],
  },
  {
    title: "Three copies agree again after two crashes",
    explanation:
      "The prediction warned that refused writes would stay on one replica. The real replicas agreed in all six runs, presumably because both crashed nodes recovered from the survivor. The warning no longer applies here, so today's result counts as calibration.",
    searches: [
      "qdrant-three-copies: follower-then-leader after 7 s, does not lead the controller",
      "qdrant-three-copies: follower-then-leader after 7 s, leads the controller",
    ],
  },
];
