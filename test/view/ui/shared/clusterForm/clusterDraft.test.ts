// The cluster form's logic: a draft gives a setup that runs, or a problem on a field.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { configOfSetup } from "../../../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../../src/drill/drillTypes.ts";
import { hasSameSettings } from "../../../../../src/drill/setupOfConfig.ts";
import { FIRST_SEED, firstPageRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { describeConfig } from "../../../../../src/view/controllers/config/openCluster.ts";
import {
  type ClusterDraft,
  draftOfSetup,
  type FieldTexts,
  fieldOfSetting,
  withText,
} from "../../../../../src/view/ui/shared/clusterForm/clusterDraft.ts";
import { type ResolvedDraft, resolveDraft } from "../../../../../src/view/ui/shared/clusterForm/resolveDraft.ts";
import { edit, INITIALS, REGIONS, SHARDED, TUNED } from "./clusterDraftHelpers.ts";

describe("a draft", () => {
  it("describes OpenSearch with three shards in two zones by a choice and two numbers", () => {
    expect(edit({}, { shards: "3", zones: "2" }, { system: "opensearch" }).setup).toEqual({
      cluster: { preset: "opensearch", replicas: 2 },
      shards: { count: 3, machines: 2, zones: 2 },
    });
  });

  it("takes a database's nodes separately from its copies, and follows them with its shards", () => {
    const qdrant: ClusterSetup = { cluster: { preset: "qdrant" } };
    expect(edit(qdrant, {}).texts).toMatchObject({ machines: "3", replicas: "2", shards: "1" });
    expect(edit(qdrant, { machines: "4" }).setup?.shards).toEqual({ count: 4, machines: 4 });
    expect(edit(qdrant, { machines: "4", shards: "2" }).setup?.shards).toEqual({ count: 2, machines: 4 });
    expect(edit(qdrant, { machines: "1", replicas: "2" }).problems.machines).toContain("at least 2 nodes");
    expect(edit(qdrant, { machines: "99" }).problems.machines).toMatch(/up to \d+ nodes/);
    expect(edit({ cluster: { preset: "opensearch" } }, { machines: "3" }).setup?.shards).toEqual({
      count: 1,
      machines: 3,
    });
  });

  it("shows ASYNC_REPLICATION_DISABLED in the field asyncEnabled, and replaces it on an edit", () => {
    const setup: ClusterSetup = { cluster: { preset: "weaviate", settings: { ASYNC_REPLICATION_DISABLED: true } } };
    const field = fieldOfSetting("asyncEnabled");
    const repairsAfter = (texts: FieldTexts) =>
      configOfSetup(assertDefined(edit(setup, texts).setup, "a setup")).cluster.leaderless?.antiEntropy;
    expect(edit(setup, {}).texts[field]).toBe("false");
    expect(repairsAfter({ replicas: "5" })).toBe(false);
    expect(repairsAfter({ [field]: "true" })).toBe(true);
  });

  it("lets every Weaviate node vote, unless the voters were chosen", () => {
    const weaviate: ClusterSetup = { cluster: { preset: "weaviate" } };
    for (const replicas of [2, 5])
      expect(edit(weaviate, { replicas: `${replicas}` }).setup?.cluster).toEqual({ preset: "weaviate", replicas });
    const single: ClusterSetup = {
      cluster: { preset: "weaviate", settings: { nodes: 3, factor: 1, RAFT_BOOTSTRAP_EXPECT: 1 } },
    };
    expect(edit(single, { machines: "5" }).setup).toEqual({
      cluster: { preset: "weaviate", replicas: 1, settings: { RAFT_BOOTSTRAP_EXPECT: 1 } },
      shards: { count: 5, machines: 5 },
    });
  });

  it("shows a preset's restart time only for the drill, where the usual default can replace it", () => {
    const initial: ClusterSetup = { cluster: { preset: "opensearch" } };
    expect(edit(initial, {}).texts.restartTime).toBe("1 s");
    expect(edit(initial, {}, {}, "drill").texts.restartTime).toBe("5 s");
    expect(edit(initial, { restartTime: "1 s" }, {}, "drill").setup?.cluster?.restartTime).toBe("1s");
  });

  it("writes only the timeouts that were changed, and keeps the default rates", () => {
    const typed = { "settings.ttl": "45", restartTime: "2 min", latency: "0,5-2 ms", clientTimeout: "1,500 ms" };
    expect(edit({ cluster: { preset: "patroni" } }, typed).setup).toEqual({
      cluster: { preset: "patroni", replicas: 2, restartTime: "120s", settings: { ttl: 45 } },
      network: { latency: { uniform: ["500us", "2ms"] } },
      workload: { writesPerSecond: 5, readsPerSecond: 0, searchesPerSecond: 2, clientTimeout: "1.5s" },
    });
  });

  it.each(INITIALS)("changes nothing if it is unchanged or retyped: %j", (initial) => {
    expect(edit(initial, {})).toMatchObject({ setup: initial, droppedSettings: [] });
    expect(edit(initial, edit(initial, {}).texts).setup).toEqual(initial);
  });

  it("makes regions without latency for zones without shards", () => {
    const regions = [
      { name: "a", replicas: ["r1", "r2"] },
      { name: "b", replicas: ["r3"] },
    ];
    expect(edit({}, { shards: "no shards", zones: "2" }).setup).toEqual({ cluster: { replicas: 3, regions } });
  });

  it("renames a zone named “controller” when the cluster gains a controller", () => {
    const regions = [
      { name: "controller", replicas: ["r1", "r2"] },
      { name: "controller-1", replicas: ["r3"] },
    ];
    const initials: readonly ClusterSetup[] = [
      { cluster: { regions }, network: { regions: [{ between: ["controller", "controller-1"], roundTrip: "70ms" }] } },
      { shards: { count: 2, machines: 3, zones: { controller: ["m1", "m2"], "controller-1": ["m3"] } } },
    ];
    for (const initial of initials) {
      const { problems, setup, warnings } = edit(initial, { replicas: "3" }, { system: "patroni" });
      expect(problems).toEqual({});
      expect(JSON.stringify(setup)).toContain('"controller-2"');
      expect(warnings).toEqual([expect.stringContaining("becomes “controller-2”")]);
    }
  });

  it("keeps zones and their latencies while their numbers stay", () => {
    expect(edit(REGIONS, { failoverAfter: "2 s" })).toMatchObject({ setup: REGIONS, droppedSettings: [] });
    expect(edit(SHARDED, { shards: "3" })).toMatchObject({
      setup: { shards: { zones: SHARDED.shards?.zones } },
      droppedSettings: [],
    });
    expect(edit(REGIONS, { replicas: "4" }).droppedSettings).toEqual([]);
    expect(edit(REGIONS, { zones: "3" }).droppedSettings).toEqual([
      "the controller’s zone",
      "the latencies between zones",
    ]);
  });

  it("keeps the options that the form does not show, and names those that it cannot keep", () => {
    expect(edit(TUNED, { writeQuorum: "4" })).toMatchObject({ setup: TUNED, droppedSettings: [] });
    const { setup, droppedSettings } = edit(TUNED, { shards: "2" }, { system: "opensearch" });
    expect(setup?.workload).toEqual({ dataset: "colours", writesPerSecond: 7 });
    expect(droppedSettings).toEqual([
      "the read policy",
      "the first leader",
      "the choice of indexed replicas",
      "retries, load balancing and queue options",
      "the settings of links that no longer exist",
      "the read quorum R",
    ]);
  });

  it.each<[FieldTexts, Partial<ClusterDraft>, string, string]>([
    [{ shards: "3", machines: "2" }, {}, "machines", "Enter at least 3 machines, or fewer replicas."],
    [{ shards: "3", machines: "3", zones: "4" }, {}, "zones", "Enter at most 3 zones, or at least 4 machines."],
    [{ zones: "4" }, {}, "zones", "Enter at most 3 zones, or at least 4 replicas."],
    [{ writeQuorum: "4" }, {}, "writeQuorum", "Enter at most 3, or add replicas."],
    [{ shards: "13" }, {}, "shards", "The stage can show up to 12 shards."],
    [{ shards: "2", machines: "10" }, {}, "machines", "The stage can show up to 9 machines."],
    [{ replicas: "10" }, {}, "replicas", "The stage can show up to 9 replicas."],
    [{ replicas: "2.5", writeQuorum: "5" }, {}, "replicas", "Enter a whole number from 1 to 9."],
    [
      { pingInterval: "5 s", lease: "3 s" },
      { system: "qdrant" },
      "lease",
      "Enter more than 5 s, or shorten the ping interval.",
    ],
    [{ "settings.ttl": "soon" }, { system: "patroni" }, "settings.ttl", "This must be a whole number of seconds"],
    [{ "settings.w": "4" }, { system: "mongodb" }, "settings.w", "the cluster has only 3 replicas"],
    [{ "settings.heartbeat-interval": "500" }, { system: "etcd" }, "settings.heartbeat-interval", "at least 5 times"],
    [{ failoverAfter: "50 ms" }, { failover: "controller" }, "failoverAfter", "Enter more than 100 ms"],
    [{ heartbeatInterval: "1 s" }, {}, "heartbeatInterval", "Enter less than 150 ms"],
    [{ clientTimeout: "5" }, {}, "clientTimeout", "Enter a time with its unit"],
  ])("says what to change in %j", (typed, choice, field, advice) => {
    const { setup, problems, texts } = edit({}, typed, choice);
    expect(setup).toBeUndefined();
    expect(problems).toEqual({ [field]: expect.stringContaining(advice) });
    expect(texts).toMatchObject(typed);
  });

  it("may be larger for the drill than for the stage", () => {
    expect(edit({}, { shards: "50" }, {}, "drill").setup?.shards).toEqual({ count: 50, machines: 50 });
  });

  it("respects a lock on sharding", () => {
    const draft = { ...draftOfSetup({}), editedTexts: { shards: "3" } };
    expect(resolveDraft({ initial: {}, purpose: "stage", shardingLock: "Locked." }, draft).problems).toEqual({
      shards: "Locked.",
    });
  });
});

describe("a database's own settings", () => {
  const edited: ClusterSetup = { cluster: { preset: "patroni", replicas: 3, settings: { ttl: 25, loop_wait: 5 } } };

  it("replace the general fields for their options", () => {
    const { setup, texts } = edit(
      {},
      { replicas: "3", "settings.ttl": "25", "settings.loop_wait": "5" },
      { system: "patroni" },
    );
    expect(setup).toEqual(edited);
    for (const field of ["lease", "failoverAfter", "settings.synchronous_node_count"])
      expect(Object.keys(texts)).not.toContain(field);
  });

  it("survive a switch between presets of one database, also from the stage", () => {
    for (const initial of [edited, describeConfig(configOfSetup(edited))]) {
      const { system } = withText(draftOfSetup(initial), "settings.synchronous_mode", "true");
      const { setup = {}, droppedSettings } = edit(initial, {}, { system });
      expect([setup, droppedSettings]).toEqual([{ cluster: { ...edited.cluster, preset: "patroni-sync" } }, []]);
      expect(edit(setup, {}, { system: "patroni" }).setup).toEqual(edited);
    }
  });

  it("leave options alone that the database would not accept, and say so", () => {
    const cluster = { preset: "patroni", replicas: 3, controller: { failoverAfter: "22s" } } as const;
    const { setup, warnings } = edit({ cluster }, {}, { system: "patroni-sync" });
    expect(setup).toEqual({ cluster: { ...cluster, preset: "patroni-sync" } });
    expect(warnings).toEqual([expect.stringContaining("It would use loop_wait=2")]);
  });

  it("keep a named level when the cluster grows", () => {
    const { setup = {} } = edit({}, { replicas: "2", "settings.consistency_level": "ALL" }, { system: "weaviate" });
    expect(configOfSetup(edit(setup, { replicas: "5" }).setup ?? {}).cluster.writeQuorum).toBe(5);
  });

  it("apply to a cluster that never rebuilds, which its preset cannot describe", () => {
    const typed = { shards: "2", healAfter: "never", "settings.refresh_interval": "5s" };
    const { cluster, shards } = configOfSetup(edit({}, typed, { system: "opensearch" }).setup ?? {});
    expect([cluster.refreshInterval, shards?.healAfter]).toEqual([seconds(5), undefined]);
  });

  it("include whether a search needs every shard", () => {
    const { setup = {} } = edit({}, { shards: "3" }, { system: "qdrant" });
    expect(configOfSetup(setup).shards?.partialAnswers).toBe(false);
    expect(configOfSetup(edit(setup, {}, { system: "opensearch" }).setup ?? {}).shards?.partialAnswers).toBe(true);
  });
});

describe("a run's description", () => {
  it("has no overrides for the first run", () => {
    expect(describeConfig(firstPageRun(FIRST_SEED))).toEqual({ cluster: { replicas: 3 } });
  });

  it.each(INITIALS)("has the run's settings: %j", (initial) => {
    const config = configOfSetup(initial);
    expect(hasSameSettings(configOfSetup(describeConfig(config)), config)).toBe(true);
  });

  it("is valid even if a saved run's controller contradicts itself", () => {
    const config = configOfSetup({ cluster: { controller: { pingInterval: "2s", minInSync: 5, region: "gone" } } });
    expect(configOfSetup(describeConfig(config)).cluster.controller?.pingInterval).toBe(millis(250));
  });
});

describe("the searches of a draft", () => {
  const configOf = ({ setup }: ResolvedDraft) => configOfSetup(assertDefined(setup, "a setup"));

  it("follow the database and its shards", () => {
    const own: ClusterSetup = { workload: { writesPerSecond: 7, hedgeAfter: "80ms", retries: 1 } };
    const chosen = edit(own, {}, { system: "opensearch" });
    expect(configOf(chosen).workload).toMatchObject({ writesPerSecond: 7, askAgainAfter: 0, retries: 3 });
    expect(chosen.droppedSettings).toEqual(["retries, load balancing and queue options"]);
    const initial = describeConfig(configOf(chosen));
    expect(configOf(edit(initial, {}, { system: "qdrant" })).workload.retries).toBeUndefined();
    for (const healAfter of ["60 s", "never"]) {
      const sharded = edit(initial, { shards: "3", healAfter });
      expect(configOf(sharded)).toMatchObject({ shards: { routing: "leastBusy" }, workload: { askAgainAfter: 0 } });
      expect(sharded.droppedSettings).toEqual([]);
    }
  });

  it("go where the database's setting says, or else the general field", () => {
    const patroni = edit({}, { "settings.target_session_attrs": "any" }, { system: "patroni" }, "drill");
    expect(configOf(patroni).cluster.readPolicy).toBe("any");
    expect(patroni.texts.readPolicy).toBeUndefined();
    expect(configOf(edit({}, { readPolicy: "leader" }, {}, "drill")).cluster.readPolicy).toBe("leader");
    expect(edit({}, {}, { system: "weaviate" }, "drill").texts.readPolicy).toBeUndefined();
  });
});

describe.each(["qdrant", "weaviate"] as const)("the nodes of %s", (preset) => {
  const usual = { cluster: { preset } };
  const withNodes = (nodes: number) => ({ cluster: { preset, settings: { nodes } } });

  it("stay when another field changes, unless they are too few", () => {
    expect(edit(withNodes(5), { shards: "1" }).setup?.shards).toEqual({ count: 1, machines: 5 });
    expect(edit(usual, { shards: "6" }).texts.machines).toBe("3");
    expect(edit(usual, { replicas: "1" }).texts).toMatchObject({ machines: "3", shards: "1" });
    expect(edit(usual, { replicas: "4" }).texts).toMatchObject({ machines: "4", shards: "1" });
  });

  it("change nothing when the displayed number is typed again", () => {
    expect(edit(usual, { machines: "3" }).setup).toEqual(usual);
    expect(edit(usual, { replicas: "4", machines: "4" }).texts.shards).toBe("1");
  });

  it.each([1, 2])("limit the copies to %i as the command line does", (nodes) => {
    const { setup = {} } = edit(usual, { machines: String(nodes) });
    expect(configOfSetup(setup)).toEqual(configOfSetup(withNodes(nodes)));
  });
});
