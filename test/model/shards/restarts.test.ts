// All machines of a store restart, one after another or zone by zone, and its shards go on saving.
import { describe, expect, it } from "vitest";
import { after, millis, seconds } from "../../../src/base/units.ts";
import type { RestartPlan } from "../../../src/model/protocol/members.ts";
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

  it("ends with the machine that is down when it is taken back", () => {
    const { run, down } = restarted({}, true);
    expect(down).toHaveLength(1);
    expect(run.store.problemOf({ kind: "cancelOrder" })?.field).toBe("order");
  });
});
