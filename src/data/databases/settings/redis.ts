import { toMillis, toSeconds } from "../../../base/units.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import { listControllerMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import { countVotesToElect } from "../../../model/protocol/replication/quorumSizes.ts";
import { checkEnoughReplicas, defineSearchTarget } from "./commonSettings.ts";
import { durationOfMillis, type SettingCaveat, type SettingGroup, type SettingTable } from "./settingTable.ts";
import { integerWithUnit, ON_OR_OFF, oneOfWords, type ParsedValue, YES_OR_NO } from "./settingValues.ts";

const REDIS_CONF = "https://github.com/redis/redis/blob/unstable/redis.conf";

const DOWN_AFTER = "down-after-milliseconds";

/** Sentinel pings once a second, or more often for a short timeout. The controller needs two pings in each timeout. */
function findPingMillis(downAfter: number): number {
  return Math.min(1_000, downAfter / 2);
}

const FAILOVER: SettingGroup<{ [DOWN_AFTER]: number }> = {
  label: "Failover",
  formSection: "main",
  settings: {
    [DOWN_AFTER]: {
      description: "Time until a silent master counts as down.",
      format: integerWithUnit("milliseconds", { min: 1, simulatedMax: toMillis(LIMITS.controllerTimeout.max) }),
      default: 30_000,
      optionPaths: ["cluster.controller.failoverAfter"],
      caveats: [
        {
          text: "Make the change on every Sentinel, because they do not pass it on to each other.",
          source: "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/",
        },
      ],
    },
  },
  note: "In sentinel.conf. Replace mymaster with the name in your “sentinel monitor” line. Every failover is an unclean election.",
  read: ({ cluster: { controller } }) => {
    if (controller === undefined) return undefined;
    const downAfter = toMillis(controller.failoverAfter);
    const mismatches = [
      ...(controller.lease === undefined ? [] : ["There is no lease, so real writes continue without the Sentinels."]),
      ...(toMillis(controller.pingInterval) === findPingMillis(downAfter) ? [] : ["The ping interval has no setting."]),
    ];
    return { values: { [DOWN_AFTER]: downAfter }, mismatch: mismatches.join(" ") || undefined };
  },
  listAlternatives: (values) => [{ [DOWN_AFTER]: 100 * Math.round(values[DOWN_AFTER] / 300) }],
  write: (values) => ({
    "cluster.controller.failoverAfter": durationOfMillis(values[DOWN_AFTER]),
    "cluster.controller.pingInterval": durationOfMillis(findPingMillis(values[DOWN_AFTER])),
  }),
  print: (values) => `sentinel ${DOWN_AFTER} mymaster ${values[DOWN_AFTER]}`,
};

const MIN_REPLICAS = "min-replicas-to-write";
const MAX_LAG = "min-replicas-max-lag";
const DEFAULT_MAX_LAG_SECONDS = 10;

const LIMITED_PROTECTION: SettingCaveat = {
  text: "The master still does not wait for its replicas, so min-replicas-to-write only limits the time in which writes can be lost.",
  source: REDIS_CONF,
  appliesTo: (value) => value !== 0,
};

const ISOLATION: SettingGroup<Record<typeof MIN_REPLICAS | typeof MAX_LAG, number>> = {
  label: "Isolation",
  formSection: "more",
  settings: {
    [MIN_REPLICAS]: {
      description: "Replicas without which the master refuses writes.",
      format: integerWithUnit("count", { min: 0 }),
      default: 0,
      optionPaths: ["cluster.controller.minFollowers"],
      caveats: [LIMITED_PROTECTION],
    },
    [MAX_LAG]: {
      description: "Seconds until a silent replica no longer counts.",
      format: integerWithUnit("seconds", { min: 1, simulatedMax: toSeconds(LIMITS.controllerTimeout.max) }),
      default: DEFAULT_MAX_LAG_SECONDS,
      optionPaths: ["cluster.controller.followerTimeout"],
      caveats: [LIMITED_PROTECTION],
    },
  },
  note: "In redis.conf, on every server. Each setting needs a line of its own, without a comma.",
  read: ({ cluster: { controller } }) => {
    if (controller === undefined) return undefined;
    const { minFollowers = 0, followerTimeout = controller.failoverAfter } = controller;
    const maxLag = minFollowers > 0 ? toSeconds(followerTimeout) : DEFAULT_MAX_LAG_SECONDS;
    return { values: { [MIN_REPLICAS]: minFollowers, [MAX_LAG]: maxLag } };
  },
  listActive: (values) => (values[MIN_REPLICAS] > 0 ? Object.keys(values) : [MIN_REPLICAS]),
  check: (values, config) => checkEnoughReplicas(values[MIN_REPLICAS] + 1, config),
  listAlternatives: (values) => [
    { [MIN_REPLICAS]: values[MIN_REPLICAS] === 0 ? 1 : values[MIN_REPLICAS] - 1 },
    { [MAX_LAG]: Math.ceil(values[MAX_LAG] / 3) },
  ],
  write: (values) => ({
    "cluster.controller.minFollowers": values[MIN_REPLICAS],
    ...(values[MIN_REPLICAS] > 0 && { "cluster.controller.followerTimeout": `${values[MAX_LAG]}s` }),
  }),
  print: (values) =>
    `${MIN_REPLICAS} ${values[MIN_REPLICAS]}${values[MIN_REPLICAS] > 0 ? `, ${MAX_LAG} ${values[MAX_LAG]}` : ""}`,
};

