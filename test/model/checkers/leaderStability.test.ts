// The leader stability checker: a healthy leader connected to a majority must not be deposed.
import { describe, expect, it } from "vitest";
import { replicaId, term } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { HealthHistory } from "../../../src/model/checkers/healthHistory.ts";
import { LeaderStability } from "../../../src/model/checkers/leaderStability.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import {
  checkedRunConfig,
  disconnectPairs,
  runWithCheckers,
  type ScheduledTestCommand,
} from "../../support/checkedRuns.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

function leader() {
  const circumstances = new HealthHistory(3, millis(300));
  const stability = new LeaderStability(circumstances);
  stability.observe(millis(100), r1, true, term(4));
  return { circumstances, stability };
}

describe("leader stability with hand-written observations", () => {
  it("breaks when a leader is deposed that was well and connected with a majority", () => {
    const { stability } = leader();
    expect(stability.observe(millis(400), r1, false, term(5))).toEqual({
      name: "LeaderStability",
      exemption: "",
      since: 100_000,
      message: "r1 had led term 4 for 0.3 s, healthy and connected to r2, r3, when term 5 deposed it.",
    });
  });

  it("does not protect a leader that has not led for an election timeout", () => {
    expect(leader().stability.observe(millis(399), r1, false, term(5))).toBeUndefined();
  });

  it("does not protect a leader that has not been connected with a majority for as long", () => {
    const { circumstances, stability } = leader();
    circumstances.setOpen(millis(500), r2, r1, false);
    circumstances.setOpen(millis(500), r1, r3, false);
    circumstances.setOpen(millis(510), r1, r3, true);
    expect(stability.observe(millis(800), r1, false, term(5))).toBeUndefined();
  });

  it("protects it with one of the two others", () => {
    const { circumstances, stability } = leader();
    circumstances.setFit(millis(500), r2, false);
    expect(stability.observe(millis(600), r1, false, term(5))?.message).toContain("connected to r3, when term 5");
  });

  it("ignores forced promotions and crashes", () => {
    const promoted = leader().stability;
    promoted.allowDeposingBy(term(6));
    expect(promoted.observe(millis(900), r1, false, term(6))).toBeUndefined();
    const crashed = leader().stability;
    crashed.recordStop(r1);
    expect(crashed.observe(millis(900), r1, false, term(4))).toBeUndefined();
  });

  it("ignores terms that predate the guarantee, but not later ones", () => {
    const { stability } = leader();
    stability.allowDeposingBy(term(9));
    expect(stability.observe(millis(900), r1, false, term(9))).toBeUndefined();
    stability.observe(millis(1_000), r1, true, term(10));
    expect(stability.observe(millis(1_900), r1, false, term(11))?.message).toContain("when term 11 deposed it");
  });

  it("says so when a leader gives up by itself", () => {
    expect(leader().stability.observe(millis(900), r1, false, term(4))?.message).toContain("when it stepped down");
  });
});

/** 1-2-3 connected, 4 only to 2, 5 only to 3. */
const partial = disconnectPairs(seconds(3), [
  [1, 4],
  [1, 5],
  [2, 5],
  [3, 4],
  [4, 5],
]);

describe("leader stability of runs", () => {
  it("is violated repeatedly by five partially connected replicas", () => {
    const { run, notStable, notLive } = runWithCheckers({ seed: 1, replicas: 5 }, partial, seconds(33));
    expect(run.state.counters.leaderChanges).toBeGreaterThan(30);
    expect(notStable.length).toBeGreaterThan(15);
    // Each leader lasts long enough to commit, so liveness still holds.
    expect(notLive).toEqual([]);
  });

  it("holds there with pre-vote and check-quorum: elections stop", () => {
    const rules = { preVote: true, checkQuorum: true };
    for (const seed of [1, 2, 3]) {
      const { run, notStable, notLive } = runWithCheckers({ seed, replicas: 5, rules }, partial, seconds(23));
      expect(run.state.counters.leaderChanges).toBe(1);
      expect([...notStable, ...notLive]).toEqual([]);
    }
  });

  it("breaks when an isolated replica returns with a higher term, and not with pre-vote", () => {
    const found = monitorOf(runWithCheckers({ seed: 2, replicas: 3 }, [], seconds(3)).run.state).lastLeader;
    const follower = [r1, r2, r3].find((id) => id !== found);
    if (follower === undefined) throw new Error("nobody follows");
    const commands = [
      { at: seconds(3), command: { kind: "isolate", replicaId: follower } as const },
      { at: seconds(6), command: { kind: "heal" } as const },
    ];
    expect(runWithCheckers({ seed: 2, replicas: 3 }, commands, seconds(9)).notStable).toHaveLength(1);
    const rules = { preVote: true };
    expect(runWithCheckers({ seed: 2, replicas: 3, rules }, commands, seconds(9)).notStable).toEqual([]);
  });

  it("is not broken by a replica that raised its term before pre-vote was switched on", () => {
    const found = monitorOf(runWithCheckers({ seed: 2, replicas: 3 }, [], seconds(3)).run.state).lastLeader;
    const follower = [r1, r2, r3].find((id) => id !== found);
    if (follower === undefined) throw new Error("nobody follows");
    const run = withMonitor(new InlineRun(checkedRunConfig({ seed: 2, replicas: 3 }), tinyDataset));
    const stability = () =>
      monitorOf(run.state)
        .listVerdicts(run.state)
        .find(({ name }) => name === "LeaderStability");
    const commands: readonly ScheduledTestCommand[] = [
      { at: seconds(3), command: { kind: "isolate", replicaId: follower } },
      { at: seconds(6), command: { kind: "setRule", rule: "preVote", on: true } },
      { at: seconds(8), command: { kind: "heal" } },
    ];
    for (const { at, command } of commands) {
      run.runUntil(at);
      run.command(command);
    }
    const before = run.state.counters.leaderChanges;
    run.runUntil(seconds(12));
    expect(run.state.counters.leaderChanges).toBeGreaterThan(before);
    expect(stability()).toMatchObject({ promised: true, brokenPromise: false, count: 0 });
  });

  it("holds through a promotion", () => {
    const found = monitorOf(runWithCheckers({ seed: 2, replicas: 3 }, [], seconds(3)).run.state).lastLeader;
    const follower = [r1, r2, r3].find((id) => id !== found);
    if (follower === undefined) throw new Error("nobody follows");
    const commands = [{ at: seconds(3), command: { kind: "promote", replicaId: follower } as const }];
    const { run, notStable } = runWithCheckers({ seed: 2, replicas: 3 }, commands, seconds(6));
    expect(run.state.counters.leaderChanges).toBeGreaterThan(1);
    expect(notStable).toEqual([]);
  });
});
