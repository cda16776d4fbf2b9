/** The public ids of the drill's failures, in the order of its rows. `drill/failureTable.ts` describes each failure. */

export const FAILURE_IDS = [
  "none",
  "leader-crash",
  "leader-pause",
  "follower-pause",
  "leader-isolated",
  "follower-then-leader",
  "controller-down",
  "zone-outage",
  "disk-loss",
  "rolling-restart",
  "leader-restart",
] as const;

export type FailureId = (typeof FAILURE_IDS)[number];
