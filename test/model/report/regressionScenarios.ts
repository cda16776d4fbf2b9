// Random scenarios in which the report once disagreed with its references.

/** Two doomed writes are left only in a learner's snapshot. */
export const DOOMED_IN_SNAPSHOT = {
  format: "replicascope-scenario",
  version: 1,
  seed: 10,
  cluster: { mode: "async", processingCost: "0s" },
  workload: { writesPerSecond: 30, embedding: "letters" },
  until: "5s",
  actions: [
    { at: "270ms", do: "restore", from: "r3", to: "r1" },
    { at: "540ms", do: "restartAll", lasts: "200ms" },
    { at: "810ms", do: "addReplica", voter: false },
    { at: "1080ms", do: "isolate", replica: "r1", for: "900ms" },
    { at: "1350ms", do: "corrupt", replica: "r2" },
    { at: "1620ms", do: "partition", groups: [["r2", "c1"]], for: "900ms" },
    { at: "1890ms", do: "slow", replica: "r2", factor: 3 },
    { at: "2160ms", do: "wipe", replica: "r3" },
    { at: "2430ms", do: "crash", replica: "r2", for: "300ms" },
    { at: "2700ms", do: "write", id: "p-001", draft: 1 },
    { at: "3240ms", do: "isolate", replica: "r1", for: "900ms" },
    { at: "3780ms", do: "setDegrade", on: true },
    { at: "4050ms", do: "removeReplica", replica: "r3" },
    { at: "4320ms", do: "setMembership", membershipChange: "single", changeCounts: "committed" },
  ],
};

/** The leader is wiped while a write and its acknowledgement are in flight. r3 stores the write at 3,791 ms. */
export const LAST_COPY_IN_FLIGHT = {
  format: "replicascope-scenario",
  version: 1,
  seed: 69,
  cluster: { mode: "async", processingCost: "0s" },
  workload: { writesPerSecond: 30, embedding: "letters" },
  until: "5s",
  actions: [
    { at: "270ms", do: "write", id: "p-001", draft: 1 },
    { at: "540ms", do: "delete", id: "p-001" },
    { at: "810ms", do: "removeReplica", replica: "r2" },
    { at: "1080ms", do: "deleteCategory", category: "Tents" },
    { at: "1350ms", do: "backup" },
    { at: "1620ms", do: "isolate", replica: "r1", for: "900ms" },
    { at: "1890ms", do: "restoreBackup", replayLog: false },
    { at: "2160ms", do: "read", id: "p-001" },
    { at: "2430ms", do: "restart", replica: "r1" },
    { at: "2700ms", do: "search", text: "lamp" },
    { at: "2970ms", do: "crash", replica: "r3", for: "900ms" },
    { at: "3240ms", do: "crash", replica: "r3", for: "900ms" },
    { at: "3510ms", do: "restart", replica: "r3" },
    { at: "3780ms", do: "wipe", replica: "r1" },
  ],
};

/** r1 was not stopped, and becomes leader at 6,977 ms, although the last committed membership has only r3. */
export const OLD_MEMBERS_ELECT_AGAIN = {
  format: "replicascope-scenario",
  version: 1,
  seed: 24,
  cluster: { mode: "async", processingCost: "0s" },
  workload: { writesPerSecond: 30, embedding: "letters" },
  actions: [
    { at: "270ms", do: "removeReplica", replica: "r2" },
    { at: "2491ms", do: "forceNewCluster", replica: "r3" },
    { at: "6918ms", do: "wipe", replica: "r3" },
  ],
};

/** The second of two leaderless writes is lost with r2's disk. The first is then left only on r3, which is down. */
export const EARLIER_WRITE_OUTLASTS = {
  format: "replicascope-scenario",
  version: 1,
  cluster: { mode: "leaderless" },
  workload: { clients: 1 },
  until: "15s",
  actions: [
    { at: "1s", do: "write", id: "p-001", draft: 1 },
    { at: "2s", do: "crash", replica: "r3" },
    { at: "2100ms", do: "write", id: "p-001", draft: 2 },
    { at: "3000ms", do: "wipe", replica: "r1" },
    { at: "3001ms", do: "wipe", replica: "r2" },
  ],
};

/** One of two overlapping partitions ends while a shard is idle. */
export const PARTITION_ENDS_WHILE_IDLE = {
  format: "replicascope-scenario",
  version: 1,
  seed: 7,
  cluster: { mode: "sync", processingCost: "0s" },
  shards: { count: 2, machines: 4, healAfter: "800ms", by: "nearness" },
  workload: { writesPerSecond: 30, embedding: "letters" },
  until: "5s",
  actions: [
    { at: "270ms", do: "setDegrade", on: true },
    { at: "540ms", do: "setTimings", electionTimeout: ["200ms", "400ms"], heartbeatInterval: "60ms" },
    { at: "1350ms", do: "partition", groups: [["m1", "c1"]], for: "300ms" },
    { at: "1620ms", do: "partition", groups: [["m2", "c1"]] },
    { at: "2430ms", do: "restart", machine: "m1" },
    { at: "2700ms", do: "disk", machine: "m3", syncTime: "40ms", lies: false },
    { at: "3240ms", do: "isolate", machine: "m3", for: "900ms" },
    { at: "3510ms", do: "crash", machine: "m3" },
    { at: "3780ms", do: "delete", id: "p-001" },
    { at: "4050ms", do: "partition", groups: [["m1", "c1"]], for: "300ms" },
  ],
};

/** No write is acknowledged from 2 s on, although every replica is up and connected. */
export const STALLED_DISK = {
  cluster: { leader: "r1", mode: "sync" },
  workload: { writesPerSecond: 20 },
  actions: [{ at: "2s", do: "disk", replica: "r3", syncTime: "30s" }],
  until: "12s",
};

/** Two writes are lost with the only disk. The second was acknowledged a second after its timeout. */
export const LATE_AND_LOST = {
  cluster: { replicas: 1 },
  workload: { clientTimeout: "500ms" },
  actions: [
    { at: "500ms", do: "write", id: "p-001", draft: 1 },
    { at: "1s", do: "disk", replica: "r1", syncTime: "1500ms" },
    { at: "1s", do: "write", id: "p-002", draft: 1 },
    { at: "3s", do: "wipe", replica: "r1" },
  ],
  until: "4s",
};
