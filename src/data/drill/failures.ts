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

/** Each completes a sentence with "if". */
export const FAILURE_CONDITIONS: Readonly<Record<Exclude<FailureId, "none">, string>> = {
  "leader-crash": "the leader crashes",
  "leader-pause": "the leader freezes",
  "follower-pause": "a follower freezes",
  "leader-isolated": "the leader is isolated",
  "follower-then-leader": "a follower and then the leader fail",
  "controller-down": "the controller is down",
  "zone-outage": "a zone goes down",
  "disk-loss": "the leader’s machine and disk die",
  "rolling-restart": "the replicas restart in turn",
  "leader-restart": "the leader restarts at once",
};
