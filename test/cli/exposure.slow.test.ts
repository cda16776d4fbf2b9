// Incidents whose exposure, healing and load metrics are known.
import { describe, expect, it } from "vitest";
import { evaluateReport } from "../../src/cli/evaluateReport.ts";
import { runScenario } from "../../src/cli/headless.ts";
import type { Report } from "../../src/cli/publicTypes.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const header = { format: "replicascope-scenario", version: 1, workload: { writesPerSecond: 10, dataset: "colours" } };
const oneShard = { count: 1, machines: 3 };

function simulate(parts: object): Report {
  return runScenario(compileTestScenario({ ...header, ...parts })).report;
}

function actOn(at: string, action: string, ...machines: readonly string[]): readonly object[] {
  return machines.map((machine) => ({ at, do: action, machine }));
}

describe("exposure", () => {
  it.each(["etcd", "qdrant", "weaviate"])("calls a shard of %s recovered only once it can take writes", (preset) => {
    const actions = [...actOn("1s", "crash", "m1", "m2", "m3"), ...actOn("5s", "restart", "m1", "m2", "m3")];
    const runUntil = (until: string) => simulate({ cluster: { preset }, shards: oneShard, actions, until }).exposure;
    expect(runUntil("5010ms")).toMatchObject({ stoppedShardNames: ["A"], stoppedAtEnd: ["A"] });
    expect(runUntil("40s")).toMatchObject({ stoppedShardNames: ["A"], stoppedAtEnd: [] });
  });

  it("keeps calling a shard recovered if the run ends during a later, ordinary election", () => {
    const actions = [...actOn("1s", "crash", "m1", "m2"), ...actOn("5s", "restart", "m1", "m2")];
    for (const machine of ["m1", "m2", "m3"]) {
      const scenario = { cluster: { preset: "etcd" }, shards: oneShard, until: "30100ms" };
      const { exposure } = simulate({ ...scenario, actions: [...actions, ...actOn("30s", "crash", machine)] });
      expect(exposure).toMatchObject({ stoppedShardNames: ["A"], stoppedAtEnd: [] });
    }
  });

  it("counts a shard whose replicas are all dead, and fails requirements on it", () => {
    const exposure = {
      underreplicatedSeconds: 9,
      oneDeathFromStopSeconds: 9,
      oneDeathFromStopShards: 1,
      lastCopySeconds: 9,
      stoppedSeconds: 9,
      stoppedShards: 1,
      stoppedShardNames: ["A"],
      stoppedAtEnd: ["A"],
    };
    const paths = Object.keys(exposure).map((name) => `exposure.${name}`);
    const require = paths.map((path) => ({ [path]: { most: 0 } }));
    const actions = actOn("1s", "crash", "m1", "m2", "m3");
    const scenario = compileTestScenario({ ...header, shards: oneShard, actions, require, until: "10s" });
    const { report } = runScenario(scenario);
    expect(report.exposure).toEqual(exposure);
    expect(evaluateReport(report, [], scenario.require).reasons).toEqual(
      paths.map((path) => expect.stringContaining(path)),
    );
  });

  it.each([
    [2, { stoppedSeconds: 2, stoppedShards: 4, stoppedShardNames: ["A", "B", "C", "D"], lastCopySeconds: 2 }],
    [3, { stoppedSeconds: 0, stoppedShards: 0, stoppedShardNames: [], lastCopySeconds: 0 }],
  ])("shows what the loss of one of %i zones does to nine machines", (zones, expected) => {
    const actions = [{ at: "1s", do: "crash", zone: "a" }];
    const { exposure } = simulate({ shards: { count: 6, machines: 9, zones }, actions, until: "3s" });
    expect(exposure).toMatchObject({ ...expected, oneDeathFromStopShards: 6, oneDeathFromStopSeconds: 2 });
  });

  it("does not call a shard stopped while its asynchronous leader continues alone", () => {
    const actions = [...actOn("1s", "crash", "m2", "m3"), ...actOn("2s", "wipe", "m1")];
    const cluster = { mode: "async", leader: "r1" };
    const { exposure } = simulate({ shards: oneShard, cluster, actions, until: "3s" });
    expect(exposure).toMatchObject({ oneDeathFromStopSeconds: 2, stoppedSeconds: 1 });
  });

  it.each([
    ["quorum", true],
    ["leaderless", false],
  ])("counts wiped replicas only once they have caught up, in %s mode", (mode, stops) => {
    const parts = { shards: oneShard, cluster: { mode }, actions: actOn("1s", "wipe", "m2", "m3") };
    const { exposure } = simulate({ ...parts, until: "15s" });
    expect(exposure?.underreplicatedSeconds).toBeGreaterThan(0);
    expect(exposure?.lastCopySeconds).toBeGreaterThan(0);
    expect(exposure?.stoppedShards).toBe(stops ? 1 : 0);
    expect(simulate({ ...parts, until: "16s" }).exposure).toEqual(exposure);
  });

  it("counts a leaderless shard as stopped if its writes cannot first read R replicas", () => {
    const cluster = { mode: "leaderless", writeQuorum: 1, readQuorum: 2, leaderless: { conflictRule: "siblings" } };
    const report = simulate({ shards: oneShard, cluster, actions: actOn("1s", "crash", "m2", "m3"), until: "11s" });
    expect(report).toMatchObject({ unavailableSeconds: 10, exposure: { stoppedSeconds: 10, stoppedShards: 1 } });
  });

  describe("when the leader's links fail", () => {
    const runWith = (mode: string, checkQuorum: boolean, ...actions: readonly object[]) =>
      simulate({
        shards: oneShard,
        cluster: { mode, leader: "r1", rules: { preVote: true, checkQuorum } },
        actions,
        until: "6s",
      });
    const cut = { at: "1s", do: "cut", from: "m1", to: "m3" };

    it.each([
      ["quorum", false, 5, 0],
      ["sync", false, 6, 5],
      ["async", false, 0, 0],
      ["async", true, 5, 0],
    ])(
      "counts one cut link in %s mode (checkQuorum: %s)",
      (mode, checkQuorum, oneDeathFromStopSeconds, stoppedSeconds) => {
        const { exposure } = runWith(mode, checkQuorum, cut);
        expect(exposure).toMatchObject({ underreplicatedSeconds: 5, oneDeathFromStopSeconds, stoppedSeconds });
        const outages = actOn("2s", "crash", "m1", "m2", "m3").map(
          (crash) => runWith(mode, checkQuorum, cut, crash).unavailableSeconds,
        );
        expect(Math.max(...outages) > 3, "one more crash stops the shard").toBe(oneDeathFromStopSeconds > 0);
      },
    );

    it.each(["quorum", "async"])("counts an isolated leader as a risk but not as a stop, in %s mode", (mode) => {
      const { exposure } = runWith(mode, false, cut, { ...cut, to: "m2" });
      expect(exposure).toMatchObject({ underreplicatedSeconds: 5, oneDeathFromStopSeconds: 5, stoppedSeconds: 0 });
    });

    it.each([
      [false, 5],
      [true, 0],
    ])("counts a leader that is heard but hears nobody (checkQuorum: %s)", (checkQuorum, stoppedSeconds) => {
      const cuts = ["m2", "m3"].map((from) => ({ ...cut, from, to: "m1" }));
      const { exposure, unavailableSeconds } = runWith("quorum", checkQuorum, ...cuts);
      expect(exposure?.stoppedSeconds).toBe(stoppedSeconds);
      expect(unavailableSeconds >= 5).toBe(stoppedSeconds > 0);
    });
  });

  it("counts a shard whose disks are all wiped", () => {
    const { exposure } = simulate({ shards: oneShard, actions: actOn("1s", "wipe", "m1", "m2", "m3"), until: "3s" });
    expect(exposure?.lastCopySeconds).toBeGreaterThan(0.1);
  });
});

