import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { leaderlessConfigOf, usesRegionalQuorums } from "../../../model/protocol/config/effectiveConfig.ts";
import { countLevel, defineReplicaCount, defineShardCount, findWriteLevel } from "./commonSettings.ts";
import type { SettingCaveat, SettingGroup, SettingTable } from "./settingTable.ts";
import { ON_OR_OFF, oneOfWords } from "./settingValues.ts";

const LEVELS = ["ONE", "QUORUM", "ALL"] as const;

export const SHRINKING_QUORUMS: SettingCaveat = {
  text: "ALL does not keep the replicas equal. In version 1.39.0, ALL and QUORUM count only the nodes that are believed to be alive, so writes resume without a failed node.",
  source: "https://github.com/weaviate/weaviate/blob/v1.39.0/cluster/router/router.go",
  appliesTo: (value) => value !== "ONE",
};

const WRITES: SettingGroup<{ consistency_level: (typeof LEVELS)[number] }> = {
  label: "Write",
  form: "main",
  settings: {
    consistency_level: {
      otherNames: ["consistencyLevel", "consistency"],
      about: "How many of the live replicas a write waits for.",
      format: oneOfWords(LEVELS),
      default: "QUORUM",
      options: ["cluster.writeQuorum"],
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

const REPAIR: SettingGroup<{ asyncEnabled: boolean }> = {
  label: "Repair",
  form: "main",
  settings: {
    asyncEnabled: {
      prefix: "replicationConfig.",
      about: "Whether replicas repair each other. Before version 1.38, choose false unless you have turned it on.",
      format: ON_OR_OFF,
      choiceNotes: { false: "before 1.38", true: "from 1.38" },
      options: ["cluster.leaderless.antiEntropy"],
      caveats: [
        {
          text: "Before version 1.38, update replicationConfig.asyncEnabled on each existing collection.",
          source: "https://weaviate.github.io/typescript-client/types/ReplicationConfigUpdate.html",
        },
        {
          text: "From version 1.38, the server decides asyncEnabled, so you cannot set it on a collection.",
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
  text: "The factor of an existing collection cannot be changed. Create a new collection or, from version 1.32, copy each shard with replica movement.",
  source: "https://docs.weaviate.io/deploy/configuration/replication",
};

export const WEAVIATE_SETTINGS: SettingTable = {
  groups: [
    defineReplicaCount("factor", { prefix: "replicationConfig.", default: 1, caveats: [MANUAL_COPIES] }),
    defineShardCount("desiredCount", { prefix: "shardingConfig." }),
    WRITES,
    REPAIR,
  ],
  notSimulated: {
    deletionStrategy: "It would decide whether a repair can bring a deleted object back.",
    RAFT_BOOTSTRAP_EXPECT:
      "It would set how many nodes vote for the Raft leader, which every write needs. The default is one, but in the simulation every node votes.",
  },
};
