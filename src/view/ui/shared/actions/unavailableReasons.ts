/** Reasons that apply to both actions and settings. */
export const UNAVAILABLE = {
  noRun: "The simulation is not running.",
  presenting: "Stop presenting first.",
  shardOverview: "Open a shard first.",
  puzzle: "Puzzles do not allow this.",
} as const;
