// The flags that the drill's short output prints, given back to the command. No trial runs.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { describeTest, listChangeFlags } from "../../src/cli/drill/changeFlags.ts";
import { buildDrillClusters } from "../../src/cli/drill/drillColumns.ts";
import { readDrillOptions } from "../../src/cli/drill/drillOptions.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import type { SweptSetting } from "../../src/data/scenarios/config/applySettings.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import { configWithoutVectors } from "../../src/drill/setupChanges.ts";
import { applyChange } from "../../src/drill/suggestions/applyChange.ts";
import { listChanges } from "../../src/drill/suggestions/listChanges.ts";
import { listSetArguments } from "../../src/drill/suggestions/suggestionText.ts";
import { compareWithDefaults } from "../../src/drill/vendorDefaults.ts";
import { isLongSuite } from "../support/cases.ts";

type Cluster = ReturnType<typeof buildDrillClusters>[number];

/** `source` is a preset or a scenario. */
function build(source: string, sets: readonly string[]): Cluster {
  const start = PRESETS.some(({ name }) => name === source) ? `--preset=${source}` : source;
  return assertDefined(
    buildDrillClusters(readDrillOptions([start, ...sets.flatMap((set) => ["--set", set])]))[0],
    "a cluster",
  );
}

function print(cluster: Cluster, settings: readonly SweptSetting[]): readonly string[] {
  return listSetArguments({ settings: assertDefined(listChangeFlags(cluster, settings), JSON.stringify(settings)) });
}

it.each([
  ...PRESETS.map(({ name }) => `${name} nodes=1`),
  "qdrant",
  "weaviate",
  "qdrant nodes=3 replication_factor=1",
  "qdrant cluster.settings.nodes=2 shard_number=1 cluster.writeQuorum=2",
  'qdrant cluster.settings={"nodes":3,"replication_factor":2}',
  "qdrant nodes=2 shards.zones=2",
  "weaviate nodes=3 RAFT_BOOTSTRAP_EXPECT=1",
  "weaviate ASYNC_REPLICATION_DISABLED=true",
  "weaviate env.RAFT_BOOTSTRAP_EXPECT=3 replicationConfig.factor=3",
  "weaviate nodes=3 cluster.metadata.voters=1 replicationConfig.factor=1",
  "opensearch index.number_of_replicas=1 shards.machines=2 shards.zones=2",
  "patroni ttl=40 synchronous_mode=off workload.clientTimeout=3s",
  "patroni cluster.controller.lease=null",
  'patroni cluster.controller={"members":"shared","client":"sticky"}',
  "cassandra replication_factor={'east':2,'west':1}",
  "cassandra replication_factor={'east':2,'west':2} consistency=ONE",
  "etcd-on-both cluster.controller.failoverAfter=4s",
])("builds the default, and every change before and after it, for %s", (text) => {
  const [source = "", ...sets] = text.split(" ");
  const follow = (cluster: Cluster, settings: readonly SweptSetting[]): Cluster => {
    const flags = print(cluster, settings);
    const [built, wanted] = [build(source, flags), assertDefined(applyChange(cluster.setup, { settings }), "a setup")];
    expect(configWithoutVectors(built.setup), flags.join(" ")).toEqual(configWithoutVectors(wanted));
    return built;
  };
  const first = build(source, sets);
  const { settings } = compareWithDefaults(first.setup);
  const defaults = settings.length === 0 ? [] : [follow(first, settings)];
  // Most cases lead to similar defaults, so only the long suite tries every change on all of them.
  for (const cluster of isLongSuite || sets.length === 0 ? [first, ...defaults] : [first])
    for (const change of listChanges(planColumn(cluster))) follow(cluster, change.settings);
});

it.each([
  ["opensearch", "number_of_replicas=2"],
  ["opensearch cluster.replicas=1", "number_of_replicas=1"],
  ["qdrant", "replication_factor=3"],
  ["weaviate", "factor=4"],
  ["cassandra", "replication_factor=4"],
  ["patroni ttl=40", "ttl=40 cluster.replicas=3"],
  ["qdrant replication_factor=1 nodes=3", "nodes=3 replication_factor=2"],
  ["qdrant nodes=3 shard_number=1 replication_factor=1", "nodes=3 shard_number=1 replication_factor=2"],
])("adds a replica to %s with %s", (text, expected) => {
  const [source = "", ...sets] = text.split(" ");
  const cluster = build(source, sets);
  const change = listChanges(planColumn(cluster)).find(({ title }) => title === "Add a replica");
  expect(print(cluster, assertDefined(change, "the change").settings).join(" ")).toBe(expected);
});

it("says that the flags replace the user's, if there are any", () => {
  const format = (...sets: string[]): string => {
    const cluster = build("qdrant", sets);
    return describeTest("the default", cluster, compareWithDefaults(cluster.setup).settings).join(" ");
  };
  expect(format()).toBe("Test the default with --set nodes=3 --set replication_factor=1");
  expect(format("replication_factor=3", "nodes=4")).toBe(
    "To test the default, replace your --set flags with --set nodes=4 --set replication_factor=1",
  );
});
