// What a replica answers between its return and the controller's news that it is out of sync.
import { describe, expect, it } from "vitest";
import { act, ISOLATE_LEADER, runWithController, STALE_SURVIVOR } from "./controllerRuns.ts";

const workload = { dataset: "colours", writesPerSecond: 20, searchesPerSecond: 60, loadBalancing: "roundRobin" };
const FREEZE = [act(1, "pause", "r2", { for: "2s" })];

function play(actions: readonly object[], controller: object, cluster: object = {}) {
  const run = runWithController(actions, { controller, cluster, workload: { ...workload, maxInFlight: 200 } });
  const answers = (replica: number, from: number, to: number) =>
    run
      .eventsOf("answered")
      .filter((one) => "by" in one && one.by === replica && one.second >= from && one.second < to);
  const countPositions = (replica: number, from: number, to: number) =>
    new Set(answers(replica, from, to).map((one) => "appliedTo" in one && one.appliedTo.logIndex)).size;
  return { ...run, answers, countPositions, upAt: run.eventsOf("declaredUp")[0]?.second };
}

describe("rejoinTime", () => {
  it("keeps a replica that wakes on its old state, and then lets it catch up", () => {
    const run = play(FREEZE, { rejoinTime: "1s" });
    expect(run.upAt).toBeCloseTo(4.05, 0);
    expect(run.countPositions(2, 3.2, 4)).toBe(1);
    expect(run.controller.assignment.inSync).toEqual([1, 2]);
    expect(play(FREEZE, {}).countPositions(2, 3.2, 4)).toBeGreaterThan(5);
  });

  it("starts again after another silence", () => {
    const actions = [act(1, "pause", "r2", { for: "1s" }), act(2.3, "pause", "r2", { for: "2s" })];
    expect(play(actions, { rejoinTime: "1s" }).upAt).toBeCloseTo(5.3, 0);
  });

  it("does not delay a new process", () => {
    expect(play([act(1, "crash", "r2", { for: "2s" })], { rejoinTime: "1s" }).upAt).toBeLessThan(3.1);
  });

  it.each([
    ["r1", false],
    ["r2", true],
  ])("is skipped after an election among the members: %s led them", (firstMember, isSkipped) => {
    const members = { members: "shared", firstMember, leaderTimeout: "200ms" };
    const { upAt = Number.NaN } = play(FREEZE, { rejoinTime: "1s", ...members }, { replicas: 3 });
    expect(upAt < 3.2).toBe(isSkipped);
  });

  it.each([false, true])("lets a deposed leader go on answering if trustsOwnCopy is %s", (trustsOwnCopy) => {
    const run = play([ISOLATE_LEADER, act(3, "heal")], { rejoinTime: "1s", trustsOwnCopy });
    expect(run.answers(1, 3.3, 3.9).length > 0).toBe(trustsOwnCopy);
  });
});

it.each([false, true])("a restarted replica answers without the controller if trustsOwnCopy is %s", (trustsOwnCopy) => {
  const actions = [...STALE_SURVIVOR, act(2.9, "crashController"), act(4, "restartController")];
  const run = play(actions, { trustsOwnCopy });
  expect(run.answers(2, 3, 4).length > 0).toBe(trustsOwnCopy);
  expect(run.answers(2, 4.3, 6)).toEqual([]);
});

describe("a controller of two members", () => {
  const TWO = { members: "shared", leaderTimeout: "200ms", rejoinTime: "1s" };

  it.each([false, true])("fails over without a majority if survivorDecides is %s", (survivorDecides) => {
    const run = play([act(1, "crash", "r1", { for: "2s" })], { ...TWO, survivorDecides });
    expect(run.acknowledgedBetween(2.4, 3) > 0).toBe(survivorDecides);
  });

  it("keeps even a restarted replica waiting, and then takes it back", () => {
    const run = play([act(1, "crash", "r1", { for: "2s" })], { ...TWO, survivorDecides: true, trustsOwnCopy: true });
    expect(run.countPositions(1, 3.2, 4)).toBe(1);
    expect(run.controller.assignment.inSync).toEqual([1, 2]);
  });

  it("does not let an isolated follower depose the leader that the clients reach", () => {
    const run = play([act(1, "partition", "", { groups: [["r2"]] })], { ...TWO, survivorDecides: true });
    expect(run.eventsOf("leaderAppointed")).toEqual([]);
    expect(run.acknowledgedBetween(4, 6)).toBeGreaterThan(0);
  });

  it.each(["r1", "r2"])("appoints only one leader in a partition, if %s led the members", (firstMember) => {
    const run = play([act(1, "isolate", "r1")], { ...TWO, survivorDecides: true, firstMember });
    expect(run.eventsOf("leaderAppointed")).toMatchObject([{ leader: 2 }]);
  });
});

it("random load balancing keeps sending about half of the searches to a frozen replica", () => {
  const setup = { workload: { ...workload, loadBalancing: "random", maxInFlight: 200, hedgeAfter: "0s" } };
  const { eventsOf } = runWithController([act(0, "pause", "r2")], setup);
  const count = (kind: "answered" | "unanswered", from: number) =>
    eventsOf(kind).filter(({ second }) => second >= from && second < from + 2).length;
  expect(count("answered", 2) + count("unanswered", 4)).toBeCloseTo(120, -1);
  expect(count("unanswered", 4)).toBeGreaterThan(45);
  expect(count("answered", 2)).toBeGreaterThan(45);
});
