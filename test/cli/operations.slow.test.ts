// Rolling restarts, joining machines and membership changes under faults, and the warnings that they produce.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds } from "../../src/base/units.ts";
import { type HeadlessRunResult, runScenario } from "../../src/cli/headless.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

function simulate(until: number, actions: readonly object[], options: object = {}): HeadlessRunResult {
  const defaults = { cluster: { leader: "r1" }, workload: { writesPerSecond: 5, dataset: "colours" } };
  const file = { format: "replicascope-scenario", version: 1, seed: 1, ...defaults, ...options, actions };
  return runScenario(compileTestScenario(file, seconds(until)));
}

function crash(at: string, name: string): object {
  return { at, do: "crash", [name.startsWith("m") ? "machine" : "replica"]: name };
}

const countRunning = ({ state }: HeadlessRunResult): number => state.replicas.filter(({ alive }) => alive).length;
const countStarts = ({ state }: HeadlessRunResult): number[] => state.replicas.map(({ incarnation }) => incarnation);
const RESTART = { at: "2s", do: "restartAll", lasts: "1s" };
const SHARDED = { shards: { count: 3, machines: 3 } };

describe("an unsharded rolling restart", () => {
  const degraded = [crash("1s", "r3"), RESTART];

  it.each([{ leader: "r1" }, { mode: "leaderless" }])("keeps the quorum and gives up after 30 s: %j", (cluster) => {
    const run = simulate(33, degraded, { cluster });
    expect([run.report.unavailableSeconds, countStarts(run)]).toEqual([0, [1, 1, 1]]);
    expect(run.actionWarnings).toEqual([expect.stringMatching(/^At 32.0 s: .* gave up .* no quorum.* r1, r2 and r3/)]);
  });

  it("does not count on a replica that rejects writes", () => {
    expect(simulate(6, [{ at: "1s", do: "refuseWrites", replica: "r3" }, RESTART]).report.unavailableSeconds).toBe(0);
  });

  it("names a dead replica that it skipped", () => {
    expect(simulate(10, degraded, { cluster: { replicas: 5, leader: "r1" } }).actionWarnings.join()).toContain(
      "skipped r3, which was down",
    );
  });

  it("warns if it is still waiting at the end", () => {
    expect(simulate(4, degraded).actionWarnings).toEqual([
      expect.stringMatching(/had not finished.*no quorum.*r3 is unreachable/),
    ]);
  });

  it("continues when the missing replica returns", () => {
    const run = simulate(10, [...degraded, { at: "4s", do: "restart", replica: "r3" }]);
    expect([countStarts(run), run.actionWarnings]).toEqual([[2, 2, 3], []]);
  });

  it("restarts a cluster that needs every voter", () => {
    expect(countStarts(simulate(8, [RESTART], { cluster: { replicas: 2 } }))).toEqual([2, 2]);
  });

  it("gives up on a replica that cannot catch up, and lets the next membership change begin", () => {
    const run = simulate(36, [{ at: "1s", do: "isolate", replica: "r3" }, RESTART, { at: "5s", do: "addReplica" }]);
    expect(run.actionWarnings).toEqual([expect.stringContaining("r3 did not catch up. It did not restart r1 and r2.")]);
    expect(run.report.members).toMatchObject({ voters: ["r1", "r2", "r3", "r4"], openOrders: 0 });
  });
});

describe("a leaderless rolling restart", () => {
  const siblings = { writeQuorum: 1, readQuorum: 2, leaderless: { conflictRule: "siblings" } };
  const regions = [
    { name: "east", replicas: ["r1", "r2"] },
    { name: "west", replicas: ["r3", "r4"] },
  ];
  const regional = { replicas: 4, writeQuorum: 2, readQuorum: 1, regions, leaderless: { quorumOf: "region" } };

  it.each([
    ["the read quorum of sibling writes", siblings, "r3", {}],
    ["the read quorum of sibling writes in every shard", siblings, "m3", SHARDED],
    ["the read quorum of askBeforeWriting", { ...siblings, leaderless: { askBeforeWriting: true } }, "r3", {}],
    // Only the east has clients, because the crash alone stops the writes in the west.
    ["the last regional quorum", regional, "r3", { workload: { clients: 2 } }],
  ])("protects %s", (_, settings, crashed, options) => {
    const cluster = { mode: "leaderless", ...settings };
    expect(simulate(8, [crash("1s", crashed), RESTART], { cluster, ...options }).report.unavailableSeconds).toBe(0);
  });
});