const PERSISTENCE: SettingGroup<{ appendonly: boolean }> = {
  label: "Persistence",
  formSection: "more",
  settings: {
    appendonly: {
      description: "Whether a restarted server still has its writes.",
      format: YES_OR_NO,
      default: false,
      optionPaths: ["cluster.rules.persistLog"],
      caveats: [
        {
          text: "Turn appendonly on with CONFIG SET first. If you just edit redis.conf and restart, you can lose the existing data.",
          source: REDIS_CONF,
          appliesTo: (value) => value === true,
        },
        {
          text: "Redis strongly advises persistence, because a master that restarts empty also empties its replicas.",
          source: "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/",
          appliesTo: (value) => value === false,
        },
      ],
    },
  },
  read: ({ cluster }) => ({ values: { appendonly: cluster.rules.persistLog } }),
  write: ({ appendonly }) => ({ "cluster.rules.persistLog": appendonly }),
  print: ({ appendonly }) => `appendonly ${appendonly ? "yes" : "no"}`,
};

const CLIENT_WORDS = oneOfWords(["sticky", "following"]);

/** Also takes the values of ioredis's own option, `failoverDetector`. */
function parseClient(text: string): ParsedValue<"sticky" | "following"> {
  const flag = ON_OR_OFF.parse(text);
  return "value" in flag ? { value: flag.value ? "following" : "sticky" } : CLIENT_WORDS.parse(text);
}

const CLIENT: SettingGroup<{ client: "sticky" | "following" }> = {
  label: "Client",
  formSection: "main",
  settings: {
    client: {
      description: "Sticky clients stay with a silent master. Following clients move to the new one.",
      otherNames: ["failoverDetector"],
      format: { ...CLIENT_WORDS, parse: parseClient },
      default: "sticky",
      optionPaths: ["cluster.controller.client"],
      caveats: [
        {
          text: "To follow a failover with ioredis, set failoverDetector. The client must be able to subscribe to the Sentinels’ messages.",
          source: "https://github.com/redis/ioredis/blob/main/lib/connectors/SentinelConnector/FailoverDetector.ts",
          appliesTo: (value) => value === "following",
        },
      ],
    },
  },
  note: "An option of the ioredis client. Other clients have their own ways to follow a failover.",
  read: ({ cluster: { controller } }) => controller && { values: { client: controller.client ?? "following" } },
  write: ({ client }) => ({ "cluster.controller.client": client }),
  print: ({ client }) => `{ failoverDetector: ${client === "following"} }`,
};

const READS = defineSearchTarget("role", {
  description: "Where searches go: to the master, or to replicas.",
  policies: { master: "leader", slave: "any" },
  approximated: ["slave"],
  default: "master",
  caveats: [],
  note: "An option of the ioredis connection for searches. Writes need a connection to the master.",
  print: (value) => `{ role: "${value}" }`,
});

export const REDIS_SETTINGS: SettingTable = {
  groups: [FAILOVER, ISOLATION, PERSISTENCE, CLIENT, READS],
  fixed: [
    // The simulated Sentinels decide by majority, and a separate controller stands for three of them.
    {
      name: "quorum",
      prefix: "sentinel.",
      value: 2,
      valueIn: (config) => countVotesToElect(listControllerMembers(config).length || 3),
    },
    { name: "appendfsync", value: "always" },
    { name: "replica-priority", value: 100 },
  ],
  notSimulated: {
    quorum: "It would set how many Sentinels must agree that the master is down.",
    appendfsync: "It would set how many acknowledged writes a power failure can lose.",
    "failover-timeout": "It would set how soon Sentinel repeats a failover that did not finish.",
    "replica-priority": "It would decide which replica Sentinel promotes.",
  },
};
