// An exported setting names every other line that it needs, and the notes on clients match those clients' defaults.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { listSettings } from "../../src/data/databases/equivalentSettings.ts";
import { type PresetName, presetNamed } from "../../src/data/databases/presets.ts";
import { findRow } from "../../src/data/databases/settings/settingTable.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";

const IN_REGIONS: ClusterSetup = {
  cluster: {
    replicas: 4,
    regions: [
      { name: "east", replicas: ["r1", "r2"] },
      { name: "west", replicas: ["r3", "r4"] },
    ],
  },
};
const IN_ZONES: ClusterSetup = { shards: { count: 3, machines: 3, zones: 3 } };

function readAdvice(preset: PresetName, label: string, setup: ClusterSetup = {}) {
  const config = configOfSetup({ ...setup, cluster: { ...setup.cluster, preset } });
  return assertDefined(new Map(listSettings(presetNamed(preset).database, config)).get(label), label);
}

it.each([
  ["Regions", "dc", IN_REGIONS],
  ["Zones", "rack", IN_ZONES],
])("gives Cassandra a snitch that reads the row %s", (label, property, setup) => {
  const { text, note } = readAdvice("cassandra", label, setup);
  expect(text).toBe("endpoint_snitch: GossipingPropertyFileSnitch");
  expect(note).toContain(`as ${property} in cassandra-rackdc.properties`);
  expect(note).toContain("refuses to start if its dc or rack changes");
});

it("removes the line with which Cassandra refuses batch mode", () => {
  expect(readAdvice("cassandra", "On disk").note).toContain("remove the line commitlog_sync_period");
});

it.each([
  ["Regions", "region", IN_REGIONS],
  ["Zones", "zone", IN_ZONES],
])("gives OpenSearch's nodes the attribute of the row %s", (label, attribute, setup) => {
  const { text, note } = readAdvice("opensearch", label, setup);
  expect(text).toBe(`cluster.routing.allocation.awareness.attributes: ${attribute}`);
  expect(note).toContain(`node.attr.${attribute} on each node, because a node without it gets no shards`);
});

it("says that Redis takes one setting on each line", () => {
  const setup = { cluster: { settings: { "min-replicas-to-write": 1 } } };
  expect(readAdvice("redis-sentinel", "Isolation", setup).note).toContain("a line of its own");
});

it("names what Sentinel's line and WAITAOF depend on", () => {
  expect(readAdvice("redis-sentinel", "Failover").note).toContain("the name in your “sentinel monitor” line");
  expect(readAdvice("redis-sentinel", "On disk").note).toContain("Without it, WAITAOF fails");
});

it("warns of Qdrant's unflushed writes only for wait=false", () => {
  const texts = [readAdvice("qdrant", "On disk").note, ...presetNamed("qdrant").differences];
  const warnings = texts.flatMap((text) => text.split(". ")).filter((text) => text.includes("5 s before"));
  expect(warnings).toHaveLength(2);
  for (const warning of warnings) expect(warning).toContain("wait=false");
});

it("gives the Node.js driver's level as Cassandra's default, but keeps the preset's", () => {
  expect(findRow(presetNamed("cassandra").database.settings, "consistency")?.default).toBe("LOCAL_ONE");
  expect(readAdvice("cassandra", "Write").text).toBe("CONSISTENCY QUORUM");
});

it.each<[PresetName, RegExp]>([
  ["cassandra", /waits 12 s.*does not repeat.*waited 2 s.*idempotent/],
  ["opensearch", /^Elasticsearch 9’s JavaScript client has no default timeout/],
  ["opensearch", /^OpenSearch’s JavaScript client waits 30 s/],
  ["weaviate", /retries a search or insertMany five times, but never a single insert/],
])("states the limits of the retries of %s's client", (preset, difference) => {
  expect(presetNamed(preset).differences).toContainEqual(expect.stringMatching(difference));
});