describe("a crash during a rolling restart", () => {
  describe.each([
    ["a replica that is down", crash("2.5s", "r2"), {}],
    ["a machine that is handing over", crash("2.2s", "m1"), SHARDED],
    ["a machine that is down", crash("3s", "m1"), SHARDED],
  ])("of %s", (_, fault, options) => {
    it("is not undone", () => {
      expect(countRunning(simulate(9, [RESTART, fault], options))).toBe(2);
    });

    it("ends at its own time, and the rolling restart then finishes", () => {
      const actions = [RESTART, { ...fault, for: "3s" }];
      expect(countStarts(simulate(5, actions, options))).toEqual([1, 1, 1]);
      expect(countStarts(simulate(12, actions, options))).toEqual([2, 2, 2]);
    });
  });

  it("of another machine during the handover postpones the stop", () => {
    const run = simulate(3, [RESTART, crash("2.2s", "m2")], SHARDED);
    expect([countRunning(run), run.actionWarnings]).toEqual([2, [expect.stringContaining("without a quorum")]]);
  });
});

describe("a machine that joins", () => {
  const shards = { count: 2, machines: 3, healAfter: "10min" };
  const join = { at: "2s", do: "addMachine" };

  it.each([
    ["1s", 2],
    ["2s", 2],
    ["3s", 0],
  ])("at 2s with a crash at %s rebuilds %i replicas early", (at, rebuilt) => {
    const { report } = simulate(6, [crash(at, "m3"), join], { shards });
    expect(report.healing).toMatchObject({ begun: rebuilt, rebuilt });
  });
});

describe("a warning", () => {
  it("explains a rejected removal", () => {
    expect(simulate(3, [crash("1s", "r3"), { at: "2s", do: "removeReplica", replica: "r2" }]).actionWarnings).toEqual([
      expect.stringMatching(/^The removal of r2 was refused .*2 voters, 2 needed, 1 reachable/),
    ]);
  });

  it("explains a rejected addition, whose replica has not left because it never joined", () => {
    const { actionWarnings, report } = simulate(4, [crash("1s", "r3"), { at: "2s", do: "addReplica", voter: true }]);
    expect(actionWarnings).toEqual([
      expect.stringMatching(/^The addition of r4 was refused .*4 voters, 3 needed, 2 reachable/),
    ]);
    expect(report.members?.left).toEqual([]);
  });

  it("is not given for a completed removal", () => {
    const { actionWarnings, report } = simulate(3, [{ at: "1s", do: "removeReplica", replica: "r2" }]);
    expect([actionWarnings, report.members?.left]).toEqual([[], ["r2"]]);
  });

  it("counts a pending replacement once", () => {
    const { actionWarnings, report } = simulate(4, [
      crash("1s", "r1"),
      crash("1s", "r2"),
      { at: "2s", do: "replaceReplica", replica: "r1" },
    ]);
    expect(actionWarnings).toEqual([
      expect.stringMatching(/^The replacement of r1 by r4 was still pending .*3 voters, 2 needed, 1 reachable/),
    ]);
    expect(report.members?.openOrders).toBe(1);
  });

  it("names a machine that could not leave", () => {
    const actions = [
      { at: "1s", do: "isolate", machine: "m2" },
      { at: "2s", do: "removeMachine", machine: "m2" },
    ];
    expect(simulate(4, actions, { shards: { count: 1, machines: 4 } }).actionWarnings).toEqual([
      "The removal of m2 was still pending at the end of the run, with 1 replica left to move.",
    ]);
  });

  it("names unfinished rebalancing", () => {
    expect(simulate(1.001, [{ at: "1s", do: "addMachine" }], SHARDED).actionWarnings).toEqual([
      expect.stringMatching(/^Rebalancing had not finished .* 2 replicas left/),
    ]);
  });

  it("says that healing stopped a shard, whether or not the shard recovered", () => {
    const options = { shards: { count: 1, machines: 5, healAfter: "1s" } };
    const failAt = (ms: number): object[] => [crash("1s", "m3"), crash(`${ms}ms`, "m4")];
    const times = Array.from({ length: 30 }, (_, step) => 2_000 + 10 * step);
    const critical = times.find((ms) => simulate(3, failAt(ms), options).report.healing?.stalled === 1);
    const actions = failAt(assertDefined(critical, "a time at which the new replica has just become a voter"));
    expect(simulate(5, actions, options).actionWarnings).toEqual([
      expect.stringMatching(/^shard A: Healing has stopped .*4 voters, 3 needed, 2 reachable.* m3 or m4/),
    ]);
    expect(simulate(7, [...actions, { at: "4s", do: "restart", machine: "m4" }], options).actionWarnings).toEqual([
      expect.stringContaining("Healing stopped a shard once"),
    ]);
  });
});
