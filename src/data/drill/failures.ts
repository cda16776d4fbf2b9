/** The standard failures of the drill. The ids are public: they appear in the JSON output. */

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

export const FAILURE_TITLES: Readonly<Record<FailureId, string>> = {
  none: "Nothing fails",
  "leader-crash": "The leader crashes",
  "leader-pause": "The leader freezes",
  "follower-pause": "A follower freezes",
  "leader-isolated": "The leader is isolated with a client",
  "follower-then-leader": "A follower fails, then the leader",
  "controller-down": "The controller is down",
  "zone-outage": "A zone goes down",
  "disk-loss": "The leader’s machine and disk die",
  "rolling-restart": "Rolling restart",
  "leader-restart": "The leader restarts at once",
};
