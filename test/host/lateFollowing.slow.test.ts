// Tests that following an item late in a run skips most of that run, without changing the result.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { Checkpointer } from "../../src/host/checkpointer.ts";
import { ItemFollower } from "../../src/host/itemFollower.ts";
import { systemClock } from "../../src/host/realClock.ts";
import { Replay } from "../../src/model/history/replay.ts";
import { createItemOracle } from "../support/itemClaims.ts";
import { type ItemWalk, PRODUCT, startWalk } from "../support/itemWalk.ts";

const WORKLOAD = { clients: 3, writesPerSecond: 5 };
const CLUSTERS = {
  Raft: { cluster: { replicas: 3, mode: "quorum" } },
  leaderless: { cluster: { replicas: 3, mode: "leaderless", leaderless: { conflictRule: "siblings" } } },
  sharded: { cluster: { replicas: 3 }, shards: { count: 2, machines: 3 } },
};

/** Seeks, which leaves checkpoints, while no item is followed. */
async function jump({ session }: ItemWalk, toSecond: number): Promise<void> {
  await session.pull();
  await session.seek(seconds(toSecond));
}

/** The events that tracers observe until a frame has the item. */
async function countTracedEvents({ session }: ItemWalk, id: string): Promise<number> {
  let count = 0;
  const { advance } = Replay.prototype;
  const spy = vi.spyOn(Replay.prototype, "advance").mockImplementation(function (this: Replay, shouldPause) {
    const before = this.run.totalEvents;
    const hasArrived = advance.call(this, shouldPause);
    count += this.run.totalEvents - before;
    return hasArrived;
  });
  onTestFinished(() => spy.mockRestore());
  while ((await session.pull(id)).followedItem === undefined);
  spy.mockRestore();
  return count;
}

/** Compares with a follower that has no checkpoints to skip to, and with the replicas' own state. */
function createChecker(walk: ItemWalk) {
  let follower: ItemFollower | undefined;
  return async () => {
    await walk.look();
    const { inputs, at, eventCount } = await walk.session.query("progress");
    const shown = { inputs, moment: { at, eventCount, hash: walk.store.getState().runHash }, shard: walk.item.shard };
    follower ??= new ItemFollower(PRODUCT, inputs, datasetByName("products"), systemClock);
    const question = { id: PRODUCT, limit: 500 };
    expect(walk.item).toEqual(follower.describe(shown, Number.POSITIVE_INFINITY));
    expect(await walk.session.query("itemSteps", question)).toEqual(follower.listSteps(question, shown, 0));
    return shown;
  };
}

describe("following late in a run", () => {
  it("replays at most three times as many events as after one minute", async () => {
    const walk = await startWalk({ ...CLUSTERS.Raft, workload: WORKLOAD });
    await walk.write(1, 10);
    await jump(walk, 60);
    const early = await countTracedEvents(walk, "p-002");
    await jump(walk, 15 * 60 + 29);
    for (const id of ["p-002", "p-003", PRODUCT]) expect(await countTracedEvents(walk, id)).toBeLessThan(3 * early);
  });

  it.each(Object.entries(CLUSTERS))("gives the same result as a full trace of a %s cluster", async (_, scenario) => {
    const walk = await startWalk({ ...scenario, workload: WORKLOAD });
    const check = createChecker(walk);
    await jump(walk, 150);
    await check();
    await walk.write(1, 10);
    await walk.read(2);
    await walk.wait(500);
    const { stepCount } = walk.item;
    await jump(walk, 335);
    await walk.give({ kind: "crash", replicaId: replicaId(3) });
    await jump(walk, 400);
    await check();
    expect(walk.item.stepCount).toBeGreaterThanOrEqual(stepCount);
    expect(walk.item.operations[0]).toMatchObject({ clientId: clientId(1), outcome: "acknowledged" });
    await walk.write(2, 11);
    for (let step = 0; step < 3; step += 1) expect(await walk.step()).toBe(true);
    await walk.session.pull();
    const { inputs, moment } = await check();
    const oracle = createItemOracle(inputs, PRODUCT, walk.item.shard);
    oracle.moveTo(inputs, moment);
    expect(oracle.listWrongLabels(walk.item)).toEqual([]);
    for (let step = 0; step < 3; step += 1) expect(await walk.step("back")).toBe(true);
    expect(walk.store.getState().virtualNow).toBeLessThan(seconds(240));
    await check();
  });

  it("gives the same result after moving to the checkpointer's copy in the middle of a write", async () => {
    const walk = await startWalk({ ...CLUSTERS.Raft, workload: WORKLOAD });
    await jump(walk, 250);
    await walk.write(1, 10);
    const { inputs } = await walk.session.inputs();
    const dataset = datasetByName("products");
    const checkpointer = new Checkpointer(inputs, dataset, systemClock);
    const sharing = new ItemFollower(PRODUCT, inputs, dataset, systemClock, () => checkpointer);
    const plain = new ItemFollower(PRODUCT, inputs, dataset, systemClock);
    for (const at of [millis(250_025), millis(250_050), seconds(251)]) {
      const moment = await checkpointer.read(at, (run) => ({ at, eventCount: run.totalEvents, hash: run.hash() }));
      const [actual, expected] = [sharing, plain].map((follower) =>
        follower.listSteps({ id: PRODUCT, limit: 500 }, { inputs, moment, shard: 0 }, Number.POSITIVE_INFINITY),
      );
      // The copies share their memory after 30,000 events.
      expect(moment.eventCount).toBeGreaterThan(30_000);
      expect(actual?.steps).not.toEqual([]);
      expect(actual).toEqual(expected);
    }
  });

  it("keeps tracing a write that has not reached every replica", async () => {
    const walk = await startWalk({ cluster: { replicas: 3, mode: "quorum", leader: "r1" } });
    await walk.give({ kind: "crash", replicaId: replicaId(3) });
    await walk.write(1, 10);
    await jump(walk, 200);
    await walk.give({ kind: "restart", replicaId: replicaId(3) });
    await walk.stepUntil(/r3 has stored €10/);
    expect(walk.store.getState().virtualNow).toBeGreaterThan(seconds(200));
  });

  it("has steps again when a disk is wiped long after the write", async () => {
    const walk = await startWalk({ cluster: { replicas: 3, mode: "quorum", leader: "r1" } });
    await walk.write(1, 10);
    await jump(walk, 200);
    await walk.look();
    expect(walk.item.operations).toMatchObject([{ fate: "everywhere" }]);
    await walk.give({ kind: "wipe", replicaId: replicaId(3) });
    expect(await walk.step()).toBe(true);
  });
});
