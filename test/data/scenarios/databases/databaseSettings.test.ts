// A database's own settings expand into ordinary options, and are read back from them.
import { describe, expect, it } from "vitest";
import { listSettings } from "../../../../src/data/databases/equivalentSettings.ts";
import { PRESETS, type PresetName, presetNamed } from "../../../../src/data/databases/presets.ts";
import { listRows, readSettings } from "../../../../src/data/databases/settings/settingTable.ts";
import { encodeRunConfig } from "../../../../src/data/scenarios/exportScenario.ts";
import { parseScenarioText } from "../../../../src/data/scenarios/parsing/scenarioText.ts";
import { compile } from "./databaseSettingsHelpers.ts";

const REGIONS = [
  { name: "east", replicas: ["r1", "r2", "r3"] },
  { name: "west", replicas: ["r4", "r5", "r6"] },
];

describe("cluster.settings", () => {
  it.each<[string, object, object]>([
    ["pgvector", { ttl: 25, loop_wait: 5 }, { controller: { failoverAfter: "25s", pingInterval: "5s", lease: "15s" } }],
    ["patroni", { ttl: "1min", retry_timeout: "20" }, { controller: { failoverAfter: "60s", lease: "30s" } }],
    ["patroni", { synchronous_mode: "on" }, { preset: "patroni-sync" }],
    ["patroni-sync", { synchronous_mode: "OFF" }, { preset: "patroni" }],
    ["patroni-sync", { synchronous_mode_strict: true }, { controller: { minInSync: 2 } }],
    ["patroni", { maximum_lag_on_failover: 2_097_152 }, { controller: { maxFailoverLag: 300 } }],
    [
      "elasticsearch",
      { "index.number_of_replicas": 2, wait_for_active_shards: "all" },
      { replicas: 3, controller: { minInSync: 3 } },
    ],
    ["opensearch", { "cluster.fault_detection.follower_check.timeout": "2s" }, { controller: { failoverAfter: "9s" } }],
    ["opensearch", { refresh_interval: "1m", number_of_shards: 1 }, { refreshInterval: "60s" }],
    ["redis-sentinel", { "down-after-milliseconds": 5000 }, { controller: { failoverAfter: "5s" } }],
    [
      "redis-sentinel",
      { "down-after-milliseconds": "1,000" },
      { controller: { failoverAfter: "1s", pingInterval: "500ms" } },
    ],
    ["qdrant", { replication_factor: 3, write_consistency_factor: 2 }, { replicas: 3, controller: { minInSync: 2 } }],
    [
      "weaviate",
      { factor: 5, consistency_level: "all", asyncEnabled: false },
      { replicas: 5, writeQuorum: 5, leaderless: { antiEntropy: false } },
    ],
    ["cassandra", { consistency: "LOCAL_QUORUM", replication_factor: 5 }, { replicas: 5 }],
    [
      "cassandra",
      { consistency: "LOCAL_QUORUM", replication: { class: "NetworkTopologyStrategy", east: 3, west: "3" } },
      { replicas: 6, regions: REGIONS, writeQuorum: 2, leaderless: { quorumOf: "region" } },
    ],
    ["mongodb", { w: "majority", electionTimeoutMillis: 5000 }, { electionTimeout: ["5s", "5.75s"] }],
    ["mongodb", { w: 1, readPreference: "nearest" }, { writeQuorum: 1, readPolicy: "any" }],
    [
      "etcd",
      { "heartbeat-interval": 200, "--election-timeout": 2000 },
      { heartbeatInterval: "200ms", electionTimeout: ["1.8s", "3.8s"] },
    ],
  ])("of %s expand %j", (preset, settings, options) => {
    const { config, warnings } = compile({ preset, settings });
    expect(config).toEqual(compile({ preset, ...options }).config);
    expect(warnings).toEqual([]);
    expect(JSON.stringify([config, encodeRunConfig(config)])).not.toMatch(/settings|preset/);
  });

  it("can add shards and a client timeout, without changing anything else", () => {
    const actions = [{ at: "1s", do: "crash", machine: "m1" }];
    const own = compile(
      { preset: "opensearch", settings: { number_of_shards: 3, delayed_timeout: "5m" } },
      { actions },
    );
    const { config, commands } = compile(
      { preset: "opensearch" },
      { shards: { count: 3, healAfter: "5min" }, actions },
    );
    expect(own).toMatchObject({ config, commands, warnings: [expect.stringContaining('Set "nodes"')] });
    expect(
      compile({ preset: "mongodb", settings: { serverSelectionTimeoutMS: 30_000 } }).config.workload,
    ).toMatchObject({
      clientTimeout: 30_000_000,
      writesPerSecond: 5,
    });
  });

  it.each([
    [{ ttl: 25 }, "loop_wait=5", { loop_wait: 5 }],
    [{ ttl: 20 }, "loop_wait=1, retry_timeout=9", { loop_wait: 1, retry_timeout: 9 }],
    [{ ttl: 10, loop_wait: 2, retry_timeout: 1 }, "ttl=20, retry_timeout=3", { ttl: 20, retry_timeout: 3 }],
  ])("are corrected as Patroni corrects %j", (settings, words, corrected) => {
    const { config, warnings } = compile({ preset: "patroni", settings });
    expect(warnings).toEqual([expect.stringContaining(`the simulation uses ${words}.`)]);
    expect(config).toEqual(compile({ preset: "patroni", settings: { ...settings, ...corrected } }).config);
  });

  it.each<[object, string]>([
    [{ settings: { ttl: 40 } }, 'cluster.settings.ttl: needs the preset "patroni" or "patroni-sync"'],
    [{ preset: "etcd", settings: { w: 1 } }, 'It belongs to the preset "mongodb".'],
    [{ preset: "patroni", settings: { loopwait: 5 } }, 'Did you mean "loop_wait"?'],
    [{ preset: "patroni", settings: { constructor: 5 } }, "is not one of the simulated settings"],
    [{ preset: "patroni", settings: { ttl: 30.5 } }, "must be a whole number of seconds, at least 20, not 30.5."],
    [{ preset: "patroni", settings: { ttl: 1e6 } }, "can be simulated only up to 3,600"],
    [{ preset: "patroni", settings: { ttl: [30] } }, "cluster.settings.ttl: must be a number"],
    [{ preset: "patroni", mode: "leaderless", settings: { ttl: 40 } }, "needs the protocol of the preset"],
    [
      { preset: "patroni", settings: { ttl: 40 }, controller: { failoverAfter: "40s" } },
      'sets "cluster.controller.failoverAfter", which is also given',
    ],
    [{ preset: "patroni-sync", replicas: 1, settings: { synchronous_mode_strict: "on" } }, "would need 2 replicas"],
    [{ preset: "mongodb", settings: { arbiterOnly: true } }, "is not simulated. An arbiter would vote"],
    [{ preset: "mongodb", settings: { w: 4 } }, "the cluster has only 3 replicas"],
    [{ preset: "mongodb", settings: { w: 1, "writeConcern.w": 2 } }, "for the second time"],
    [{ preset: "opensearch", settings: { refresh_interval: -1 } }, "Searches would see no new write"],
    [{ preset: "opensearch", settings: { refresh_interval: 30 } }, "must be a time with its unit"],
    [{ preset: "redis-sentinel", settings: { "down-after-milliseconds": 1 } }, 'follows from "cluster.settings"'],
    [{ preset: "etcd", settings: { "election-timeout": 400 } }, "Raise it to 500"],
    [{ preset: "etcd", settings: { "election-timeout": 60_000 } }, "from 5 to 50,000"],
    [{ preset: "cassandra", settings: { replication: "{'a': 3, 'b': 1e9}" } }, "only up to 50"],
    [{ preset: "cassandra", settings: { replication: "{'a': 3, 'b': 5}", consistency: "LOCAL_QUORUM" } }, "same size"],
  ])("are refused in %j", (cluster, problem) => {
    expect(() => compile(cluster)).toThrow(problem);
  });

  it.each<[object, object | undefined, string]>([
    [
      { preset: "patroni", controller: { failoverAfter: "5s", pingInterval: "1s", lease: "4s" } },
      undefined,
      "It would use ttl=20.",
    ],
    [
      { preset: "patroni", controller: { failoverAfter: "22s" }, settings: { loop_wait: 5 } },
      undefined,
      "It would use loop_wait=2.",
    ],
    [
      { preset: "patroni", settings: { synchronous_mode_strict: true } },
      undefined,
      "synchronous_mode_strict has no effect",
    ],
    [{ preset: "opensearch", controller: { pingInterval: "50ms" } }, undefined, "at least 100ms"],
    [{ preset: "opensearch", settings: { delayed_timeout: "5m" } }, undefined, "Without shards"],
    [{ preset: "redis-sentinel", controller: { lease: "5s" } }, undefined, "There is no lease"],
    [{ preset: "etcd", writeQuorum: 1 }, undefined, "always waits until a majority"],
    [{ preset: "mongodb", settings: { readPreference: "secondary" } }, undefined, "is simulated as nearest"],
    [{ preset: "cassandra", leaderless: { quorumOf: "region" } }, { zones: 2 }, "quorumOf: has no effect"],
    [{ preset: "cassandra", settings: { consistency: "LOCAL_QUORUM" } }, { zones: 2 }, "racks of one data centre"],
  ])("or options get a warning in %j", (cluster, shards, warning) => {
    expect(compile(cluster, { shards }).warnings).toEqual([expect.stringContaining(warning)]);
  });
});

