// A replay opens without a second simulation, loses no command, and tells the user of each action that it skips.
import { expect, it, vi } from "vitest";
import { clientId } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds, ZERO } from "../../../src/base/units.ts";
import { findPhoneOrders } from "../../../src/data/classroom/phoneOrders.ts";
import type { QueryRun, RunInputs } from "../../../src/model/protocol/session.ts";
import { tryCommand } from "../../../src/view/controllers/dispatchCommand.ts";
import { setReplicationMode } from "../../../src/view/controllers/replication/replicationMode.ts";
import { undoRun } from "../../../src/view/controllers/runLifecycle.ts";
import { toggleSharding } from "../../../src/view/controllers/shards/shardSettings.ts";
import { replayWithSetting } from "../../../src/view/ui/shell/panels/settings/replayWithSetting.ts";
import { submitPhoneOrders } from "../../../src/view/ui/teaching/presenter/phoneOrders.ts";
import { loadBuiltInPuzzle } from "../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import { compileStory } from "../../support/diagramStories.ts";
import { createHeadlessPage, type HeadlessPage } from "../../support/headlessPage.ts";
import { buildDroppedCopies, recordEffects, STORY_END } from "../../support/messageFaults.ts";

async function openPage(inputs: RunInputs, at: Micros): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await page.session.open(inputs, at);
  // The first query loads its code and calls itself again, which a spy would count twice.
  await Promise.all([page.session.query("progress"), page.feed.refresh()]);
  return page;
}

const readNotice = ({ store }: HeadlessPage) => store.getState().notice?.text ?? "";
const kill = (at: string) => ({ at, do: "crash", replica: "leader" });
const TWO_KILLS = compileStory({ leader: "r1" }, [kill("1s"), kill("3s")]);
const SLOW_ELECTIONS = { electionTimeout: { min: seconds(4), max: seconds(5) } };
const slowElections = (page: HeadlessPage) => replayWithSetting(page, SLOW_ELECTIONS, "long timeouts");
const changeHeartbeats = (page: HeadlessPage) => replayWithSetting(page, { heartbeatInterval: millis(30) }, "beats");

/** Returns the time up to which each adaptation simulates. */
function watchAdaptations(page: HeadlessPage): Micros[] {
  const { query } = page.session;
  const ends: Micros[] = [];
  const watched: QueryRun = async (name, ...args) => {
    const answer = await query(name, ...args);
    if (typeof answer === "object" && answer !== null && "differences" in answer && "inputs" in answer) {
      ends.push(answer.inputs.commands.at(-1)?.at ?? ZERO);
    }
    return answer;
  };
  Object.assign(page.session, { query: watched });
  return ends;
}

it("simulates nothing ahead of a replay without a command for a message", async () => {
  const page = await openPage(TWO_KILLS, seconds(4));
  const ends = watchAdaptations(page);
  await slowElections(page);
  expect(ends).toEqual([]);
  expect(readNotice(page)).toMatch(/^The replay differs, because an action has no effect at 3\.000 s/);
});

it("adapts once, up to the last message, and keeps the commands that arrive meanwhile", async () => {
  const { inputs, faultAt } = buildDroppedCopies(47, 0);
  const page = await openPage(inputs, STORY_END);
  const read = { kind: "read", client: clientId(2), id: "p-001" } as const;
  const ends = watchAdaptations(page);
  await Promise.all([changeHeartbeats(page), tryCommand(page, read), submitPhoneOrders(page, new Map([[1, 0]]))]);
  const { inputs: replay } = await page.session.inputs();
  expect(ends).toEqual([faultAt]);
  expect(replay.config.cluster.heartbeatInterval).toBe(millis(30));
  expect(replay.commands.map(({ command }) => command)).toContainEqual(read);
  expect([...findPhoneOrders(replay.commands).keys()]).toEqual([1]);
  expect(recordEffects(replay, STORY_END).dropped).toEqual(recordEffects(inputs, STORY_END).dropped);
});

it("refuses a replay in a puzzle before it simulates anything", async () => {
  const page = await openPage(buildDroppedCopies(47, 0).inputs, STORY_END);
  page.store.getState().runOpened(loadBuiltInPuzzle("two-leaders"));
  const ends = watchAdaptations(page);
  await changeHeartbeats(page);
  expect([readNotice(page), ends]).toEqual(["That would start a new run, which is not allowed in a puzzle.", []]);
});

it("tells of a scripted action without effect when the replay reaches it", async () => {
  const page = await openPage(TWO_KILLS, seconds(2));
  await slowElections(page);
  expect(readNotice(page)).toMatch(/^The run was replayed with long timeouts\./);
  await page.session.runTo(seconds(3.5));
  await vi.waitFor(() =>
    expect(readNotice(page)).toMatch(/^In this replay, an action has no effect at 3\.000 s: There is no leader/),
  );
});

it("stops watching a replay that is undone", async () => {
  const page = await openPage(compileStory({ leader: "r1" }, [kill("3s"), kill("3.01s")]), seconds(2));
  await slowElections(page);
  await undoRun(page);
  await page.session.runTo(seconds(3.5));
  await page.feed.refresh();
  expect(readNotice(page)).toMatch(/^Undone/);
});

const shardRun = (actions: readonly object[]) =>
  compileInputs({ seed: 1, workload: {}, cluster: { replicas: 3 }, shards: { count: 3, machines: 5 }, actions });

it("tells of an action that has no effect in a shard that is not shown", async () => {
  const { config } = shardRun([]);
  const commands = TWO_KILLS.commands.map(({ at, command }) => ({ at, command, shard: 1 }));
  const page = await openPage({ config, commands }, seconds(4));
  await replayWithSetting(page, { electionTimeout: { min: seconds(8), max: seconds(9) } }, "long timeouts");
  expect(readNotice(page)).toMatch(/^The replay differs, because .* no effect.* at [13]\.000 s/);
});

it("names the crash that turning sharding off removes", async () => {
  const crashes = ["m1", "m5"].map((machine) => ({ at: "1s", do: "crash", machine }));
  const page = await openPage(shardRun(crashes), seconds(2));
  await toggleSharding(page);
  expect(readNotice(page)).toMatch(/^The replay leaves out “Killed m5, at 1\.000 s”\. No sharding/);
});

it("names the mode switch that a leaderless replay removes, and reports its backup once", async () => {
  const actions = [
    { at: "1s", do: "setMode", mode: "async" },
    { at: "2s", do: "backup" },
  ];
  const page = await openPage(compileStory({ leader: "r1" }, actions), seconds(3));
  await setReplicationMode(page, "leaderless");
  expect(readNotice(page)).toMatch(/The replay leaves out “[^”]*asynchronous[^”]*, at 1\.000 s”/i);
  expect(readNotice(page).match(/back ?up/gi)).toHaveLength(1);
});
