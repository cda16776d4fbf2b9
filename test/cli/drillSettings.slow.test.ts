// Tests a database's own settings on the drill's command line, and how columns name them.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { buildDrillClusters } from "../../src/cli/drill/drillColumns.ts";
import { readDrillOptions } from "../../src/cli/drill/drillOptions.ts";
import { replacePreset } from "../../src/cli/drill/presetOverride.ts";
import { presetNamed } from "../../src/data/databases/presets.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { drillLinkFragment, readDrillLink } from "../../src/drill/drillLink.ts";
import { formatDrillMarkdown } from "../../src/drill/drillMarkdown.ts";
import { planDrill } from "../../src/drill/drillPlan.ts";
import { runFailureTrial } from "../../src/drill/failureTrial.ts";
import { describeSetup } from "../../src/drill/setupChanges.ts";

const folder = mkdtempSync(join(tmpdir(), "replicascope-drill-settings-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function clustersOf(line: string, cluster?: object) {
  const path = join(folder, "cluster.json");
  writeFileSync(path, JSON.stringify({ format: "replicascope-scenario", version: 1, cluster }));
  return buildDrillClusters(readDrillOptions([path, ...line.split(" ")]));
}

const configsOf = (line: string, cluster?: object) =>
  clustersOf(line, cluster).map(({ setup }) => configOfSetup(setup));

it.each([
  ["--preset pgvector --set ttl=40", ["PostgreSQL with Patroni, ttl=40"]],
  ["--preset patroni --set cluster.controller.failoverAfter=40s", ["PostgreSQL with Patroni, ttl=40"]],
  ["--preset patroni --set ttl=30,40", ["PostgreSQL with Patroni, ttl=30", "PostgreSQL with Patroni, ttl=40"]],
  [
    "--preset patroni --set synchronous_mode=off,on",
    ["PostgreSQL with Patroni", "PostgreSQL with Patroni, synchronous"],
  ],
  ["--preset etcd --set election-timeout=1000,2000", ["etcd, election-timeout=1000", "etcd, election-timeout=2000"]],
  [
    "--preset elasticsearch --set cluster.fault_detection.follower_check.timeout=2s",
    ["OpenSearch, follower_check.timeout=2s"],
  ],
  [
    "--preset cassandra --set replication={'a':3,'b':3} --set consistency=local_quorum",
    ["Cassandra, consistency=LOCAL_QUORUM"],
  ],
  [
    "--preset qdrant --set cluster.controller.failoverAfter=9s,4s",
    ["Qdrant, failoverAfter=9s", "Qdrant, failoverAfter=4s"],
  ],
])("names the columns of %s", (line, names) => {
  expect(clustersOf(line).map(({ name }) => name)).toEqual(names);
});

it.each<[object, string, string]>([
  [
    { preset: "patroni", settings: { ttl: 40, loop_wait: 5 } },
    "--set cluster.controller.failoverAfter=50s",
    "patroni --set ttl=50 --set loop_wait=5",
  ],
  [{ preset: "patroni", controller: { failoverAfter: "40s" } }, "--set ttl=50", "patroni --set ttl=50"],
  [{ preset: "patroni", settings: { ttl: 40 } }, "--set cluster.settings.ttl=50", "patroni --set ttl=50"],
  [{ preset: "patroni", settings: { ttl: 40 } }, "--set ttl=null", "patroni"],
  [
    { preset: "patroni", settings: { ttl: 40, synchronous_mode: false } },
    "--preset patroni-sync",
    "patroni-sync --set ttl=40",
  ],
  [
    { preset: "opensearch", settings: { "index.number_of_replicas": 3 } },
    "--set number_of_replicas=2",
    "opensearch --set cluster.replicas=3",
  ],
  [
    { preset: "opensearch", settings: { number_of_replicas: 3, number_of_shards: 2 } },
    "--preset qdrant",
    "qdrant --set replication_factor=4 --set shard_number=2",
  ],
  [{ preset: "mongodb", settings: { w: 3 } }, "--set cluster.mode=quorum", "mongodb --set w=3"],
  [
    { preset: "mongodb", settings: { serverSelectionTimeoutMS: 9 } },
    "--set workload.clientTimeout=5s",
    "mongodb --set serverSelectionTimeoutMS=5000",
  ],
  [
    { preset: "patroni", settings: { loop_wait: 5 } },
    "--set cluster.controller.pingInterval=4s",
    "patroni --set loop_wait=4",
  ],
  [{ preset: "patroni", settings: { ttl: 20 } }, "--set cluster.controller.failoverAfter=40s", "patroni --set ttl=40"],
  [{ preset: "patroni", settings: { synchronous_mode: true } }, "--set cluster.mode=async", "patroni"],
  [
    { preset: "patroni", settings: { synchronous_mode: false } },
    "--set cluster.preset=patroni,patroni-sync",
    "patroni,patroni-sync",
  ],
  [
    { preset: "opensearch", settings: { "follower_check.interval": "2s" } },
    "--set cluster.controller.pingInterval=3s",
    "opensearch --set follower_check.interval=3s",
  ],
  [
    { preset: "etcd", settings: { "heartbeat-interval": 50 } },
    "--set cluster.heartbeatInterval=300ms",
    "etcd --set cluster.heartbeatInterval=300ms",
  ],
])("overrides %j with %s", (cluster, line, same) => {
  expect(configsOf(line, cluster)).toEqual(configsOf(`--preset ${same}`));
});

it.each([
  ["--preset patroni --set ttl=40 --set cluster.controller.failoverAfter=40s", "Keep only one of them"],
  ["--preset patroni --set ttl=40 --set cluster.settings.ttl=50", "is the same option as ttl"],
  ["--set w=1", 'needs the preset "mongodb"'],
  ["--preset mongodb --set arbiterOnly=true", "An arbiter would vote"],
  ["--preset patroni --set loopwait=5", 'Did you mean "loop_wait"?'],
  ["--preset patroni --set machines=3", 'Set "cluster.replicas"'],
  ["--set restartTime=1min", 'Did you mean "cluster.restartTime"?'],
  ["--set lease=1s", 'Did you mean "cluster.controller.lease"?'],
  ["--preset milvus", "read a shared log"],
  ["--preset pgvector,patroni", "patroni is given twice"],
  ["--exempt zone", 'Did you mean "zone-outage"?'],
])("explains %s", (line, problem) => {
  expect(() => clustersOf(line)).toThrow(problem);
});

it("lists how the columns differ, and keeps their settings in a link", () => {
  const clusters = clustersOf(
    "--preset pgvector --set ttl=25 --set loop_wait=5 --set synchronous_mode=off,on --set workload.clientTimeout=9s",
  );
  const setups = clusters.map(({ setup }) => setup);
  expect(setups.map((setup) => describeSetup(setup, setups))).toEqual(
    [false, true].map((mode) => [
      `Differs between columns: synchronous_mode=${mode}.`,
      "Changed from the preset: ttl=25, loop_wait=5, client timeout 9 s.",
    ]),
  );
  expect(readDrillLink(drillLinkFragment(clusters))).toMatchObject({ value: setups.map((setup) => ({ setup })) });
});

it("exports the settings as they were entered, with the placement and the pitfalls", () => {
  const exportOf = (line: string) => formatDrillMarkdown(planDrill(clustersOf(line)));
  const search = exportOf("--preset opensearch --set follower_check.retry_count=6 --set shards.zones=2");
  expect(search).toMatch(/timeout: 10s, \S+retry_count: 6/);
  expect(search).toContain("`cluster.routing.allocation.awareness.attributes: zone`");
  expect(search).toContain("assumed to be spread over the zones");
  expect(exportOf("--preset cassandra --set replication_factor=2 --set consistency=ALL")).toMatch(
    /CONSISTENCY ALL.*cqlsh/s,
  );
});

it.each(["qdrant", "weaviate", "cassandra", "mongodb"] as const)(
  "fails the searches of %s without a shard",
  (preset) => {
    const setup = { cluster: { preset, replicas: 1 }, shards: { count: 3, machines: 3 } };
    const { figures } = runFailureTrial({
      kind: "failure",
      setup,
      failure: "leader-crash",
      seed: 1,
      faultLength: seconds(10),
    });
    expect(figures.failedSearches).toBeGreaterThan(0);
    expect(figures.partialSearches).toBe(0);
  },
);

it("does not let a flag shrink a majority or remove data centres", () => {
  const majority = { preset: "mongodb", settings: { w: "majority", j: true } };
  expect(configsOf("--set cluster.mode=quorum --set cluster.replicas=5", majority)[0]?.cluster.writeQuorum).toBe(3);
  const regional = { preset: "cassandra", settings: { replication: { a: 2, b: 2 } } };
  expect(() => clustersOf("--set replication_factor=3", regional)).toThrow("would remove the scenario's regions");
});

it.each([
  ["--preset patroni --set synchronous_mode=on --set cluster.writeQuorum=1", "runs with synchronous_mode=false"],
  ["--preset cassandra --set replication={a:1,b:1,c:1} --set consistency=LOCAL_QUORUM", "only one replica"],
  ["--preset cassandra --set replication={a:1,b:1,c:1} --set consistency=LOCAL_ONE", "choose ONE"],
])("warns about %s", (line, warning) => {
  expect(planDrill(clustersOf(line)).columns[0]?.warnings.join()).toContain(warning);
});

it("judges a cluster that has a preset's options without its name", () => {
  const { cluster } = presetNamed("patroni");
  const setup = { cluster: { ...cluster, controller: { ...cluster.controller, failoverAfter: "22s" } } };
  expect(planDrill([{ name: "A", setup }]).columns[0]?.warnings).toEqual([expect.stringContaining("loop_wait=2")]);
  expect(describeSetup({ cluster: presetNamed("qdrant").cluster, shards: {} }, [])).toEqual([
    "Changed from the preset: partial answers on.",
  ]);
});

it("keeps the place of a scenario's controller under another preset", () => {
  const { setup } = replacePreset(
    { cluster: { controller: { members: "shared", lease: "1s" } } },
    presetNamed("patroni"),
  );
  expect(setup.cluster?.controller).toEqual({ members: "shared" });
});