describe.each(PRESETS)("the settings of $name", (preset) => {
  const { name, database } = preset;
  const rows = listRows(...database.settings.groups);

  it("have the database's defaults, except where the preset says otherwise", () => {
    const values = readSettings(database.settings.groups, compile({ preset: name }).config);
    const changed = rows.filter(
      (row) =>
        row.default !== undefined &&
        row.name in values &&
        values[row.name] !== (row.format.spell?.(row.default) ?? row.default),
    );
    const expected: Record<string, string[]> = {
      patroni: ["target_session_attrs"],
      "patroni-sync": ["synchronous_mode", "target_session_attrs"],
      "redis-sentinel": ["appendonly"],
      qdrant: ["replication_factor"],
      weaviate: ["factor", "RAFT_BOOTSTRAP_EXPECT"],
      cassandra: ["consistency"],
      mongodb: ["serverSelectionTimeoutMS"],
    };
    expect(changed.map((row) => row.name)).toEqual(expected[name] ?? []);
  });
});

it.each<[PresetName, RegExp]>([
  ["opensearch", /number_of_shards: 3.*awareness\.attributes: zone/],
  ["qdrant", /shard_number: 3.*Place the replicas/],
  ["weaviate", /desiredCount: 3.*consistency_level=QUORUM.*asyncEnabled: true/],
  ["cassandra", /NetworkTopologyStrategy', 'replication_factor': 2.*CONSISTENCY QUORUM.*GossipingPropertyFileSnitch/],
  ["redis-sentinel", /^(?!.*READONLY).*Place the replicas/],
])("exports the size and the placement of %s", (preset, pattern) => {
  const { config } = compile({ preset, replicas: 2 }, { shards: { count: 3, machines: 4, zones: 2 } });
  expect(
    listSettings(presetNamed(preset).database, config)
      .map(([, { text }]) => text)
      .join(" "),
  ).toMatch(pattern);
});

it.each([
  ["loop_wait: 5\nttl: 25\n", true],
  ["sentinel monitor mymaster 127.0.0.1 6379 2\n", true],
  ['{ "settings": { "index": { "number_of_replicas": 2 } } }', true],
  ['{ "_id": "rs0", "version": 1, "members": [] }', true],
  ["CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy'};", true],
  ['{ "format": "replicascope-scenario", ', false],
  ['{ "actions": [] }', false],
  ["", false],
])("points to the presets only for a database's file: %j", (text, isAdvised) => {
  const read = parseScenarioText(text);
  expect(read.ok ? undefined : /--preset.*--set/.test(read.problem)).toBe(isAdvised);
});
