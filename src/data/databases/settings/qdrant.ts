import { usesRegionalQuorums } from "../../../model/protocol/config/effectiveConfig.ts";
import { countRequiredReplicas, defineReplicaCount, defineShardCount } from "./commonSettings.ts";
import type { SettingCaveat, SettingGroup, SettingTable } from "./settingTable.ts";
import { integerWithUnit, oneOfWords } from "./settingValues.ts";

export const PARTIAL_WRITES: SettingCaveat = {
  text: "A failed write can stay on some replicas, which differ until the client repeats the write.",
  source: "https://github.com/qdrant/qdrant/issues/4626",
  appliesTo: (value) => value !== 1,
};

const WRITES: SettingGroup<{ write_consistency_factor: number }> = {
  label: "Write",
  formSection: "main",
  settings: {
    write_consistency_factor: {
      description: "Replicas on which a write must succeed.",
      format: integerWithUnit("count", { min: 1 }),
      default: 1,
      optionPaths: ["cluster.controller.minInSync"],
      caveats: [PARTIAL_WRITES],
    },
  },
  note: "Send each write with wait=true. A write that reaches fewer replicas fails, but is not undone.",
  read: ({ cluster }) => {
    if (usesRegionalQuorums(cluster)) return undefined;
    const count = countRequiredReplicas(cluster);
    if (count === undefined) return { none: "A write always waits for every active replica." };
    return { values: { write_consistency_factor: count } };
  },
  correct: (values, { cluster }) => ({
    values: { write_consistency_factor: Math.min(values.write_consistency_factor, cluster.replicaCount) },
    rule: "Qdrant requires no more replicas than a shard has.",
  }),
  listAlternatives: () => [{ write_consistency_factor: 1 }, { write_consistency_factor: 2 }],
  write: (values) => ({ "cluster.controller.minInSync": values.write_consistency_factor }),
};

const ORDERING_SETTINGS: SettingGroup<{ ordering: string }> = {
  label: "Failover",
  settings: {
    ordering: {
      description: "Whether writes go through one replica.",
      format: oneOfWords(["weak", "medium"]),
      default: "weak",
      optionPaths: [],
      notSimulated: {
        strong: "Writes would stop for as long as the leader is down.",
      },
    },
  },
  note: "Set ordering on each write. The simulation treats weak and medium alike. A replica is deactivated when a write fails there but succeeds on write_consistency_factor others, so the controller’s timings have no equivalent.",
  read: ({ cluster: { controller } }) =>
    controller && { values: { ordering: "weak" }, mismatch: controller.lease ? "There is no lease." : undefined },
  write: () => ({}),
  print: ({ ordering }) => `ordering=${ordering}`,
};

const MANUAL_COPIES: SettingCaveat = {
  text: "Self-hosted Qdrant creates no copies of an existing collection, so call replicate_shard.",
  source: "https://qdrant.tech/documentation/scaling/distributed_deployment/#replication-factor",
};

export const QDRANT_SETTINGS: SettingTable = {
  section: "config.params.",
  groups: [
    defineReplicaCount("replication_factor", { default: 1, caveats: [MANUAL_COPIES] }),
    defineShardCount("shard_number", {}),
    WRITES,
    ORDERING_SETTINGS,
  ],
  countShards: (nodes) => nodes,
  fixed: [
    { name: "wait", value: true },
    { name: "consistency", value: 1, appliesIf: ({ cluster }) => cluster.readPolicy !== "quorum" },
    { name: "update_rate_limit", prefix: "config.storage.performance.", value: 64 },
  ],
  notSimulated: {
    wait: "With false, a write is acknowledged before it is applied, so your real cluster is less safe than any result here.",
    consistency: "Above 1, a search would ask several replicas and keep only the results that they share.",
    update_rate_limit:
      "It would limit the writes in progress on a node. The simulation behaves like a limit of 64, whereas the default depends on the number of cores.",
    flush_interval_sec: "It would set how many writes with wait=false a power failure can lose.",
  },
};
