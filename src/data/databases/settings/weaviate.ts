import { plural } from "../../../base/formatText.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { memberCount } from "../../../model/protocol/config/config.ts";
import { leaderlessConfigOf, metadataOf, usesRegionalQuorums } from "../../../model/protocol/config/effectiveConfig.ts";
import { listMemberMachines } from "../../../model/protocol/controller/controllerMembers.ts";
import { countLevel, defineReplicaCount, defineShardCount, findWriteLevel } from "./commonSettings.ts";
import type { SettingCaveat, SettingGroup, SettingTable } from "./settingTable.ts";
import { integerWithUnit, ON_OR_OFF, oneOfWords, type ValueFormat } from "./settingValues.ts";

const LEVELS = ["ONE", "QUORUM", "ALL"] as const;

export const SHRINKING_QUORUMS: SettingCaveat = {
  text: "ALL does not keep the replicas equal. In version 1.39.0, ALL and QUORUM count only the nodes that are believed to be alive, so writes resume without a failed node.",
  source: "https://github.com/weaviate/weaviate/blob/v1.39.0/cluster/router/router.go",
  appliesTo: (value) => value !== "ONE",
};

const WRITES: SettingGroup<{ consistency_level: (typeof LEVELS)[number] }> = {
  label: "Write",
  formSection: "main",
  settings: {
    consistency_level: {
      otherNames: ["consistencyLevel", "consistency"],
      description: "How many of the live replicas a write waits for.",
      format: oneOfWords(LEVELS),
      default: "QUORUM",
      optionPaths: ["cluster.writeQuorum"],
      caveats: [
        SHRINKING_QUORUMS,
        {
          text: "Even at ONE, Weaviate needs a Raft majority. If one of only two nodes fails, the other cannot write.",
          source: "https://github.com/weaviate/weaviate/issues/6391",
          appliesTo: (value) => value === "ONE",
        },
      ],
    },
  },
  read: ({ cluster }) => {
    if (usesRegionalQuorums(cluster)) return undefined;
    const level = findWriteLevel(LEVELS, cluster);
    return level
      ? { values: { consistency_level: level } }
      : { none: "The levels are one replica, a majority and all." };
  },
  write: (values, { cluster }) => ({
    "cluster.writeQuorum": countLevel(values.consistency_level, cluster.replicaCount),
  }),
  print: (values) => `consistency_level=${values.consistency_level}`,
};

const VOTERS: SettingGroup<{ RAFT_BOOTSTRAP_EXPECT: number }> = {
  label: "Voters",
  formSection: "more",
  followsSize: true,
  settings: {
    RAFT_BOOTSTRAP_EXPECT: {
      otherNames: ["env.RAFT_BOOTSTRAP_EXPECT"],
      description: "Nodes that vote for the Raft leader, which every write needs.",
      format: integerWithUnit("count", { min: 1 }),
      default: 1,
      optionPaths: ["cluster.metadata.voters"],
      caveats: [
        {
          text: "Also list every voter in RAFT_JOIN, or Weaviate does not start. The Helm chart does that for you.",
          source: "https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/config/config_handler.go",
        },
      ],
    },
  },
  note: "RAFT_JOIN must list the voters. The Helm chart sets both variables: one voter below three pods, three from three pods, and five from ten.",
  read: (config) =>
    metadataOf(config.cluster) && { values: { RAFT_BOOTSTRAP_EXPECT: listMemberMachines(config).length } },
  check: ({ RAFT_BOOTSTRAP_EXPECT: voters }, config) =>
    voters > memberCount(config)
      ? `The cluster has only ${plural(memberCount(config), "node")}, so it cannot have ${voters} voters. Lower this setting, or add nodes.`
      : undefined,
  listAlternatives: ({ RAFT_BOOTSTRAP_EXPECT: voters }) =>
    voters < 5 ? [{ RAFT_BOOTSTRAP_EXPECT: voters < 3 ? 3 : 5 }] : [],
  write: ({ RAFT_BOOTSTRAP_EXPECT: voters }, config) =>
    voters < memberCount(config) ? { "cluster.metadata.voters": voters } : {},
  print: (values) => `RAFT_BOOTSTRAP_EXPECT=${values.RAFT_BOOTSTRAP_EXPECT}`,
};

