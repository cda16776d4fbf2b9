import { toMillis } from "../../../base/units.ts";
import { electsLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { defineSearchTarget } from "./commonSettings.ts";
import { durationOfMillis, type SettingCaveat, type SettingGroup, type SettingTable } from "./settingTable.ts";
import { integerWithUnit, ON_OR_OFF } from "./settingValues.ts";

const HEARTBEAT = "heartbeat-interval";
const TIMEOUT = "election-timeout";
const MIN_HEARTBEATS = 5;
const RULE = `The ${TIMEOUT} must be at least ${MIN_HEARTBEATS} times the ${HEARTBEAT}.`;

const TUNING_CAVEAT: SettingCaveat = {
  text: "Give all members the same timings, and keep election-timeout at least ten times the round trip between them. A slow disk can also cause elections.",
  source: "https://etcd.io/docs/v3.5/tuning/",
};

const ELECTIONS: SettingGroup<Record<typeof HEARTBEAT | typeof TIMEOUT, number>> = {
  label: "Elections",
  formSection: "main",
  settings: {
    [HEARTBEAT]: {
      otherNames: ["ETCD_HEARTBEAT_INTERVAL"],
      description: "Milliseconds between the leader’s messages.",
      format: integerWithUnit("milliseconds", { min: 1, max: 10_000 }),
      default: 100,
      optionPaths: ["cluster.heartbeatInterval"],
      caveats: [TUNING_CAVEAT],
    },
    [TIMEOUT]: {
      otherNames: ["ETCD_ELECTION_TIMEOUT"],
      description: "Milliseconds of silence before an election.",
      format: integerWithUnit("milliseconds", { min: MIN_HEARTBEATS, max: 50_000 }),
      default: 1_000,
      optionPaths: ["cluster.electionTimeout"],
      formula: "1 to 2 times election-timeout, minus heartbeat-interval",
      caveats: [TUNING_CAVEAT],
    },
  },
  note: RULE,
  read: ({ cluster }) => {
    if (!electsLeader(cluster)) return undefined;
    const [heartbeat, { min, max }] = [toMillis(cluster.heartbeatInterval), cluster.electionTimeout];
    const timeout = toMillis(min) + heartbeat;
    if (toMillis(max) === 2 * timeout - heartbeat) return { values: { [HEARTBEAT]: heartbeat, [TIMEOUT]: timeout } };
    return {
      values: { [HEARTBEAT]: heartbeat, [TIMEOUT]: Math.max(timeout, MIN_HEARTBEATS * heartbeat) },
      mismatch: `With a ${HEARTBEAT} H and an ${TIMEOUT} T of at least ${MIN_HEARTBEATS}H, etcd always has "electionTimeout": [T - H, 2T - H].`,
    };
  },
  check: (values) =>
    values[TIMEOUT] < MIN_HEARTBEATS * values[HEARTBEAT]
      ? `${RULE} Raise it to ${MIN_HEARTBEATS * values[HEARTBEAT]}, or lower the ${HEARTBEAT}.`
      : undefined,
  listAlternatives: (values) => {
    const timeout = Math.round(values[TIMEOUT] / 2);
    return [{ [TIMEOUT]: timeout, [HEARTBEAT]: Math.min(values[HEARTBEAT], Math.floor(timeout / MIN_HEARTBEATS)) }];
  },
  write: (values) => ({
    "cluster.heartbeatInterval": durationOfMillis(values[HEARTBEAT]),
    "cluster.electionTimeout": [1, 2].map((times) => durationOfMillis(times * values[TIMEOUT] - values[HEARTBEAT])),
  }),
  print: (values) => `--${HEARTBEAT} ${values[HEARTBEAT]} --${TIMEOUT} ${values[TIMEOUT]}`,
};

const PRE_VOTE: SettingGroup<{ "pre-vote": boolean }> = {
  label: "Pre-vote",
  formSection: "more",
  settings: {
    "pre-vote": {
      otherNames: ["ETCD_PRE_VOTE"],
      description: "Whether a member asks before it starts an election.",
      format: ON_OR_OFF,
      default: true,
      optionPaths: ["cluster.rules.preVote"],
      caveats: [
        {
          text: "Without pre-vote, a member that returns from a partition can disrupt the cluster.",
          source: "https://github.com/etcd-io/etcd/blob/main/server/embed/config.go",
          appliesTo: (value) => value === false,
        },
      ],
    },
  },
  read: ({ cluster }) => (electsLeader(cluster) ? { values: { "pre-vote": cluster.rules.preVote } } : undefined),
  write: (values) => ({ "cluster.rules.preVote": values["pre-vote"] }),
  print: (values) => `--pre-vote=${values["pre-vote"]}`,
};

const READS = defineSearchTarget("consistency", {
  description: "Where reads go: l (linearizable) needs the leader, and s (serializable) any member.",
  policies: { l: "linearizable", s: "any" },
  default: "l",
  caveats: [],
  note: "For etcdctl get. With s, a member answers from its local data.",
  print: (value) => `--consistency=${value}`,
});

export const ETCD_SETTINGS: SettingTable = {
  groups: [ELECTIONS, PRE_VOTE, READS],
  notSimulated: {
    "snapshot-count": "It would change how often a member compacts its log.",
    "quota-backend-bytes": "It would stop writes once the database has reached that size.",
  },
};
