// Tests that a required property is met only if the run has checked it.
import { describe, expect, it } from "vitest";
import { runSeeds, type SeedResults } from "../../src/cli/runSeeds.ts";
import { summarizeChecks } from "../../src/cli/summary/checks.ts";
import {
  CHECKED_GUARANTEES,
  REGIONAL_GUARANTEES,
  type VerdictName,
} from "../../src/model/protocol/guarantees/verdict.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

function simulate(parts: object): Promise<SeedResults> {
  const file = {
    format: "replicascope-scenario",
    version: 1,
    seed: 1,
    workload: { embedding: "onlyLetters" },
    until: "6s",
    ...parts,
  };
  return runSeeds(compileTestScenario(file), { seedCount: undefined, host: "inline" }, []);
}

async function expectUnmet(parts: object, reason: string): Promise<void> {
  const { exitCode, reasons } = await simulate(parts);
  expect(reasons).toEqual([expect.stringMatching(reason)]);
  expect(exitCode).toBe(3);
}

async function expectMet(parts: object): Promise<void> {
  expect((await simulate(parts)).reasons).toEqual([]);
}

const write = { at: "2s", do: "write", id: "tent", text: "a tent" };
const read = (at: string): object => ({ at, do: "read", id: "tent" });
const everyCase = [write, read("3s"), read("4s"), { at: "5s", do: "delete", id: "tent" }];
const leaderless = { mode: "leaderless" };
const controlled = { controller: { failoverAfter: "1s", pingInterval: "200ms", lease: "800ms" } };
const regional = {
  ...leaderless,
  writeQuorum: 1,
  readQuorum: 1,
  leaderless: { quorumOf: "region" },
  regions: [
    { name: "east", replicas: ["r1"] },
    { name: "west", replicas: ["r2", "r3"] },
  ],
};

describe.each([
  ["one cluster", {}, (n: number): object => ({ replica: `r${n}` })],
  ["shards", { shards: { count: 2, machines: 3 } }, (n: number): object => ({ machine: `m${n}` })],
])("with %s", (_, layout, target) => {
  const crashAll = (at: string): object[] => [1, 2, 3].map((n) => ({ at, do: "crash", ...target(n) }));

  it.each([
    ["raft", {}, CHECKED_GUARANTEES.raft],
    ["controller", controlled, CHECKED_GUARANTEES.raft],
    ["leaderless", leaderless, CHECKED_GUARANTEES.leaderless],
  ])("a %s run with a case of each property meets all", (_, cluster, require) =>
    expectMet({ ...layout, cluster, require, actions: everyCase }),
  );

  it.each<[VerdictName, string, object, object[]]>([
    ["AcknowledgedWritesKept", "no write was acknowledged", {}, [...crashAll("1s"), write]],
    ["Liveness", "no leader could commit", {}, crashAll("3s")],
    ["Liveness", "no leader could commit", controlled, crashAll("3s")],
    ["LeaseSafety", "no automatic failover", controlled, []],
    ["ReadYourWrites", "that it had written", {}, [write, { ...read("3s"), client: "c2" }]],
    ["MonotonicReads", "twice", leaderless, [write, read("3s")]],
    ["FreshReads", "after a write", {}, [read("1s"), write]],
    ["NoDirtyReads", "no item was read", {}, [write]],
    ["Linearizability", "no item was read", {}, [write]],
    ["DeletedStaysDeleted", "no delete", leaderless, [write]],
    ["Convergence", "quiet period", leaderless, [{ at: "1s", do: "crash", ...target(3) }, write]],
  ])("%s is not met: %s", (name, reason, cluster, actions) =>
    expectUnmet(
      { ...layout, cluster, actions, require: [name] },
      `^${name} .* could not be checked, .*${reason}.*\\. .`,
    ),
  );

  describe("Convergence after a missed write", () => {
    const actions = [{ at: "1s", do: "crash", ...target(3), for: "5s" }, write];
    const missed = { ...layout, actions, require: ["Convergence"], until: "3min" };
    const weaviate = (asyncEnabled: boolean): object => ({ preset: "weaviate", settings: { factor: 3, asyncEnabled } });

    it("fails without anti-entropy", () =>
      expectUnmet({ ...missed, cluster: weaviate(false) }, "was violated: .*Writes are still missing from"));

    it("is met with anti-entropy", () => expectMet({ ...missed, cluster: weaviate(true) }));

    it("is met after a late read repair", () => {
      const cluster = { ...leaderless, readQuorum: 3, leaderless: { antiEntropy: false, hintedHandoff: false } };
      return expectMet({ ...missed, cluster, actions: [...actions, read("170s")] });
    });
  });
});

it("a cluster that never starts meets no property", async () => {
  const actions = ["r1", "r2"].map((replica) => ({ at: "0s", do: "crash", replica }));
  const { reasons } = await simulate({ actions, require: CHECKED_GUARANTEES.raft });
  expect(reasons).toEqual(CHECKED_GUARANTEES.raft.map(() => expect.stringContaining("could not be checked")));
});

