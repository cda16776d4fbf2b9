/** The palette's descriptions and synonyms for the entries of the replica, machine and zone menus. */

type EntryHelp = readonly [description: string, synonyms: readonly string[]];

/** By entry id. A submenu's help also applies to its entries. */
export const MENU_ENTRY_HELP: Readonly<Record<string, EntryHelp>> = {
  kill: ["Crash it, so that only data on disk survives", ["crash", "node", "server", "replica"]],
  restart: ["Start it again from disk", ["recover", "node", "server", "replica"]],
  isolate: ["Separate it from the rest of the cluster", ["partition", "split", "cut off"]],
  network: ["Change its network links", ["link"]],
  pause: ["Freeze the process", ["garbage collection", "GC"]],
  resume: ["End the pause", []],
  slowDown: ["Make it process messages much more slowly", ["straggler", "backlog"]],
  lag: ["Make it apply writes a second late", ["stale read", "replication lag"]],
  stopLag: ["End the lag", ["catch up"]],
  restoreSpeed: ["End the slowdown", ["catch up"]],
  slow: ["Change its processing speed", ["straggler", "slow down"]],
  power: ["Simulate a power failure", ["crash"]],
  disk: ["Cause or end a disk fault", ["fsync", "storage"]],
  clock: ["Change its clock", ["skew", "drift"]],
  dropSent: ["Lose what it sent before it stopped", ["in flight"]],
  timeOut: ["Fire its election timer", ["timeout", "candidate", "split vote"]],
  promote: ["Make it leader, even if it lacks writes", ["split brain", "failover"]],
  transfer: ["Make it leader without waiting for a timeout", ["leadership", "hand over"]],
  membership: ["Change the cluster’s membership", ["membership", "reconfiguration"]],
  inspect: ["Show its state and its data", ["votedFor", "matchIndex", "nextIndex"]],
  machine: ["Set its process, clock and disk faults", []],
  add: ["Grow the cluster", ["node", "server", "membership", "learner"]],
  restartAll: ["Restart the cluster in stages", ["upgrade", "deploy"]],
};
