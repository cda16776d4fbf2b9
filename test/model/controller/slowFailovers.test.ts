// The mechanisms that make a real failover slower or lossier than its timeout suggests, and the settings that help.
import { describe, expect, it } from "vitest";
import { act, runWithController } from "./controllerRuns.ts";

const ASYNC = { mode: "async", replicas: 3 };
const cutOffLeader = (more?: object) => act(1, "partition", undefined, { groups: [["r1", "c1"]], ...more });

it("refuses writes during a promotion, and counts that time as unavailable", () => {
  const run = runWithController([act(1, "crash", "r1")], { controller: { promotionTime: "2s" } });
  const appointedAt = run.eventsOf("leaderAppointed")[0]?.second ?? 0;
  expect(run.acknowledgedBetween(1.1, appointedAt + 2)).toBe(0);
  expect(run.acknowledgedBetween(appointedAt + 2, appointedAt + 2.2)).toBeGreaterThan(0);
  expect(run.report.unavailableSeconds).toBeGreaterThan(2.4);
});

it("never fails over before the timeout if silence counts from the missed ping", () => {
  for (const second of [1.05, 1.5, 1.95]) {
    const controller = { pingInterval: "1s", failoverAfter: "2s", silenceFrom: "missedPing" };
    const [declared] = runWithController([act(second, "pause", "r1")], { controller }).eventsOf("declaredDown");
    expect(declared?.second).toBeGreaterThan(second + 2);
    expect(declared?.second).toBeLessThan(second + 3.1);
  }
});

it("drops a killed follower only at the leader's next loop", () => {
  const controller = { pingInterval: "2s", failoverAfter: "6s", detectsDisconnect: true, inSyncChanges: "nextLoop" };
  const delays = [1, 1.5, 2, 2.5].map(
    (second) =>
      (runWithController([act(second, "crash", "r2")], { controller }).eventsOf("inSyncChanged")[0]?.second ?? 9) -
      second,
  );
  expect(Math.min(...delays)).toBeLessThan(0.6);
  expect(Math.max(...delays)).toBeGreaterThan(1.5);
  expect(Math.max(...delays)).toBeLessThan(2.2);
});

it.each([
  ["forced", "async", true],
  ["coordinated", "async", false],
  ["forced", "sync", false],
])("a %s handover in mode %s loses writes: %s", (handover, mode, loses) => {
  const setup = { cluster: { mode }, controller: { handover, demoteAfter: "1s", client: "sticky" } };
  const run = runWithController([act(1, "transfer", "r2")], setup);
  expect(run.controller.assignment.leader).toBe(2);
  expect(run.report.writes.lost > 0).toBe(loses);
});

describe("a sticky client", () => {
  it("stays with a silent leader until it returns", () => {
    const fault = [act(1, "crash", "r1", { silent: true, for: "4s" })];
    const writing = (client: string) => runWithController(fault, { cluster: ASYNC, controller: { client } });
    expect(writing("following").acknowledgedBetween(2, 5)).toBeGreaterThan(0);
    expect(writing("sticky").acknowledgedBetween(1.1, 5)).toBe(0);
    expect(writing("sticky").acknowledgedBetween(5, 6)).toBeGreaterThan(0);
  });

  it("stays even if the workload has no leader probes", () => {
    const workload = { dataset: "colours", writesPerSecond: 20, findLeaderAfter: "0s" };
    const run = runWithController([act(1, "pause", "r1")], {
      cluster: ASYNC,
      controller: { client: "sticky" },
      workload,
    });
    expect(run.acknowledgedBetween(1.1, 6)).toBe(0);
  });

  it("finds a killed leader's successor at its next attempt to reconnect", () => {
    const controller = { client: "sticky", failoverAfter: "2500ms" };
    const run = runWithController([act(1, "crash", "r1")], { cluster: ASYNC, controller });
    // The fifth attempt comes after 2.05 s, and the sixth after 3.75 s.
    expect(run.acknowledgedBetween(1.1, 4.75)).toBe(0);
    expect(run.acknowledgedBetween(4.75, 5.1)).toBeGreaterThan(0);
  });
});

describe("failsafe", () => {
  const setup = (failsafe: boolean) => ({ cluster: ASYNC, controller: { lease: "400ms", failsafe } });
  const controllerDown = act(1, "crashController");

  it("keeps a leader that reaches every replica writing without the controller", () => {
    expect(runWithController([controllerDown], setup(false)).acknowledgedBetween(2, 6)).toBe(0);
    expect(runWithController([controllerDown], setup(true)).acknowledgedBetween(2, 6)).toBe(80);
  });

  it("ends when one follower stops answering", () => {
    const run = runWithController([controllerDown, act(2, "pause", "r3")], setup(true));
    expect(run.eventsOf("steppedDown")[0]?.second).toBeCloseTo(2.4, 0);
  });

  it("prevents the failover of a leader that has lost only the controller", () => {
    const cut = [act(1, "cut", undefined, { from: "r1", to: "controller" })];
    expect(runWithController(cut, setup(false)).eventsOf("leaderAppointed")).toHaveLength(1);
    expect(runWithController(cut, setup(true)).eventsOf("leaderAppointed")).toEqual([]);
  });

  it("does not delay the failover of an isolated leader", () => {
    const appointedAt = (failsafe: boolean) =>
      runWithController([cutOffLeader()], setup(failsafe)).eventsOf("leaderAppointed")[0]?.second;
    expect(appointedAt(true)).toBe(appointedAt(false));
  });
});

it("limits an isolated leader's losses with minFollowers, and needs no controller for that", () => {
  const setup = (minFollowers: number) => ({
    cluster: ASYNC,
    controller: { minFollowers, followerTimeout: "300ms", client: "sticky" },
  });
  const lost = (minFollowers: number) =>
    runWithController([cutOffLeader({ for: "3s" })], setup(minFollowers)).report.writes.lost;
  expect(lost(0)).toBeGreaterThan(15);
  expect(lost(1)).toBeLessThanOrEqual(3);
  expect(runWithController([act(1, "crashController")], setup(1)).acknowledgedBetween(2, 6)).toBe(80);
});

it("finishes a rolling restart that minFollowers interrupts anyway, and does not transfer in one that it blocks", () => {
  const [restart, controller] = [act(1, "restartAll", undefined, { lasts: "100ms" }), { minFollowers: 1 }];
  const two = runWithController([restart], { cluster: { mode: "async" }, controller });
  expect(two.eventsOf("orderEnded")).toMatchObject([{ how: "done" }]);
  const blocked = runWithController([act(0.5, "crash", "r3"), restart], { cluster: ASYNC, controller });
  expect(blocked.eventsOf("leaderAppointed")).toEqual([]);
});
