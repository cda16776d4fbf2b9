// The liveness checker: a healthy, connected majority must elect a leader and commit.
import { describe, expect, it } from "vitest";
import { logIndex, type ReplicaId, replicaId, term } from "../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { HealthHistory } from "../../../src/model/checkers/healthHistory.ts";
import { Liveness, type LivenessViolation } from "../../../src/model/checkers/liveness.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { runWithCheckers, type ScheduledTestCommand } from "../../support/checkedRuns.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];

/** Calls `tell` for a three-replica cluster every 50 ms up to `until`, and returns the violations. */
function collectViolations(
  tell: (live: Liveness, milliseconds: number, circumstances: HealthHistory) => void,
  until: number,
) {
  const circumstances = new HealthHistory(3, millis(300));
  const live = new Liveness(circumstances);
  const breaks: (LivenessViolation & { readonly at: number })[] = [];
  for (let at = 50; at <= until; at += 50) {
    tell(live, at, circumstances);
    const found = live.check(millis(at));
    if (found !== undefined) breaks.push({ ...found, at });
  }
  return breaks;
}

function leads(live: Liveness, at: number, id: ReplicaId, commitIndex: number, lastIndex: number, inTerm = 1): void {
  live.observe(millis(at), id, {
    isLeader: true,
    term: term(inTerm),
    commitIndex: logIndex(commitIndex),
    lastIndex: logIndex(lastIndex),
  });
}

describe("liveness with hand-written observations", () => {
  it("holds while a leader commits its pending entries", () => {
    expect(collectViolations((live, at) => leads(live, at, r1, at / 50, at / 50 + 3), 20_000)).toEqual([]);
  });

  it("breaks when nobody has led for ten election timeouts, again after as many more", () => {
    const breaks = collectViolations(() => {}, 6_900);
    expect(breaks.map(({ at }) => at)).toEqual([3_000, 6_000]);
    expect(breaks[0]?.message).toBe("r1, r2, r3 have been healthy and connected for 3 s without a leader.");
    expect(breaks[0]?.since).toBe(0);
  });

  it("does not count a leader that has not committed the no-op of its term", () => {
    expect(collectViolations((live, at) => leads(live, at, r1, 4, 5), 3_200)).toHaveLength(1);
  });

  it("does not count a leader that a majority cannot answer", () => {
    const breaks = collectViolations((live, at, circumstances) => {
      if (at === 1_000) {
        circumstances.setOpen(millis(at), r2, r1, false);
        circumstances.setOpen(millis(at), r3, r1, false);
      }
      leads(live, at, r1, 5, 5);
    }, 4_500);
    expect(breaks).toEqual([
      {
        name: "Liveness",
        exemption: "",
        at: 4_200,
        since: 1_200_000,
        message: "r2, r3 have been healthy and connected for 3 s without a leader.",
      },
    ]);
  });

  it("counts a leader that is not fit, as long as it runs and commits", () => {
    const impaired = (runs: boolean, commits: boolean) =>
      collectViolations((live, at, circumstances) => {
        if (at === 1_000) {
          circumstances.setFit(millis(at), r1, false);
          circumstances.setRunning(millis(at), r1, runs);
        }
        const written = Math.ceil(at / 50);
        leads(live, at, r1, commits || at < 1_000 ? written : 20, written);
      }, 5_000);
    expect(impaired(true, true)).toEqual([]);
    expect(impaired(false, true).map(({ message }) => message)).toEqual([
      "r2, r3 have been healthy and connected for 3 s without a leader.",
    ]);
    expect(impaired(true, false).map(({ message }) => message)).toEqual([
      expect.stringMatching(/^r1 has led a majority while r2, r3 were healthy and connected, but entry 21 has not/),
    ]);
  });

  it("breaks when an entry stays pending under a leader with a majority", () => {
    const breaks = collectViolations(
      (live, at) => leads(live, at, r1, at < 1_000 ? 5 : 6, at < 1_000 ? 5 : 6 + at / 50),
      4_500,
    );
    expect(breaks).toHaveLength(1);
    expect(breaks[0]?.message).toMatch(/^r1 has led a majority .* entry 26 has not committed for 3\.\d+ s\.$/);
  });

  it("counts from the last disturbance, and not while a majority is not well", () => {
    const paused = collectViolations((_, at, circumstances) => {
      for (const id of [r1, r2]) circumstances.setFit(millis(at), id, at >= 10_000);
    }, 13_200);
    expect(paused.map(({ at }) => at)).toEqual([13_200]);
    expect(
      collectViolations((_, at, circumstances) => circumstances.disturb(millis(at), at % 100 === 0 ? r1 : r2), 20_000),
    ).toEqual([]);
  });

  it("accepts a short-lived leader that commits", () => {
    const breaks = collectViolations((live, at) => {
      const reign = Math.floor(at / 2_500);
      if (at % 2_500 === 100) leads(live, at, r2, reign + 1, reign + 1, reign + 1);
      if (at % 2_500 === 150) live.recordStop(millis(at), r2);
    }, 20_000);
    expect(breaks).toEqual([]);
  });
});

const safe = { preVote: true, checkQuorum: true };

/** Commands that disconnect the replica's inbound links from its peers. */
function deaf(id: ReplicaId): readonly ScheduledTestCommand[] {
  const others = [r1, r2, r3].filter((other) => other !== id);
  return others.map((from) => ({ at: seconds(3), command: { kind: "cut", from, to: id } }));
}

describe("liveness of runs", () => {
  it("is violated by a leader that can send heartbeats but receives nothing", () => {
    const leader = monitorOf(runWithCheckers({ seed: 1, replicas: 3 }, [], seconds(3)).run.state).lastLeader;
    if (leader === undefined) throw new Error("nobody leads");
    const { notLive } = runWithCheckers({ seed: 1, replicas: 3, rules: { preVote: true } }, deaf(leader), seconds(10));
    expect(notLive.length).toBeGreaterThan(0);
    expect(runWithCheckers({ seed: 1, replicas: 3, rules: safe }, deaf(leader), seconds(10)).notLive).toEqual([]);
  });

  it.each([
    ["slowed by factor 2", { kind: "slow", replicaId: r1, factor: 2 }],
    ["with a slow disk", { kind: "disk", replicaId: r1, syncTime: seconds(1), lies: false }],
    ["with a fast clock", { kind: "clock", replicaId: r1, offset: ZERO, drift: 0.1 }],
    ["that refuses what others replicate", { kind: "refuseWrites", replicaId: r1 }],
  ] as const)("holds under a leader %s: it leads well", (_, command) => {
    const cluster = { initialLeader: r1 };
    const commands: readonly ScheduledTestCommand[] = [{ at: seconds(1), command }];
    const { notLive, run } = runWithCheckers({ seed: 2, replicas: 3, rules: safe, cluster }, commands, seconds(9));
    expect(notLive).toEqual([]);
    expect(monitorOf(run.state).lastLeader).toBe(r1);
  });

  it("holds when a majority is lost and comes back", () => {
    const commands: readonly ScheduledTestCommand[] = [
      { at: seconds(2), command: { kind: "crash", replicaId: r1 } },
      { at: seconds(2), command: { kind: "crash", replicaId: r2 } },
      { at: seconds(12), command: { kind: "restart", replicaId: r2 } },
    ];
    expect(runWithCheckers({ seed: 4, replicas: 3, rules: safe }, commands, seconds(20)).notLive).toEqual([]);
  });
});