describe("healing", () => {
  const killTwo = (second: string, at: string, cluster: object = {}) =>
    simulate({
      shards: { count: 1, machines: 5, healAfter: "1s" },
      cluster,
      actions: [...actOn("1s", "crash", "m3"), ...actOn(at, "crash", second)],
      until: "5s",
    });

  it.each([false, true])("stalls if the new replica dies as it gets its vote (checkQuorum: %s)", (checkQuorum) => {
    const { healing, exposure } = killTwo("m4", "2015ms", { rules: { checkQuorum } });
    expect(healing).toMatchObject({ begun: 1, rebuilt: 0, stalled: 1 });
    expect(exposure?.stoppedSeconds).toBeCloseTo(2.98, 1);
  });

  it.each(["2001ms", "2500ms"])("does not stall if the new replica dies at %s", (at) => {
    const { healing, exposure } = killTwo("m4", at);
    expect([healing?.stalled, exposure?.stoppedSeconds]).toEqual([0, 0]);
  });

  it("is not blamed when two of the original replicas die", () => {
    const { healing, exposure } = killTwo("m2", "2015ms");
    expect([healing?.stalled, exposure?.stoppedShards]).toEqual([0, 1]);
  });

  it("reports the exact time until the new replica votes", () => {
    const { healing } = simulate({
      cluster: { electionTimeout: ["2s", "4s"], heartbeatInterval: "500ms", leader: "r1" },
      network: { latency: { constant: "200us" } },
      shards: { count: 1, machines: 4, healAfter: "6s" },
      workload: { writesPerSecond: 1, dataset: "colours" },
      actions: actOn("1s", "crash", "m3"),
      until: "12s",
    });
    expect(healing?.longestSeconds).toBe(0.502);
  });
});