/** Weaviate reads every other word as false, even "yes", so such a word is refused as a likely mistake. */
const DISABLED_FORMAT: ValueFormat<boolean> = {
  accepts: "true (on, enabled or 1) or false (off, disabled or 0)",
  parse: (text) => {
    if (/^(true|on|enabled|1)$/i.test(text)) return { value: false };
    return /^(false|off|disabled|0)$/i.test(text) ? { value: true } : { problem: `must be ${DISABLED_FORMAT.accepts}` };
  },
};

const REPAIR: SettingGroup<{ asyncEnabled: boolean }> = {
  label: "Repair",
  formSection: "main",
  settings: {
    asyncEnabled: {
      prefix: "replicationConfig.",
      inverse: {
        name: "ASYNC_REPLICATION_DISABLED",
        prefix: "env.",
        format: DISABLED_FORMAT,
        precedence:
          "In Weaviate, ASYNC_REPLICATION_DISABLED=true always stops the repair, and asyncEnabled counts only before version 1.38.",
      },
      description:
        "Whether replicas repair each other. Before version 1.38, choose false unless you have turned it on.",
      format: ON_OR_OFF,
      choiceNotes: { false: "before 1.38", true: "from 1.38" },
      optionPaths: ["cluster.leaderless.antiEntropy"],
      caveats: [
        {
          text: "Before version 1.38, update replicationConfig.asyncEnabled on each existing collection.",
          source: "https://weaviate.github.io/typescript-client/types/ReplicationConfigUpdate.html",
        },
        {
          text: "From version 1.38, the server decides asyncEnabled, so you cannot set it on a collection. Give ASYNC_REPLICATION_DISABLED the opposite value on every node.",
          source: "https://weaviate.github.io/typescript-client/types/core_src.ReplicationConfig.html",
        },
      ],
    },
  },
  note: "Before version 1.38, asyncEnabled is false by default. From 1.38, the repair runs unless ASYNC_REPLICATION_DISABLED is true.",
  read: ({ cluster }) =>
    hasLeader(cluster) ? undefined : { values: { asyncEnabled: leaderlessConfigOf(cluster).antiEntropy } },
  write: ({ asyncEnabled }) => ({ "cluster.leaderless.antiEntropy": asyncEnabled }),
};

const MANUAL_COPIES: SettingCaveat = {
  text: "In an existing collection, first copy each shard with replica movement (version 1.32 or later, REPLICA_MOVEMENT_ENABLED=true). Then raise the factor, so that new tenants get it.",
  source: "https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/schema/class.go",
};

export const WEAVIATE_SETTINGS: SettingTable = {
  groups: [
    defineReplicaCount("factor", { prefix: "replicationConfig.", default: 1, caveats: [MANUAL_COPIES] }),
    defineShardCount("desiredCount", { prefix: "shardingConfig." }),
    WRITES,
    REPAIR,
    VOTERS,
  ],
  countShards: (nodes) => nodes,
  fixed: [
    { name: "deletionStrategy", prefix: "replicationConfig.", value: "TimeBasedResolution" },
    { name: "RAFT_METADATA_ONLY_VOTERS", prefix: "env.", value: false },
  ],
  notSimulated: {
    deletionStrategy: "It would decide whether a repair can bring a deleted object back.",
    RAFT_JOIN: "It would name the voters. Give their number as RAFT_BOOTSTRAP_EXPECT instead.",
    RAFT_METADATA_ONLY_VOTERS: "With true, the voters would store no data.",
  },
};
