// All machines of a store restart, one after another or zone by zone, and its shards go on saving.
import { describe, expect, it } from "vitest";
import { replicaId as m } from "../../../src/base/ids.ts";
import { after, millis, seconds } from "../../../src/base/units.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config.ts";
import type { RestartPlan } from "../../../src/model/protocol/members.ts";
import { StoreRun } from "../../../src/model/shards/storeRun.ts";
import { strengthOf } from "../../../src/model/shards/strength.ts";
import { faultsOfMended, zonesOf } from "../../support/healingStores.ts";
import { storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const CAREFUL = { lasts: millis(400), caughtUp: true, leaderLast: true, handOver: true };

/** Restarts a store in three zones, and notes which machines were down together. */
function restarted(plan: Partial<RestartPlan>, isTakenBack = false) {
  const shards = { count: 3, healAfter: seconds(2), zones: zonesOf([1, 2], [3, 4], [5, 6]) };
  const run = watchedStore(storeConfig(1, shards, { workload: { searchesPerSecond: 0 } }), tinyDataset);
  const { state, clusters } = run.store;
  const order = { kind: "restartAll", ...CAREFUL, ...plan } as const;
  run.runUntil(millis(200));
  run.command(order);
  expect(run.store.problemOf(order)?.message).toBe("The machines are being restarted already.");
  const down = new Set<string>();
  let [fewest, unled] = [3, 0];
  while (state.restarts !== undefined && run.at < seconds(20)) {
    run.runUntil(after(run.at, millis(20)));
    const now = state.machines.flatMap(({ id, isUp }) => (isUp ? [] : id));
    if (now.length === 0) continue;
    if (isTakenBack && down.size === 0) run.command({ kind: "cancelOrder" });
    down.add(now.join("+"));
    fewest = Math.min(fewest, ...clusters.map((cluster) => strengthOf(cluster).together));
    unled += clusters.filter(({ members }) => !members.some((one) => one.alive && one.status.role === "leader")).length;
  }
  expect(state.machines.every(({ isUp }) => isUp)).toBe(true);
  return { run, down: [...down].sort(), fewest, unled };
}

describe("a restart of all machines", () => {
  it("takes each down once, and leaves no shard without a leader or with a single copy", () => {
    const { run, ...seen } = restarted({});
    expect(seen).toEqual({ down: ["1", "2", "3", "4", "5", "6"], fewest: 2, unled: 0 });
    expect([faultsOfMended(run), run.store.state.healing.rebuilt]).toEqual([[], []]);
  });

  it("goes zone by zone, and costs elections where nobody hands over", () => {
    const { down, fewest, unled } = restarted({ byZone: true, handOver: false });
    expect([down, fewest]).toEqual([["1+2", "3+4", "5+6"], 2]);
    expect(unled).toBeGreaterThan(0);
  });

  /** One shard on three machines, with slow heartbeats, whose restart is ordered after `fault`. */
  function orderedAfter(fault: Command) {
    const cluster = { heartbeatInterval: millis(500), electionTimeout: { min: seconds(2), max: seconds(3) } };
    const parts = {
      cluster: { ...DEFAULT_CLUSTER, ...cluster, initialLeader: m(1) },
      workload: { writesPerSecond: 0, searchesPerSecond: 0 },
    };
    const run = new StoreRun(storeConfig(1, { count: 1, machines: 3 }, parts), tinyDataset);
    const told: string[] = [];
    run.store.onIgnored = (_, { message }) => told.push(message);
    run.runUntil(seconds(1));
    run.command(fault);
    run.command({ kind: "restartAll", ...CAREFUL });
    const starts = () => run.store.clusters[0]?.members.map(({ incarnation }) => incarnation);
    return { run, told, starts };
  }

  it("takes no majority: it waits for a machine that is down, and goes on when that is back", () => {
    const { run, told, starts } = orderedAfter({ kind: "crash", replicaId: m(3) });
    run.runUntil(seconds(5));
    expect([run.store.state.restarts?.phase, starts()]).toEqual(["spares", [1, 1, 1]]);
    run.command({ kind: "restart", replicaId: m(3) });
    run.runUntil(seconds(20));
    expect([run.store.state.restarts, starts(), told]).toEqual([undefined, [2, 2, 3], []]);
  });

  it.each([
    ["crash", "A further turn would stop a shard. The restart is given up after 30 s without a turn for m1, m2, m3."],
    ["isolate", "m3 did not catch up. The restart is given up after 30 s without a turn for m1, m2."],
  ] as const)("is given up when a machine stays away after a %s", (kind, sentence) => {
    const { run, told } = orderedAfter({ kind, replicaId: m(3) });
    run.runUntil(seconds(30));
    expect(told).toEqual([]);
    run.runUntil(seconds(33));
    expect([run.store.state.restarts, told]).toEqual([undefined, [sentence]]);
  });

  it("ends with the machine that is down when it is taken back", () => {
    const { run, down } = restarted({}, true);
    expect(down).toHaveLength(1);
    expect(run.store.problemOf({ kind: "cancelOrder" })?.field).toBe("order");
  });
});
