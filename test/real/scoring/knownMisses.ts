// Every recorded cell in which the drill is wrong, by cause. The pages in docs/databases print these lists.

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
];

/** Predicted cells to which the model was fitted afterwards. List only the side that was fitted. */
export const FITTED_CELLS: readonly ExplainedCells[] = [
  {
    title: "OpenSearch promotes a replica at once",
    explanation:
      "The predicted pause after a crash was ten times too long, and held only because it was just below 1 s. The preset's `promotionTime` and `electionTime` now come from the rig's runs, so today's result counts as calibration.",
    writes: ["opensearch-other-timeouts: leader-crash"],
  },
];
