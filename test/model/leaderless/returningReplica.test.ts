// What a leaderless replica answers after its return, and which replica a search reaches.
import { describe, expect, it } from "vitest";
import { toSeconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import { partsOfRequest } from "../../../src/model/protocol/replication/log.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { act } from "../controller/controllerRuns.ts";

function play(leaderless: object, actions: readonly object[], cluster: object = {}) {
  const events: ClusterEvent[] = [];
  const scenario = compileTestScenario({
    ...{ format: "replicascope-scenario", version: 1, until: "12s", actions },
    cluster: { mode: "leaderless", readQuorum: 1, leaderless: { antiEntropy: false, ...leaderless }, ...cluster },
    workload: { dataset: "colours", writesPerSecond: 6, searchesPerSecond: 12 },
  });
  runScenario(scenario, [{ fact: (event) => events.push(event) }]);
  const list = (kind: ClusterEvent["fact"]["kind"], from = 0, to = 12) =>
    events
      .map(({ at, fact }) => ({ ...fact, second: toSeconds(at) }))
      .filter((one) => one.kind === kind && one.second >= from && one.second < to);
  const listAnswerers = (from: number, to: number) =>
    [...new Set(list("answered", from, to).map((one) => ("by" in one ? Number(one.by) : 0)))].sort();
  return { list, listAnswerers };
}

const ABSENCE = [act(1, "crash", "r1"), act(3, "restart", "r1")];

describe("hints", () => {
  it("leave as soon as their replica is heard from", () => {
    const { list } = play({}, ABSENCE);
    expect(list("lettersHandedOver", 3, 4)).not.toEqual([]);
    expect(list("lettersHandedOver", 4)).toEqual([]);
  });

  it("wait for a round with hintInterval", () => {
    const { list } = play({ hintInterval: "4s" }, ABSENCE);
    expect(list("lettersHandedOver", 4)).not.toEqual([]);
  });

  it("wait for their second round, unless their replica has restarted", () => {
    const cut = [act(1, "isolate", "r1"), act(3, "heal")];
    const findLast = (actions: readonly object[]) =>
      play({ hintInterval: "3s" }, actions).list("lettersHandedOver").at(-1);
    expect(findLast(cut)?.second).toBeGreaterThan(6);
    expect(findLast(ABSENCE)?.second).toBeLessThan(6.6);
  });

  it("wait while their holders are down", () => {
    const stop = ["r2", "r3"].flatMap((name) => [act(2.9, "crash", name), act(8, "restart", name)]);
    const { list } = play({ hintInterval: "1s" }, [...ABSENCE, ...stop]);
    const forFirst = (from: number, to: number) =>
      list("lettersHandedOver", from, to).filter((one) => "to" in one && one.to === 1);
    expect(forFirst(0, 8)).toEqual([]);
    expect(forFirst(8, 11)).toHaveLength(2);
  });

  it("leave at once again when the interval is set to zero", () => {
    const { list } = play({ hintInterval: "60s" }, [...ABSENCE, act(5, "setLeaderless", "", { hintInterval: "0s" })]);
    expect(list("lettersHandedOver", 5, 6)).not.toEqual([]);
  });

  it.each(["0s", "60s"])("do not hold up a rolling restart with an interval of %s", (hintInterval) => {
    expect(play({ hintInterval }, [act(1, "restartAll")]).list("orderEnded")).toMatchObject([{ how: "done" }]);
  });
});

it.each([false, true])("a paused replica misses the queued writes if dropsLateWrites is %s", (dropsLateWrites) => {
  const scenario = compileTestScenario({
    ...{ format: "replicascope-scenario", version: 1, until: "7s" },
    actions: [act(1, "pause", "r1", { for: "4s" }), act(6, "setRates", "", { writesPerSecond: 0 })],
    cluster: { mode: "leaderless", leaderless: { antiEntropy: false, hintedHandoff: false, dropsLateWrites } },
    workload: { dataset: "colours", writesPerSecond: 6 },
  });
  const digests = runScenario(scenario).state.replicas.map(({ status }) => status.digest.low);
  expect(new Set(digests).size).toBe(dropsLateWrites ? 2 : 1);
});

describe("a forwarded search", () => {
  const FORWARDS = { forwardSearchesFor: "3s" };

  it("can reach a dead replica until its coordinator has given that replica up", () => {
    const { list, listAnswerers } = play(FORWARDS, [act(1, "crash", "r1"), act(9, "restart", "r1")]);
    expect(list("unanswered", 3, 7)).not.toEqual([]);
    expect(list("unanswered", 7.5)).toEqual([]);
    expect([listAnswerers(2, 9), listAnswerers(10, 12)]).toEqual([
      [2, 3],
      [1, 2, 3],
    ]);
  });

  it("avoids a replica that a rolling restart has stopped", () => {
    const { list } = play(FORWARDS, [act(1.04, "restartAll")]);
    expect(list("orderEnded")).toHaveLength(1);
    expect(list("unanswered")).toEqual([]);
  });

  it("reaches a restarted replica again although nobody writes", () => {
    const actions = [act(0.5, "setRates", "", { writesPerSecond: 0 }), act(1, "restartAll"), act(8, "pause", "r1")];
    const { list } = play(FORWARDS, actions);
    expect(
      new Set(list("unanswered").map((one) => "requestId" in one && partsOfRequest(one.requestId).client)).size,
    ).toBe(3);
  });

  it("stays in its region, like a rotating client", () => {
    const regions = [
      { name: "a", replicas: ["r1", "r2"] },
      { name: "b", replicas: ["r3", "r4"] },
    ];
    const cut = act(1, "partition", "", { groups: [["a"], ["b"]] });
    const { list } = play({ ...FORWARDS, rotatingClients: true, quorumOf: "region" }, [cut], {
      replicas: 4,
      writeQuorum: 2,
      regions,
    });
    expect([...list("unanswered"), ...list("writeUnknown")]).toEqual([]);
  });

  it("goes to every replica if it needs two", () => {
    expect(play(FORWARDS, [act(1.04, "crash", "r1")], { readQuorum: 2 }).list("unanswered")).toEqual([]);
  });
});

it.each([false, true])("clients keep asking a frozen replica if rotatingClients is %s", (rotatingClients) => {
  const { list } = play({ rotatingClients }, [act(1, "pause", "r1")]);
  expect(list("unanswered", 6, 8).length > 0).toBe(rotatingClients);
  expect(list("writeAcknowledged", 6, 8)).not.toEqual([]);
});

it.each([false, true])(
  "a start without the metadata's leader fails searches if neededToStart is %s",
  (neededToStart) => {
    const metadata = { leaderTimeout: "3s", electionTime: "1s", neededToStart };
    const { list, listAnswerers } = play({}, [act(1.04, "crash", "r1"), act(2, "restart", "r1")], { metadata });
    expect(list("unanswered").length > 0).toBe(neededToStart);
    expect(listAnswerers(2, 5).includes(1)).toBe(!neededToStart);
    expect(listAnswerers(10, 12)).toContain(1);
  },
);
