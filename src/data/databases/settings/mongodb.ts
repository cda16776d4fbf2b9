import { millis, toMillis } from "../../../base/units.ts";
import { electsLeader } from "../../../model/protocol/config/clusterTraits.ts";
import {
  effectiveReadPolicy,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import { checkEnoughReplicas, countLevel, findWriteLevel } from "./commonSettings.ts";
import { durationOfMillis, type SettingGroup, type SettingTable } from "./settingTable.ts";
import { countOrKeyword, integerWithUnit, oneOfWords } from "./settingValues.ts";

const MILLISECONDS = integerWithUnit("milliseconds", { min: 1, simulatedMax: toMillis(LIMITS.timing.max) });

const WRITES: SettingGroup<{ w: number | "majority" }> = {
  label: "Write",
  formSection: "main",
  settings: {
    w: {
      prefix: "writeConcern.",
      description: "Members that a write waits for, or “majority”.",
      format: countOrKeyword("majority", 1),
      default: "majority",
      optionPaths: ["cluster.writeQuorum", "cluster.mode"],
      notSimulated: { 0: "Clients would get no acknowledgement, and would not notice a failed write. Use 1 instead." },
      caveats: [
        {
          text: "With w: 1, a write is rolled back if the primary steps down before a secondary has it.",
          source: "https://www.mongodb.com/docs/manual/reference/write-concern/",
          appliesTo: (value) => value === 1,
        },
      ],
    },
  },
  read: ({ cluster }) => {
    if (usesRegionalQuorums(cluster)) return undefined;
    const isMajority = findWriteLevel(["ONE", "QUORUM", "ALL"], cluster) === "QUORUM";
    return { values: { w: isMajority ? "majority" : replicasToAcknowledge(cluster) } };
  },
  check: ({ w }, config) => checkEnoughReplicas(w === "majority" ? 1 : w, config),
  listAlternatives: () => [{ w: "majority" }, { w: 1 }],
  write: ({ w }, { cluster }) => ({
    "cluster.writeQuorum": w === "majority" ? countLevel("QUORUM", cluster.replicaCount) : w,
  }),
  print: ({ w }) => `{ w: ${JSON.stringify(w)}, j: true }`,
};

const READ_PREFERENCES = ["primary", "primaryPreferred", "secondary", "secondaryPreferred", "nearest"] as const;

const READS: SettingGroup<{ readPreference: (typeof READ_PREFERENCES)[number] }> = {
  label: "Read",
  formSection: "main",
  settings: {
    readPreference: {
      description: "The members that answer searches.",
      format: oneOfWords(READ_PREFERENCES),
      default: "primary",
      optionPaths: ["cluster.readPolicy"],
      formula: "leader for primary, otherwise any",
      caveats: [
        {
          text: "Every read preference except primary can return stale data.",
          source: "https://www.mongodb.com/docs/manual/core/read-preference/",
          appliesTo: (value) => value !== "primary",
        },
      ],
    },
  },
  approximate: ({ readPreference }) =>
    readPreference === "primary" || readPreference === "nearest"
      ? undefined
      : `The read preference ${readPreference} is simulated as nearest, so any member can answer.`,
  read: ({ cluster }) => {
    const policy = effectiveReadPolicy(cluster);
    if (policy !== "leader" && policy !== "any") return undefined;
    return { values: { readPreference: policy === "leader" ? "primary" : "nearest" } };
  },
  write: ({ readPreference }) => ({ "cluster.readPolicy": readPreference === "primary" ? "leader" : "any" }),
  print: ({ readPreference }) => `readPreference: "${readPreference}"`,
};

/** Each member adds a random offset of up to 15% to the election timeout. */
const LONGEST_TIMEOUT_FACTOR = 1.15;
const DEFAULT_ELECTION_TIMEOUT_MS = 10_000;

const ELECTIONS: SettingGroup<{ electionTimeoutMillis: number; heartbeatIntervalMillis: number }> = {
  label: "Elections",
  formSection: "main",
  settings: {
    electionTimeoutMillis: {
      prefix: "settings.",
      description: "Silence before an election.",
      format: MILLISECONDS,
      default: DEFAULT_ELECTION_TIMEOUT_MS,
      optionPaths: ["cluster.electionTimeout"],
      formula: `1 to ${LONGEST_TIMEOUT_FACTOR} times electionTimeoutMillis`,
      caveats: [
        {
          text: "Below the default, brief network delays can cause more elections, and so more rollbacks of writes with w: 1.",
          source: "https://www.mongodb.com/docs/manual/replication/",
          appliesTo: (value) => Number(value) < DEFAULT_ELECTION_TIMEOUT_MS,
        },
      ],
    },
    heartbeatIntervalMillis: {
      prefix: "settings.",
      description: "Time between heartbeats.",
      format: MILLISECONDS,
      default: 2_000,
      optionPaths: ["cluster.heartbeatInterval"],
    },
  },
  note: "In the replica set’s configuration. MongoDB reserves heartbeatIntervalMillis for internal use.",
  read: ({ cluster }) => {
    if (!electsLeader(cluster)) return undefined;
    const timeout = toMillis(cluster.electionTimeout.min);
    const isExact = cluster.electionTimeout.max === millis(LONGEST_TIMEOUT_FACTOR * timeout);
    return {
      values: { electionTimeoutMillis: timeout, heartbeatIntervalMillis: toMillis(cluster.heartbeatInterval) },
      mismatch: isExact ? undefined : "The longest election timeout is always 15% above electionTimeoutMillis.",
    };
  },
  listAlternatives: (values) => [{ electionTimeoutMillis: Math.round(values.electionTimeoutMillis / 2) }],
  write: ({ electionTimeoutMillis: timeout, heartbeatIntervalMillis }) => ({
    "cluster.electionTimeout": [timeout, LONGEST_TIMEOUT_FACTOR * timeout].map(durationOfMillis),
    "cluster.heartbeatInterval": durationOfMillis(heartbeatIntervalMillis),
  }),
};

const CLIENT: SettingGroup<{ serverSelectionTimeoutMS: number }> = {
  label: "Client",
  settings: {
    serverSelectionTimeoutMS: {
      description: "Time that a driver waits for a primary.",
      format: MILLISECONDS,
      default: 30_000,
      optionPaths: ["workload.clientTimeout"],
    },
  },
  note: "The simulated timeout covers the whole request, and not only the wait for a primary.",
  read: ({ workload }) => workload && { values: { serverSelectionTimeoutMS: toMillis(workload.clientTimeout) } },
  write: (values) => ({ "workload.clientTimeout": durationOfMillis(values.serverSelectionTimeoutMS) }),
};

const ARBITER =
  "An arbiter would vote without storing data. With two data members, the default becomes w: 1, which can lose writes, and majority writes stop when either member fails.";

export const MONGODB_SETTINGS: SettingTable = {
  groups: [WRITES, READS, ELECTIONS, CLIENT],
  fixed: [
    { name: "j", prefix: "writeConcern.", value: true },
    { name: "wtimeout", prefix: "writeConcern.", value: 0 },
    { name: "arbiterOnly", value: false },
    { name: "arbiter.enabled", value: false },
    { name: "priority", value: 1 },
    { name: "votes", value: 1 },
    { name: "retryWrites", value: true },
    { name: "catchUpTimeoutMillis", prefix: "settings.", value: -1 },
  ],
  notSimulated: {
    arbiterOnly: ARBITER,
    "arbiter.enabled": ARBITER,
    priority: "It would decide which member is elected, and cause a second election when that member returns.",
    votes: "With 0, a member would not count towards a majority.",
    j: "With false, members would acknowledge writes from memory, so a power failure could lose them.",
    wtimeout: "It would end the wait for other members with an error, without undoing the write.",
    retryWrites: "It would decide whether the driver repeats a write once after a failover.",
    catchUpTimeoutMillis:
      "It would limit how long a new primary fetches newer writes before it accepts any. Set cluster.predecessorTimeout instead.",
  },
};