it("a failover tests the lease", () =>
  expectMet({
    cluster: controlled,
    actions: [{ at: "2s", do: "isolate", replica: "leader" }],
    require: ["LeaseSafety", "Liveness"],
  }));

it.each(REGIONAL_GUARANTEES)("%s needs a case within one region", async (name) => {
  const through = (to: string, action: object): object => ({ ...action, to });
  const parts = { cluster: regional, require: [name] };
  await expectMet({ ...parts, actions: everyCase.map((action) => through("r1", action)) });
  const actions = [through("r1", read("1s")), through("r1", write), through("r2", read("3s"))];
  await expectUnmet({ ...parts, actions }, "could not be checked, .* region");
});

describe("while a rollback is still to come", () => {
  const cluster = { mode: "async", leader: "r1" };
  const actions = [{ at: "1990ms", do: "partition", groups: [["r1", "c1"]] }, write, read("2050ms")];

  it("NoDirtyReads is not met", () =>
    expectUnmet({ cluster, actions, require: ["NoDirtyReads"] }, "could not be checked, .*rolled back"));

  it("AcknowledgedWritesKept is not met from the moment at which the report counts a loss", async () => {
    const parts = { cluster, actions, require: ["AcknowledgedWritesKept"] };
    const runs = await Promise.all(
      Array.from({ length: 40 }, (_, n) => simulate({ ...parts, until: `${2100 + 10 * n}ms` })),
    );
    expect(runs.map(({ exitCode }) => exitCode)).toEqual(runs.map(({ reports }) => (reports[0]?.writes.lost ? 3 : 0)));
    expect(runs.flatMap(({ reasons }) => reasons)[0]).toContain("have yet to be rolled back");
  });
});

it("Linearizability is not met if the checker has skipped a read", () => {
  const writes = Array.from({ length: 17 }, (_, n) => ({ ...write, at: `${1000 + 200 * n}ms` }));
  const actions = [{ at: "500ms", do: "partition", groups: [["c1"]] }, ...writes, { ...read("9s"), client: "c2" }];
  return expectUnmet({ actions, until: "10s", require: ["Linearizability"] }, "too many unanswered writes");
});

it("Convergence fails if replicas differ only in a concurrent version", () => {
  const options = { conflictRule: "siblings", antiEntropy: false, hintedHandoff: false, readRepair: "off" };
  const cluster = { ...leaderless, writeQuorum: 1, readQuorum: 1, leaderless: options };
  const actions = [
    { at: "1s", do: "partition", groups: [["r1", "c1"]], for: "4s" },
    write,
    { ...write, at: "6s", client: "c2", text: "a boat" },
  ];
  return expectUnmet({ cluster, actions, until: "40s", require: ["Convergence"] }, "violated: .* different data");
});

it("Convergence fails, but is not a violated guarantee, if a replica serves a corrupt record", () => {
  const cluster = { ...leaderless, rules: { checksum: false } };
  const actions = [
    write,
    { at: "3s", do: "corrupt", replica: "r2" },
    { at: "4s", do: "crash", replica: "r2", for: "1s" },
  ];
  return expectUnmet({ cluster, actions, until: "40s", require: ["Convergence"] }, "violated: .* different data");
});

it.each(["verdicts.FreshReads.count", "shards.B.verdicts.FreshReads.count"])("a limit on %s needs a check", (path) =>
  expectUnmet({ shards: {}, require: [{ [path]: { max: 0 } }] }, "could not be checked"),
);

describe("Liveness in a write outage", () => {
  const crash = (replica: string): object => ({ at: "1s", do: "crash", replica });
  const actions = ["r2", "r3"].map(crash);

  it.each([
    { cluster: { preset: "redis-sentinel", settings: { "min-replicas-to-write": 1 } }, actions, until: "30s" },
    { cluster: { mode: "sync", leader: "r1" }, actions },
  ])("is undecided with $cluster", (parts) =>
    expectUnmet({ ...parts, require: ["Liveness"] }, "no leader could commit"),
  );

  it("is not summarized as held because another seed decided it", async () => {
    const runs = [await simulate({}), await simulate({ seed: 2, actions })];
    const scenario = compileTestScenario({ format: "replicascope-scenario", version: 1, until: "6s" });
    expect(
      summarizeChecks(
        runs.flatMap(({ reports }) => reports),
        scenario,
      ).flat(2),
    ).toContain("Untested (in seed 2, the run ended while no leader could commit): Liveness");
  });
});

it("a puzzle's goal needs a check", () =>
  expectUnmet({ goal: ["FreshReads"], moves: 1 }, "not reached.* could not be checked"));

it("an expected violation of a property that the cluster does not have fails", async () => {
  const { exitCode, reasons } = await simulate({ expect: ["Convergence"] });
  expect([exitCode, reasons]).toEqual([1, [expect.stringContaining("does not apply")]]);
});
