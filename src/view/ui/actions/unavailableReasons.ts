/** Reasons that apply to both actions and settings. */
export const UNAVAILABLE = {
  noRun: "The simulation is not running.",
  presenting: "Stop presenting first.",
  sharded: "Sharded clusters do not support this.",
  shardOverview: "Open a shard first.",
  needsLeaderless: "Switch to leaderless mode first.",
  puzzle: "Puzzles do not allow this.",
} as const;
