// Tests that what a frame says about a followed item depends only on the run and the moment.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { ItemFollower } from "../../src/host/itemFollower.ts";
import { systemClock } from "../../src/host/realClock.ts";
import { replay } from "../../src/model/history/replay.ts";
import { caseCount } from "../support/cases.ts";
import { type ItemWalk, PRODUCT, startWalk } from "../support/itemWalk.ts";

const QUORUM = { cluster: { replicas: 3, mode: "quorum", leader: "r1" } };

/** Traces the run again without any checkpoint, in the smallest slices. */
async function traceAfresh({ session, store, item }: ItemWalk) {
  const { inputs, at, eventCount } = await session.query("progress");
  const dataset = datasetByName(inputs.config.workload.dataset);
  const moment = { at, eventCount, hash: store.getState().runHash };
  expect(replay(inputs, dataset, moment).hash()).toBe(moment.hash);
  const follower = new ItemFollower(PRODUCT, inputs, dataset, systemClock);
  for (;;) {
    const traced = follower.describe({ inputs, moment, shard: item.shard }, 0);
    if (traced !== undefined) return traced;
  }
}

describe("a followed item", () => {
  it.each(["quorum", "leaderless"])("is the same after checkpoints, seeks and a branch in %s mode", async (mode) => {
    const walk = await startWalk({ cluster: { replicas: 3, mode }, workload: { clients: 3, writesPerSecond: 150 } });
    await walk.give({ kind: "crash", replicaId: replicaId(3) });
    await walk.write(1, 10);
    const busySeconds = caseCount(12, 5);
    await walk.wait(1_000 * busySeconds);
    await walk.write(2, 11);
    await walk.wait(100);
    expect(await traceAfresh(walk)).toEqual(walk.item);
    await walk.session.seek(seconds(busySeconds + 1));
    // A timeline takes a checkpoint every 5,000 events.
    expect((await walk.session.query("progress")).eventCount).toBeGreaterThan(5_000);
    await walk.give({ kind: "restart", replicaId: replicaId(3) });
    await walk.read(3);
    await walk.step();
    expect(walk.item.prices).not.toContain(1_100);
    expect(await traceAfresh(walk)).toEqual(walk.item);
  });

  it("stays where it is if only other traffic follows", async () => {
    const walk = await startWalk({ ...QUORUM, workload: { clients: 3, writesPerSecond: 30 } });
    expect(await walk.step()).toBe(false);
    expect(walk.store.getState().virtualNow).toBe(seconds(2));
    expect(walk.item.isAtEnd).toBe(true);
    const before = walk.item.copies;
    await walk.wait(60_000);
    expect(walk.item.copies).not.toEqual(before);
  });

  it("reports a write as replaced by a version that is known only from a snapshot", async () => {
    const walk = await startWalk(QUORUM);
    await walk.write(1, 1_000);
    // The other traffic begins when the trace is dormant.
    await walk.wait(100_000);
    await walk.give({ kind: "setRates", rates: { writesPerSecond: 30, readsPerSecond: 0, searchesPerSecond: 0 } });
    // By then the log has been compacted, and the product has been written again.
    await walk.wait(380_000);
    expect(walk.item.operations[0]).toMatchObject({ fate: "replaced", wasConcurrent: false });
  });

  it("does not step past a lesson's hold", async () => {
    const walk = await startWalk(QUORUM);
    await walk.write(1, 10);
    await walk.session.holdAt(millis(2_001));
    expect([await walk.step(), await walk.step(), walk.item.isAtEnd]).toEqual([true, false, undefined]);
  });

  it("describes a preview's run while that is shown", async () => {
    const walk = await startWalk(QUORUM);
    const { inputs } = await walk.session.inputs();
    await walk.write(1, 10);
    await walk.wait(500);
    await walk.session.preparePreview("without", inputs, millis(2_500));
    await walk.session.showPreview("without");
    expect((await walk.session.pull(PRODUCT)).followedItem?.operations).toEqual([]);
  });

  it("reaches a new replica, and leaves a removed one out", async () => {
    const walk = await startWalk(QUORUM);
    await walk.write(1, 10);
    await walk.give({ kind: "replaceReplica", replicaId: replicaId(3) });
    await walk.wait(10_000);
    expect(walk.item.operations).toMatchObject([{ fate: "everywhere", holders: [1, 2, 4] }]);
  });

  it("is discarded by a restore, without making the restored copies stale", async () => {
    const walk = await startWalk({ ...QUORUM, actions: [{ at: "1s", do: "backup" }] });
    await walk.write(1, 10);
    await walk.wait(500);
    await walk.give({ kind: "restoreBackup", replayLog: false });
    expect(walk.item.operations).toMatchObject([{ fate: "discarded", holders: [] }]);
    expect(walk.item.copies.map(({ isStale }) => isStale)).toEqual([false, false, false]);
  });

  it("finds the shard of a new product", async () => {
    const scenario = { cluster: { replicas: 3 }, shards: { count: 4, machines: 4 } };
    const { payload, embedding } = assertDefined((await startWalk(scenario)).item.latest, "a product");
    const walk = await startWalk(scenario, "my-1");
    expect(walk.item.copies.flatMap(({ applied }) => applied)).toEqual([]);
    await walk.give({
      kind: "write",
      client: clientId(1),
      draft: { kind: "put", id: "my-1", payload, values: embedding.values },
    });
    expect(await walk.step()).toBe(true);
    await walk.session.showShard(walk.item.shard);
    expect((await walk.session.pull()).receipts).toHaveLength(1);
  });
});
