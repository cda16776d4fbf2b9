// Tests how the drill command turns its arguments into clusters, and how it applies its limits.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { buildDrillClusters } from "../../src/cli/drill/drillColumns.ts";
import { listExceededLimits } from "../../src/cli/drill/drillLimits.ts";
import { readDrillOptions } from "../../src/cli/drill/drillOptions.ts";
import { buildDrillReport } from "../../src/cli/drill/drillReport.ts";
import type { DrillClusterReport, DrillFailure } from "../../src/cli/drill/reportTypes.ts";
import { InputError } from "../../src/cli/exit.ts";
import { PRESETS } from "../../src/data/databases/presets.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { planDrill } from "../../src/drill/drillPlan.ts";

const BASE = { format: "replicascope-scenario", version: 1 } as const;
const folder = mkdtempSync(join(tmpdir(), "replicascope-drill-input-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function clustersOf(line: string, scenario?: object) {
  const path = join(folder, "cluster.json");
  if (scenario !== undefined) writeFileSync(path, JSON.stringify({ ...BASE, ...scenario }));
  return buildDrillClusters(readDrillOptions([...(scenario ? [path] : []), ...line.split(" ").filter(Boolean)]));
}

describe("the clusters of a drill", () => {
  it("are the default cluster without arguments, and can be sharded without a scenario", () => {
    expect(clustersOf("").map(({ setup }) => setup)).toEqual([{}]);
    expect(clustersOf("--set shards.count=3 --set shards.machines=4 --set shards.zones=2")).toMatchObject([
      { setup: { shards: { count: 3, machines: 4, zones: 2 } } },
    ]);
  });

  it("keep the default rates when --set adds a workload option", () => {
    expect(clustersOf("--set workload.clientTimeout=1s")[0]?.setup.workload).toMatchObject({
      writesPerSecond: 5,
      searchesPerSecond: 2,
    });
  });

  it("keep the controller's zone under another preset, which is then not a modified preset", () => {
    const scenario = { cluster: { controller: { region: "a" } }, shards: { zones: 2 } };
    expect(clustersOf("--preset opensearch", scenario)).toMatchObject([
      { name: "OpenSearch", setup: { cluster: { controller: { region: "a" } } } },
    ]);
  });

  it.each([
    ["--set cluster.writeQuorum=2,3", undefined, ["Quorum, W = 2", "Quorum, W = 3"]],
    ["--preset etcd --set cluster.replicas=3,5", undefined, ["etcd, replicas=3", "etcd, replicas=5"]],
    ["--preset etcd --set shards.count=2,3", undefined, ["etcd, shards=2", "etcd, shards=3"]],
    ["--set cluster.replicas=5", { title: "Shop" }, ["Shop"]],
    ["--preset etcd", { title: "Shop" }, ["etcd"]],
    ["--preset etcd --set cluster.replicas=3,3", undefined, ["etcd", "etcd (2)"]],
  ])("have distinct names: %s", (line, scenario, names) => {
    expect(clustersOf(line, scenario).map(({ name }) => name)).toEqual(names);
  });

  it.each(PRESETS.map(({ name }) => name))("take the protocol from --preset %s, and the size from the file", (name) => {
    const cluster = { replicas: 5, mode: "async", controller: { failoverAfter: "7s" }, readPolicy: "leader" };
    const [made] = clustersOf(`--preset ${name}`, { cluster });
    expect(made?.setup).toEqual({ cluster: { preset: name, replicas: 5 } });
    expect(made?.warnings).toEqual([expect.stringMatching(/^--preset replaces .*cluster.mode.*cluster.controller/)]);
  });

  it.each(PRESETS.map(({ name }) => name))("keep the replicas that the file places in regions: %s", (name) => {
    const regions = [
      { name: "east", replicas: ["r1", "r2"] },
      { name: "west", replicas: ["r3"] },
    ];
    const [made] = clustersOf(`--preset ${name}`, { cluster: { regions, leader: "r3" } });
    expect(configOfSetup(made?.setup ?? {}).cluster.replicaCount).toBe(3);
  });

  it("let --set override a preset, and do not depend on the file's actions or vectors", () => {
    const scenario = {
      workload: { dataset: { file: "absent.npy" } },
      actions: [{ at: "1s", do: "crash", replica: "r3" }],
    };
    expect(clustersOf("--preset opensearch --set cluster.refreshInterval=5s", scenario)).toMatchObject([
      { setup: { cluster: { preset: "opensearch", refreshInterval: "5s" } }, warnings: [expect.any(String)] },
    ]);
  });

  it.each([
    ["three-am", "three-am: no such file"],
    ["two-am rejoin", 'Unexpected argument "rejoin"'],
    ["--preset opensaerch", 'Did you mean "opensearch"?'],
    ["--preset etcd,etcd", "etcd is given twice"],
    ["--preset etcd --set cluster.preset=patroni", "would replace --preset"],
    ["--preset etcd --set cluster.writeQuorum=9", "--preset etcd --set cluster.writeQuorum=9: cluster.writeQuorum"],
    ["--set until=5s", "--set until: has no effect on a drill"],
    ["--set cluster.mood=sync", "unknown option"],
    ["--set cluster.replicas=3,4,5,6 --set workload.clients=1,2,3,4", "16 combinations, but the limit is 12"],
    ["--preset etcd,patroni --set cluster.replicas=2,3,4,5,6,7,8", "14 clusters, but the limit is 12"],
    ["--seeds 101", "--seeds: must be a whole number from 1 to 100"],
    ["--max-lost few", "--max-lost: must be a whole number"],
    ["--exempt leader-crush", '--exempt: unknown failure "leader-crush"'],
    ["--max-outage 5", "--max-outage: needs a unit"],
    ["--json --markdown", "Choose one format"],
  ])("are refused for %s", (line, problem) => {
    expect(() => clustersOf(line)).toThrow(InputError);
    expect(() => clustersOf(line)).toThrow(problem);
  });
});

it("reports a search that found nothing as null", () => {
  const clusters = clustersOf("");
  const search = { status: "exhausted", sequences: 258, includesDiskLoss: false } as const;
  expect(buildDrillReport({ table: planDrill(clusters), searches: [search], suggestions: [] }).clusters).toMatchObject([
    { shortestLoss: null, lossSearch: search },
  ]);
});

describe("the limits of a drill", () => {
  const zero = { min: 0, max: 0 };
  const crash: Omit<DrillFailure, "searches"> = {
    lostItems: { min: 0, max: 0 },
    id: "leader-crash",
    lostWrites: { min: 0, max: 2 },
    writeOutageSeconds: { min: 1, max: 3 },
    ...{ failedWrites: zero, failedSearches: zero, partialSearches: zero },
    ...{ lostInTime: zero, lostAfterTimeout: { min: 0, max: 2 }, finished: true, notes: [] },
    ...{ hasOutage: true, recovery: "alone", recoversAlone: true, isolatedClients: [], scenario: BASE },
    ...{ cause: null, phases: [], recorded: [], realFindings: [], databaseWarnings: [] },
    worst: {
      lostWrites: 2,
      lostInTime: 0,
      lostAfterTimeout: 2,
      writeOutageSeconds: 1,
      failedWrites: 0,
      failedSearches: 0,
      partialSearches: 0,
    },
  };

  function check(line: string, failure: Partial<DrillFailure>, parts: Partial<DrillClusterReport> = {}) {
    const cluster = { name: "A", warnings: [], notApplicable: [], failures: [{ ...crash, ...failure }], ...parts };
    const text = { faultLengthSeconds: 10, size: "", changes: [], assumptions: [], differences: [] };
    const report = { seeds: 2, faultLengthSeconds: 10, method: "", clusters: [{ ...text, ...cluster }] };
    return listExceededLimits(report, readDrillOptions(line.split(" ")));
  }

  it.each([
    ["--json", { recovery: "never" }, undefined],
    ["--max-lost 2 --max-outage 3s", {}, undefined],
    ["--max-lost 0 --max-outage 1s --exempt none,leader-crash", {}, undefined],
    ["--max-lost 1 --exempt disk-loss", {}, "lost 2 acknowledged writes, but --max-lost is 1"],
    ["--max-lost 1", {}, "lost 2 acknowledged writes, but --max-lost is 1"],
    ["--max-outage 2999ms", {}, "writes stopped for 3 s, but --max-outage is 2.999 s"],
    ["--max-lost 2", { finished: false, warning: "Why." }, "did not finish, so it cannot pass a limit. Why."],
    ["--max-outage 3s", { finished: false, warning: "Why." }, "did not finish, so it cannot pass a limit. Why."],
    ["--max-outage 3s", { warning: "The fault was extended." }, undefined],
    ["--max-lost 2 --exempt leader-crash", { finished: false }, undefined],
    ["--json", { finished: false }, undefined],
    ["--max-outage 0s", { hasOutage: false }, undefined],
    [
      "--max-outage 1min",
      { recovery: "afterRepair" },
      "writes stopped until the fault was repaired, but --max-outage is 60 s",
    ],
    ["--max-outage 1min", { recovery: "never" }, "writes did not resume, but --max-outage is 60 s"],
  ] as const)("%s with %j", (line, failure, problem) => {
    expect(check(line, failure)).toEqual(problem === undefined ? [] : [`A: leader-crash: ${problem}`]);
  });

  it("do not accept a search that stopped at its limit", () => {
    const lossSearch = { status: "limited", sequences: 2_000, includesDiskLoss: false } as const;
    expect(check("--max-lost 2", {}, { lossSearch })).toEqual([expect.stringContaining("the search did not finish")]);
  });

  it("count the loss that the search found", () => {
    expect(
      check(
        "--max-lost 2",
        {},
        { shortestLoss: { faults: [], lostWrites: 3, lostItems: 0, lostAfterTimeout: 0, scenario: BASE } },
      ),
    ).toEqual(["A: shortest way to lose a write: lost 3 acknowledged writes, but --max-lost is 2"]);
  });
});
