// Links to a drill reopen the same clusters, and a link that is damaged or invalid says why.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { packFragment } from "../../src/data/link/fragment.ts";
import { readLink } from "../../src/data/link/link.ts";
import { drillLinkFragment, type LinkedCluster, readDrillLink } from "../../src/drill/drillLink.ts";
import { listRecordedRuns } from "../../src/drill/recordedRuns.ts";
import { findChanges } from "../../src/drill/setupChanges.ts";
import { MODEL_VERSION } from "../../src/model/protocol/config/config.ts";

const CLUSTERS: readonly LinkedCluster[] = [
  { name: "Today", setup: { cluster: { preset: "patroni" } }, search: { includesDiskLoss: true } },
  { name: '<b>"Größer"</b> | 🙂', setup: { cluster: { replicas: 2 }, shards: { count: 3, machines: 4 } } },
  { name: "Defaults", setup: {}, search: { includesDiskLoss: false }, selected: "leader-crash" },
];
const FRAGMENT = drillLinkFragment(CLUSTERS);

function problemOf(fragment: string): string | undefined {
  const read = readDrillLink(fragment);
  return read.ok ? undefined : read.problem;
}

function linkWith(fields: object): string {
  return packFragment("drill", JSON.stringify({ version: 1, model: MODEL_VERSION, clusters: CLUSTERS, ...fields }));
}

it("keeps the names, setups, requested searches and selected cell", () => {
  expect(FRAGMENT).toMatch(/^drill=1\.[\w-]+$/);
  expect(readDrillLink(FRAGMENT)).toEqual({ ok: true, value: CLUSTERS });
});

it("opens a link in the first format", () => {
  const read = readDrillLink(
    "drill=1.AAAAe3rsc0cLEEgBwxocFnAPoURBQH5xSXpRanCgj0J5ZkmGQkBiSVF-XibIxtSS0gJwzYMIB2CBDBQGp2aIslqgc6HWgup5kFdSUotdMouzfcD1QVpiTnEqUBEh-3QUQKVMBpCZXwoOSCIs14UUU8im-xek5gXDilG8ZgBTQB4svGprY2sB",
  );
  expect(read.ok && read.value.map(({ setup, search }) => [setup.cluster?.preset, search])).toEqual([
    ["patroni", { includesDiskLoss: false }],
    ["patroni-sync", undefined],
    ["opensearch", undefined],
  ]);
});

it("finds the recordings of a preset in a link of model 10", () => {
  const read = readDrillLink(
    linkWith({ model: 10, clusters: [{ name: "Old", setup: { cluster: { preset: "qdrant" } } }] }),
  );
  const setup = assertDefined(read.ok ? read.value[0] : undefined, "the cluster").setup;
  expect(findChanges(setup)).toEqual({});
  expect(listRecordedRuns(setup, "leader-crash").length).toBeGreaterThan(0);
});

it("upgrades a setup, and gives omitted options the defaults of the link's model", () => {
  const setup = { cluster: { restartQuorum: "countOnly" }, workload: { maxOpen: 4 } };
  const setupIn = (model: number) => {
    const read = readDrillLink(linkWith({ model, clusters: [{ name: "Old", setup }] }));
    return read.ok ? read.value[0]?.setup : read.problem;
  };
  expect(setupIn(8)).toEqual({ cluster: {}, workload: { maxInFlight: 4 } });
  expect(setupIn(6)).toMatchObject({ workload: { maxInFlight: 4, hedgeAfter: "0s" } });
});

it("gives a link of model 11 today's preset of Cassandra", () => {
  const clusters = [{ name: "Old", setup: { cluster: { preset: "cassandra" } } }];
  expect(readDrillLink(linkWith({ model: 11, clusters }))).toEqual({ ok: true, value: clusters });
});

it("refuses every truncation and every changed character", () => {
  for (let at = "drill=1.".length; at < FRAGMENT.length - 1; at += 1) {
    expect(problemOf(FRAGMENT.slice(0, at))).toMatch(/^The link is incomplete/);
    const changed = `${FRAGMENT.slice(0, at)}${FRAGMENT[at] === "A" ? "_" : "A"}${FRAGMENT.slice(at + 1)}`;
    expect(problemOf(changed)).toMatch(/^The link is (damaged|incomplete)/);
  }
});

it.each([
  ["a newer encoding", FRAGMENT.replace("=1.", "=2."), "newer Replicascope"],
  ["a newer document", linkWith({ version: 2 }), "newer Replicascope"],
  ["a newer model", linkWith({ model: MODEL_VERSION + 1 }), "newer Replicascope"],
  ["text that is not JSON", packFragment("drill", "{"), "cannot be read"],
  ["a huge document", packFragment("drill", " ".repeat(3_000_000)), "too large"],
  ["no clusters", linkWith({ clusters: [] }), "at least 1 entry"],
  ["four clusters", linkWith({ clusters: [...CLUSTERS, CLUSTERS[0]] }), "at most 3 entries"],
  ["a long name", linkWith({ clusters: [{ name: "x".repeat(101), setup: {} }] }), "clusters[0].name"],
  ["an unknown failure", linkWith({ clusters: [{ name: "A", setup: {}, selected: "x" }] }), "clusters[0].selected"],
  ["two selected cells", linkWith({ clusters: [CLUSTERS[2], CLUSTERS[2]] }), "clusters[1].selected: only one"],
  ["actions", linkWith({ clusters: [{ name: "A", setup: { actions: [] } }] }), "unknown option"],
  [
    "an impossible cluster",
    linkWith({ clusters: [{ name: "A", setup: { cluster: { replicas: 0 } } }] }),
    "clusters[0].setup.cluster.replicas",
  ],
])("refuses %s", (_, fragment, problem) => {
  expect(problemOf(fragment)).toContain(problem);
});

it("is not mistaken for a run", () => {
  expect(readLink(FRAGMENT)).toMatchObject({ ok: false, fault: "none" });
});

it("finds the recordings of a Cassandra run from before its failure detector", () => {
  const cluster = { preset: "cassandra", leaderless: { declareDownAfter: "0s", repairQuorum: "write" } } as const;
  expect(listRecordedRuns({ cluster }, "leader-crash")).toHaveLength(2);
});

it("drills the corrected Cassandra preset from a link of model 11", () => {
  const link = "drill=1.AAAALAnUCJCbnbWCwxochkAm1EcocQCqp4GZubQAXMkgvAwse4HCoAhPBJZveSlFiUq1tbWxtQA";
  expect(readDrillLink(link)).toEqual({
    ok: true,
    value: [{ name: "A", setup: { cluster: { preset: "cassandra" } } }],
  });
});
