// Verifies the claims of each built-in scenario by running it. Scenarios that last hours or weeks are in test/long.
import { describe, expect, it } from "vitest";
import { builtInNames, builtInScenario } from "../../src/data/scenarios/builtInScenarios.ts";
import { summaryOfBuiltIn } from "../../src/data/scenarios/builtInSummaries.ts";
import { compileTestScenario, runBuiltIn } from "./scenarioHelpers.ts";

describe("every built-in scenario", () => {
  it.each(builtInNames)("%s has a title, a summary and a description", (name) => {
    const { title, about } = compileTestScenario(builtInScenario(name));
    expect(title).not.toBe("");
    expect(about.length).toBeGreaterThan(100);
    expect(summaryOfBuiltIn(name)).toMatch(/^[^.]{20,100}\.$/);
  });
});

describe("read-your-writes", () => {
  it("serves stale reads under the any policy, but not under session or leader", () => {
    const any = runBuiltIn("read-your-writes", {}, 20).report.reads;
    const all = runBuiltIn("read-your-writes").report.reads;
    expect(any.stale).toBeGreaterThanOrEqual(8);
    expect(all.stale).toBe(any.stale);
    expect(all.served).toBeGreaterThan(2 * any.served);
  });
});

describe("split-brain", () => {
  it("acknowledges on both sides, and loses the lower term's writes on healing", () => {
    const { report, exitCode } = runBuiltIn("split-brain");
    expect(report.writes.lost).toBeGreaterThan(50);
    expect(report.replicas.r3).toMatchObject({ role: "leader" });
    expect(exitCode).toBe(0);
  });

  it("rejects writes on the minority side and loses none under Raft's rules", () => {
    const actions = [{ at: "5s", do: "partition", groups: [["r1", "r2"], ["r3"]], for: "11s" }];
    const { report, exitCode } = runBuiltIn("split-brain", { cluster: { mode: "quorum" }, actions, expect: [] });
    expect(report.writes.lost).toBe(0);
    expect(report.writes.unknown + report.writes.failed).toBeGreaterThan(5);
    expect(exitCode).toBe(0);
  });
});

describe("three-plus-two", () => {
  const result = runBuiltIn("three-plus-two");

  it("commits nothing while the larger data centre is down, although two replicas are up", () => {
    expect(result.acknowledgedBetween(10.2, 20)).toBe(0);
  });

  it("pauses writes for an election when the west fails with the leader in it", () => {
    expect(runBuiltIn("three-plus-two", {}, 29).report.replicas.r5).toMatchObject({ role: "leader" });
    expect(result.acknowledgedBetween(30.05, 30.2)).toBe(0);
    expect(result.leadersBetween(30, 31)).toBe(1);
  });

  it("stays available while the smaller data centre is down, and never loses a write", () => {
    expect(result.acknowledgedBetween(33, 40)).toBeGreaterThan(40);
    expect(result.report.writes.lost).toBe(0);
  });
});

describe("even-cluster", () => {
  const result = runBuiltIn("even-cluster");

  it("tolerates only one failure, like three replicas", () => {
    expect(result.acknowledgedBetween(6, 10)).toBeGreaterThan(20);
    expect(result.acknowledgedBetween(10.1, 20)).toBe(0);
  });

  it("elects no leader when partitioned two and two", () => {
    expect(result.acknowledgedBetween(25.1, 35)).toBe(0);
    expect(result.leadersBetween(25, 35)).toBe(0);
    expect(result.report.writes.lost).toBe(0);
  });
});

describe("rejoin", () => {
  it("deposes a healthy leader with a term that grew during isolation", () => {
    const { report, leadersBetween } = runBuiltIn("rejoin");
    expect(report.term).toBeGreaterThan(20);
    expect(leadersBetween(15, 20)).toBeGreaterThanOrEqual(1);
  });
});

describe("figure-8", () => {
  it("rolls back entries that were committed by counting replicas from an older term", () => {
    const { report, exitCode } = runBuiltIn("figure-8");
    expect(report.verdicts.LeaderCompleteness?.count).toBeGreaterThan(0);
    expect(report.verdicts.StateMachineSafety?.count).toBeGreaterThan(0);
    expect(exitCode).toBe(0);
  });

  it("rolls back only uncommitted entries with the rule enabled", () => {
    const { report, exitCode } = runBuiltIn("figure-8", {
      cluster: { rules: { commitCurrentTermOnly: true } },
      expect: [],
    });
    expect(report.writes.rolledBack).toBeGreaterThan(100);
    expect(report.verdicts.LeaderCompleteness?.count).toBe(0);
    expect(report.verdicts.StateMachineSafety?.count).toBe(0);
    expect(exitCode).toBe(0);
  });
});

describe("forgotten-vote", () => {
  it("elects two leaders in one term", () => {
    const { report, exitCode } = runBuiltIn("forgotten-vote");
    const leaders = Object.values(report.replicas).filter(({ role, term }) => role === "leader" && term === 1);
    expect(leaders).toHaveLength(2);
    expect(exitCode).toBe(0);
  });

  it("elects the second leader in a later term when votes are persisted", () => {
    const { report, exitCode } = runBuiltIn("forgotten-vote", {
      cluster: { rules: { persistTermAndVote: true } },
      expect: [],
    });
    expect(report.verdicts.ElectionSafety?.count).toBe(0);
    expect(report.term).toBeGreaterThanOrEqual(2);
    expect(exitCode).toBe(0);
  });
});

describe("corrupt-disk", () => {
  it("converges when the checksum detects the corruption", () => {
    const { r1, r2, r3 } = runBuiltIn("corrupt-disk").report.replicas;
    expect([r2?.digest, r3?.digest]).toEqual([r1?.digest, r1?.digest]);
  });
});

describe("livelock", () => {
  it("keeps electing new leaders", () => {
    const result = runBuiltIn("livelock");
    expect(result.leadersBetween(20, 30)).toBeGreaterThan(5);
  });

  it("stabilises with pre-vote and check-quorum", () => {
    const result = runBuiltIn("livelock", { cluster: { rules: { preVote: true, checkQuorum: true } } });
    expect(result.leadersBetween(10, 30)).toBe(0);
    expect(result.acknowledgedBetween(20, 30)).toBeGreaterThan(20);
  });
});
