// Powering the whole cluster off and on, against a real session.
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { performStoryAction } from "../../../../../src/view/controllers/storyActions.ts";
import { type Story, selectStory } from "../../../../../src/view/narration/selectStory.ts";
import { selectShardedStory } from "../../../../../src/view/narration/shards/shardedStories.ts";
import { actionById } from "../../../../../src/view/ui/shared/actions/actions.ts";
import { performAction } from "../../../../../src/view/ui/shared/actions/performAction.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { createHeadlessPage, createStallingClock, openShard } from "../../../../support/headlessPage.ts";

const [OFF, ON] = [actionById("powerOff"), actionById("powerOn")];
const cluster = { mode: "sync", controller: {} };
const removal = { at: "1s", do: "removeReplica", replica: "r3" };

it.each([
  ["elections", {}, 3, "three replicas"],
  ["no leader", { cluster: { mode: "leaderless" } }, 3, "three replicas"],
  ["a paused controller", { cluster, actions: [{ at: "1s", do: "pauseController" }] }, 4, "three replicas"],
  ["a removed replica", { cluster: { leader: "r1" }, actions: [removal] }, 2, "two replicas"],
  ["shards with elections", { shards: { count: 2, machines: 4 } }, 4, "four machines"],
  ["shards, of which one is shown", { cluster, shards: { count: 3, machines: 5 } }, 6, "five machines"],
])("stops everything at one instant and starts it again, with %s", async (_, options, machines, who) => {
  const page = await createHeadlessPage();
  const { session, store, frames } = page;
  await session.open(compileInputs({ ...options, until: "60s" }), seconds(3));
  await expect.poll(() => frames.latest?.virtualNow).toBe(seconds(3));
  if ("shards" in options && "cluster" in options) await openShard(page, 1);
  const listAllowed = (): boolean[] => [OFF, ON].map(({ isAllowed }) => isAllowed(store.getState()));
  expect(listAllowed()).toEqual([true, false]);
  await session.play();
  await expect.poll(() => frames.latest?.isPlaying).toBe(true);

  await performAction(OFF, page);
  await expect.poll(listAllowed).toEqual([false, true]);
  await expect.poll(() => frames.latest?.isPlaying).toBe(true);
  const times = (await session.inputs()).inputs.commands.filter(({ at }) => at >= seconds(3)).map(({ at }) => at);
  expect(times).toEqual(Array(machines).fill(times[0]));

  await performAction(ON, page);
  await expect.poll(listAllowed).toEqual([true, false]);

  const getStory = (): Story => selectShardedStory(store.getState()) ?? selectStory(store.getState());
  await performAction(OFF, page);
  await expect.poll(listAllowed).toEqual([false, true]);
  const { headline, reason, button } = getStory();
  expect([headline, button?.label]).toEqual([`Writes have stopped: all ${who} are down.`, "Power on the cluster"]);
  expect(reason.includes("controller")).toBe(store.getState().controller !== undefined);
  await performStoryAction(page, assertDefined(button, "the button").action);
  await expect.poll(listAllowed).toEqual([true, false]);
  expect(getStory().headline).not.toBe(headline);
});

it("restarts everything at one instant and starts no branch, even if the machine stalls in between", async () => {
  const clock = createStallingClock();
  const page = await createHeadlessPage(clock);
  const { session, store, frames } = page;
  await session.open(compileInputs({ until: "60s" }), seconds(3));
  await expect.poll(() => frames.latest?.virtualNow).toBe(seconds(3));
  await performAction(OFF, page);
  await expect.poll(() => selectStory(store.getState()).button?.label).toBe("Power on the cluster");
  const { action } = assertDefined(selectStory(store.getState()).button, "the button");
  const send = session.command.bind(session);
  const command = vi.spyOn(session, "command").mockImplementation(async (...args) => {
    clock.stall(1_000);
    await page.feed.refresh();
    return await send(...args);
  });
  await session.play();
  await performStoryAction(page, action);
  expect(command).toHaveBeenCalledTimes(3);
  const restarts = (await session.inputs()).inputs.commands.slice(-3);
  expect(new Set(restarts.map(({ at }) => at)).size).toBe(1);
  expect(store.getState().branches).toEqual([]);
});
