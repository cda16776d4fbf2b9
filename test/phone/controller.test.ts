// Checks what the lecturer's page and a phone show of a run with a controller.
import { expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { seconds } from "../../src/base/units.ts";
import { createOrderCommand } from "../../src/data/classroom/phoneOrders.ts";
import { PHONE_SEARCHES } from "../../src/data/classroom/phoneSearches.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { sketchCluster } from "../../src/phone/run/clusterSketch.ts";
import { RunFollower } from "../../src/phone/run/runFollower.ts";
import { buildShopScreen } from "../../src/phone/run/shopScreen.ts";
import { describeReceiptReplication } from "../../src/view/narration/writes/writeReceiptText.ts";
import { extractFrameState } from "../../src/view/store/applyFrame.ts";
import { createEmptyRunState } from "../../src/view/store/runState.ts";
import { buildLogTable } from "../../src/view/ui/views/logs/logTable.ts";
import { controllerInputs } from "../support/controllerChronicles.ts";
import { buildFollowedRun } from "../support/followedRun.ts";
import { InlineHost } from "../support/inlineHost.ts";

async function lecture(...run: Parameters<typeof controllerInputs>) {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(controllerInputs(...run), seconds(1.1));
  const follower = new RunFollower();
  const follow = async () => {
    const { run: followed, check } = follower.follow(await buildFollowedRun(session));
    expect([check, followed.hash()]).toEqual(["same", (await session.pull()).runHash]);
    return followed;
  };
  return { session, follow };
}

it("follows the lecturer from one decision of the controller to the next, and through single steps", async () => {
  const { session, follow } = await lecture([{ at: "1s", do: "crash", replica: "r1" }]);
  for (const inSync of [[1, 2], [2]]) {
    expect(await session.seekNext("decision", seconds(5))).toBe("found");
    expect((await follow()).state.controller?.assignment).toMatchObject({ leader: 2, inSync });
  }
  await session.stepBack();
  expect((await follow()).state.controller?.assignment.inSync).toEqual([1, 2]);
  await session.step();
  expect((await follow()).state.controller?.assignment.inSync).toEqual([2]);
  expect(await session.seekNext("decision", seconds(5))).toBe("nothing");
});

it("sketches the in-sync set and an isolated controller", async () => {
  const isolate = { at: "1s", do: "partition", groups: [["controller"]] };
  const { session, follow } = await lecture([isolate], {}, { replicas: 3, mode: "quorum", writeQuorum: 2 });
  const sides = sketchCluster((await follow()).state).map((side) =>
    side.flatMap(({ name, role }) => (role === "client" ? [] : `${name} ${role}`)),
  );
  expect(sides).toEqual([["r1 leader", "r2 in sync", "r3 not waited for"], ["controller up"]]);
  expect(buildLogTable(await session.pull()).rows.map(({ note }) => note)).toEqual([
    undefined,
    undefined,
    "not waited for",
  ]);
});

it("names the awaited follower on the order card and the receipt until the leader gives up on it", async () => {
  const { session, follow } = await lecture([{ at: "1s", do: "pause", replica: "r2" }]);
  await session.command(assertDefined(createOrderCommand((await session.pull()).config, 1, 0), "an order"));
  const readAt = async (at: number) => {
    await session.runTo(seconds(at));
    const { order } = await buildShopScreen(await follow(), 1, {
      search: PHONE_SEARCHES[0],
      takesOrders: true,
      isTold: false,
    });
    const { receipts, replicas } = extractFrameState(createEmptyRunState(), await session.pull());
    return [order?.title, order?.note, describeReceiptReplication(assertDefined(receipts[0], "a receipt"), replicas)];
  };
  expect(await readAt(1.3)).toEqual([
    "Order sent.",
    "only r1 has it, waiting for r2",
    "on 1 of 2 replicas, waiting for r2",
  ]);
  expect(await readAt(2)).toEqual(["Your order is confirmed.", "only r1 has it", "on 1 of 2 replicas, r2 pending"]);
});
