// A leader that stops waiting for silent followers without the controller's consent.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../../src/cli/headless.ts";
import { act, compileWithController, ISOLATE_LEADER, runWithController } from "./controllerRuns.ts";

const DROPS = { dropFollowerAfter: "500ms" };
const HEAL = act(3, "heal");
const TWO_OF_THREE = { cluster: { replicas: 3 }, controller: { ...DROPS, minInSync: 2 } };
const ANOMALY = { promised: false, brokenPromise: false };
const separate = (...group: string[]) => act(1, "partition", undefined, { groups: [group] });

describe("an isolated leader", () => {
  it("acknowledges writes alone after the timeout, and their loss is an anomaly", () => {
    const { eventsOf, report } = runWithController([ISOLATE_LEADER, HEAL], { controller: DROPS });
    expect(eventsOf("waitsFor")).toContainEqual({
      kind: "waitsFor",
      replicas: [1],
      dropped: [2],
      second: expect.closeTo(1.5, 0.7),
    });
    expect(eventsOf("writeLost")).not.toEqual([]);
    expect(report.verdicts).toMatchObject({
      AcknowledgedWritesKept: ANOMALY,
      ElectionSafety: { promised: true },
      LogMatching: { promised: true },
    });
  });

  it.each([1, 2])("of a shard loses writes only with a minimum of 1: %i", (minInSync) => {
    const setup = { cluster: { replicas: 3 }, controller: { ...DROPS, minInSync }, shards: { count: 2, machines: 3 } };
    const { report } = runScenario(compileWithController([separate("m1", "c1"), HEAL], setup));
    expect(report.writes.lost > 0).toBe(minInSync === 1);
  });

  it("loses nothing with a minimum of two, unless a follower is on its side", () => {
    expect(runWithController([separate("r1", "c1"), HEAL], TWO_OF_THREE).eventsOf("writeLost")).toEqual([]);
    const { eventsOf, report } = runWithController([separate("r1", "r2", "c1"), HEAL], TWO_OF_THREE);
    expect(eventsOf("writeLost")).not.toEqual([]);
    expect(report.verdicts.AcknowledgedWritesKept).toMatchObject(ANOMALY);
  });

  it("keeps the guarantee if the minimum is the whole set", () => {
    const { report } = runWithController([ISOLATE_LEADER, HEAL], { controller: { ...DROPS, minInSync: 2 } });
    expect(report.verdicts.AcknowledgedWritesKept).toMatchObject({ promised: true, brokenPromise: false });
  });
});

it("drops a follower although slow work leaves gaps between the leader's steps", () => {
  const slow = act(1, "setCosts", undefined, { processingCost: "120ms", fsyncTime: "0s" });
  const run = runWithController([ISOLATE_LEADER, slow], { controller: DROPS });
  expect(run.eventsOf("waitsFor")).toContainEqual(expect.objectContaining({ dropped: [2] }));
});

it("acknowledges the writes that met the silence only once the controller agrees", () => {
  const actions = [act(1, "pause", "r2")];
  const run = runWithController(actions, { controller: { ...DROPS, failoverAfter: "1500ms" } });
  const delayed = run.eventsOf("writeAcknowledged").filter((event) => "latency" in event && event.latency > 200_000);
  expect(delayed).not.toEqual([]);
  expect(delayed.filter(({ second }) => second < 2.3)).toEqual([]);
  expect(run.acknowledgedBetween(1.7, 2.2)).toBeGreaterThan(0);
});

it("does not count the time in which the leader was frozen", () => {
  const run = runWithController([act(1, "pause", "r1", { for: "2s" })], { controller: DROPS });
  expect(run.eventsOf("waitsFor").filter((event) => "dropped" in event)).toEqual([]);
});

it("writes without the controller, and waits again for a follower that answers", () => {
  const run = runWithController([act(0.5, "crashController"), act(1, "pause", "r2", { for: "2s" })], {
    controller: DROPS,
  });
  expect(run.acknowledgedBetween(1.1, 1.4)).toBe(0);
  expect(run.acknowledgedBetween(2, 3)).toBe(20);
  expect(run.eventsOf("waitsFor").at(-1)).toMatchObject({ replicas: [1, 2] });
});

it("rejects a timeout that would drop healthy followers", () => {
  expect(() => compileWithController([], { controller: { dropFollowerAfter: "10ms" } })).toThrow(/heartbeatInterval/);
});
