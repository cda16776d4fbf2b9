// A suggested change carries the caveats of the settings that it changes, and no others.
import { expect, it } from "vitest";
import { PRESETS, presetNamed } from "../../src/data/databases/presets.ts";
import { listRows, readGroup } from "../../src/data/databases/settings/settingTable.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { listChanges } from "../../src/drill/suggestions/listChanges.ts";

const regions = [
  { name: "east", replicas: ["r1"] },
  { name: "west", replicas: ["r2"] },
];

it.each<[string, ClusterSetup["cluster"], readonly string[]]>([
  ["Add a replica", { preset: "qdrant", settings: { replication_factor: 1 } }, ["replicate_shard"]],
  ["Add a replica", { preset: "qdrant" }, ["replicate_shard"]],
  [
    "Add two replicas",
    { preset: "weaviate", settings: { "replicationConfig.factor": 1 } },
    ["REPLICA_MOVEMENT_ENABLED=true"],
  ],
  ["and add two replicas", { preset: "qdrant", replicas: 1 }, ["replicate_shard", "repeats the write"]],
  ["target_session_attrs to any", { preset: "patroni" }, ["separate connection", "first host", "pg ignores"]],
  ["target_session_attrs to primary", { preset: "patroni", settings: { target_session_attrs: "any" } }, ["pg ignores"]],
  ["Add a replica", { preset: "cassandra", settings: { replication: "{'a': 2, 'b': 2}" } }, ["nodetool repair"]],
  ["Add a replica", { preset: "cassandra", regions }, ["nodetool repair"]],
  ["Add a replica", { preset: "patroni-sync" }, []],
  ["Add a zone", { preset: "qdrant", regions }, ["replicate_shard"]],
  ["Add a zone", { preset: "qdrant", replicas: 3, regions }, []],
  ["Lower follower_check.timeout", { preset: "opensearch" }, ["can make a cluster unstable"]],
  ["failoverAfter", presetNamed("opensearch").cluster, ["can make a cluster unstable"]],
  ["Lower ttl", { preset: "patroni" }, ["patronictl"]],
  ["Turn on failsafe_mode", { preset: "patroni" }, ["every member", "patronictl"]],
  ["Use a client", { preset: "redis-sentinel" }, ["failoverDetector"]],
  ["appendonly", { preset: "redis-sentinel" }, ["advises persistence"]],
  ["appendonly", { preset: "redis-sentinel", settings: { appendonly: "no" } }, ["CONFIG SET"]],
  ["Set w to 1", { preset: "mongodb" }, ["rolled back"]],
  ["Set w to majority", { preset: "mongodb", settings: { w: 1 } }, []],
])("finds the caveats of “%s” for %j", (title, cluster, phrases) => {
  const change = listChanges(planColumn({ name: "Ours", setup: { cluster } })).find((one) => one.title.includes(title));
  expect(change?.caveats).toEqual(
    phrases.map((phrase) => ({ text: expect.stringContaining(phrase), source: expect.any(String) })),
  );
});

it.each(PRESETS)("declares sourced caveats, or none, for each setting of $name that can be suggested", (preset) => {
  const config = configOfSetup({ cluster: { preset: preset.name }, shards: { count: 2 } });
  for (const group of preset.database.settings.groups) {
    const reading = readGroup(group, config, {});
    const alternatives = (reading && "values" in reading && group.listAlternatives?.(reading.values)) || [];
    for (const { name, format, optionPaths, caveats } of listRows(group)) {
      const isTried =
        format.choices || optionPaths.includes("cluster.replicas") || alternatives.some((one) => name in one);
      if (isTried && optionPaths.length > 0) expect(caveats, name).toBeDefined();
      for (const { text, source } of caveats ?? []) {
        expect(text).toMatch(/^[A-Z].*\.$/);
        expect(source).toMatch(/^https:\/\/[^\s()]+$/);
      }
    }
  }
});