it("reports as many bytes for moving a replica as for rebuilding it, apart from the membership entries", () => {
  const parts = { shards: { count: 1, machines: 4, healAfter: "1s" }, workload: { writesPerSecond: 0 }, until: "4s" };
  const { moves } = simulate({ ...parts, actions: actOn("1s", "removeMachine", "m3") });
  const { healing } = simulate({ ...parts, actions: actOn("1s", "crash", "m3") });
  expect(Number(moves?.bytes) / Number(healing?.bytes)).toBeCloseTo(1, 1);
});

it("shows in peakBusy an overload that the mean hides", () => {
  const actions = [{ at: "8s", do: "slow", machine: "m2", factor: 200 }];
  const { machines } = simulate({ shards: oneShard, actions, until: "10s" });
  expect(machines?.m2?.busy).toBeCloseTo(0.2, 1);
  expect([machines?.m1?.peakBusy, machines?.m2?.peakBusy]).toEqual([0, 1]);
});

describe("exposure with a controller", () => {
  const outage = [
    { at: "1s", do: "crashController" },
    { at: "5s", do: "restartController" },
  ];
  const staleReturn = [...actOn("1s", "crash", "m2"), ...actOn("3s", "crash", "m1"), ...actOn("4s", "restart", "m2")];
  const isolation = [{ at: "1s", do: "partition", groups: [["controller"]] }];

  it.each([
    ["a leader's crash", {}, actOn("1s", "crash", "m1"), 0, 5],
    ["a controller outage", {}, outage, 0, 4],
    ["a follower's crash during a controller outage", {}, [...outage, ...actOn("2s", "crash", "m2")], 3, 5],
    ["a leader's crash with an isolated controller", {}, [...isolation, ...actOn("2s", "crash", "m1")], 4, 5],
    ["a lease that runs out", { lease: "1s", failoverAfter: "2s" }, outage, 3, 4],
    ["a set below its minimum", { minInSync: 2 }, actOn("1s", "crash", "m2"), 5, 6],
    ["a stale survivor", {}, staleReturn, 3, 5],
    ["an unclean election", { uncleanElection: true }, staleReturn, 1, 5],
  ])("measures %s", (_, controller, actions, stopped, atRisk) => {
    const cluster = { replicas: 2, mode: "sync", controller };
    const { exposure } = simulate({ cluster, shards: { count: 1, machines: 2 }, actions, until: "6s" });
    expect(exposure?.stoppedSeconds).toBeCloseTo(stopped, 0);
    expect(exposure?.oneDeathFromStopSeconds).toBeCloseTo(atRisk, 0);
  });
});
