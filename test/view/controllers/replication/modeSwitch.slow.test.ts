// The results by mode across the replays, branches and links that a switch to leaderless mode brings with it.
import { describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { linkFragment, readLink } from "../../../../src/data/link/link.ts";
import type { ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { countFailures } from "../../../../src/model/protocol/requests/requests.ts";
import { dispatchCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import { setReplicationMode } from "../../../../src/view/controllers/replication/replicationMode.ts";
import { redoRun, switchBranch, undoRun } from "../../../../src/view/controllers/runLifecycle.ts";
import { toggleSharding } from "../../../../src/view/controllers/shards/shardSettings.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { describeModeResult } from "../../../../src/view/narration/writes/modeResultText.ts";
import { selectComparedModes, selectFairComparison } from "../../../../src/view/store/writes/modeResults.ts";
import { buildPartitionPresets, sidesToGroups } from "../../../../src/view/ui/shell/partition/partitionSides.ts";
import { captureOpenRun, openRunContent } from "../../../../src/view/ui/shell/share/runContent.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../support/headlessPage.ts";

const readResults = ({ store }: HeadlessPage) =>
  selectComparedModes(store.getState()).map(
    (one) =>
      `${one.mode}${one.replay === "included" ? " with replay" : ""}: ${one.lost} lost, ${countFailures(one.failures)} failed`,
  );
const expectResults = (page: HeadlessPage, ...results: unknown[]) =>
  vi.waitFor(() => expect(readResults(page)).toEqual(results));

async function seek({ session, store }: HeadlessPage, at: number) {
  await session.pause();
  await session.seek(seconds(at));
  await vi.waitFor(() => expect(store.getState().virtualNow).toBe(seconds(at)));
}

async function partitionAndHeal(page: HeadlessPage, at: number, length = 6) {
  await seek(page, at);
  const halves = buildPartitionPresets(page.store.getState()).find(({ name }) => name === "Halves");
  await dispatchCommand(page, { kind: "partition", groups: sidesToGroups(assertDefined(halves, "the preset").sides) });
  await seek(page, at + length);
  await dispatchCommand(page, { kind: "heal" });
  await seek(page, at + length + 4);
}

async function tryModes(...modes: readonly ReplicationMode[]) {
  const page = await createHeadlessPage();
  await seek(page, 5);
  for (const [round, mode] of modes.entries()) {
    await setReplicationMode(page, mode);
    await partitionAndHeal(page, 6 + 11 * round);
  }
  return page;
}

it("keeps the headline on the current mode while clients notice an earlier mode's losses", async () => {
  const page = await tryModes("asynchronous", "quorum");
  for (let at = 28; at < 60; at += 1) {
    await page.session.seek(seconds(at));
    await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(seconds(at)), { interval: 5 });
    expect(selectStory(page.store.getState()).headline).toMatch(/^Quorum mode lost nothing/);
  }
});

it("keeps every mode's result through undo, branches, a link and a switch back", async () => {
  const page = await tryModes("asynchronous", "quorum");
  const [asynchronous, quorum] = readResults(page);
  expect(`${asynchronous}; ${quorum}`).toMatch(/^asynchronous: [1-9].*; quorum: 0 lost, [1-9]/);
  await setReplicationMode(page, "leaderless");
  await expectResults(page, asynchronous, quorum, "leaderless: 0 lost, 0 failed");
  await undoRun(page);
  await expectResults(page, asynchronous, quorum);
  await redoRun(page);
  await partitionAndHeal(page, 28);
  const leaderless = readResults(page)[2];
  expect(leaderless).toMatch(/^leaderless: 0 lost, [1-9]/);
  await seek(page, 5);
  await expectResults(page, asynchronous, quorum, "leaderless with replay: 0 lost, 0 failed");
  await seek(page, 37.5);
  await dispatchCommand(page, { kind: "heal" });
  await expectResults(page, asynchronous, quorum, leaderless);
  await setReplicationMode(page, "quorum");
  const replayed = expect.stringMatching(/^quorum with replay: 0 lost, [1-9]/);
  await expectResults(page, asynchronous, leaderless, replayed);

  const link = readLink(linkFragment(await captureOpenRun(page)));
  if (!link.ok) throw new Error(link.problem);
  const other = await createHeadlessPage();
  await openRunContent(other, link.content, true);
  await expectResults(other, asynchronous, leaderless, replayed);
  await switchBranch(other, assertDefined(other.store.getState().branches.at(-1), "the leaderless branch"));
  await expectResults(other, asynchronous, quorum, leaderless);
});

it("shows the losses of a replay", async () => {
  const page = await tryModes("leaderless");
  await setReplicationMode(page, "asynchronous");
  await expectResults(
    page,
    expect.stringMatching(/^leaderless: 0 lost/),
    expect.stringMatching(/^asynchronous with replay: [1-9]/),
  );
});

it("reports the failures of a replay that the counter leaves out", async () => {
  const page = await tryModes("leaderless");
  await setReplicationMode(page, "quorum");
  await expectResults(page, expect.stringMatching(/^leaderless/), "quorum: 0 lost, 0 failed");
  expect(selectStory(page.store.getState()).reason).toMatch(
    /^In a replay .* with \d+ writes (unknown|unsuccessful)\. Later faults are counted separately\.$/,
  );
  expect(selectComparedModes(page.store.getState()).map(describeModeResult)).toEqual([
    expect.stringContaining("recorded before the run was replayed"),
    expect.stringContaining("is excluded"),
  ]);
});

it("never adds an earlier branch's losses to the open run's losses", async () => {
  const page = await tryModes("asynchronous", "quorum", "leaderless");
  await seek(page, 5);
  await setReplicationMode(page, "asynchronous");
  await vi.waitFor(() => expect(readResults(page).at(-1)).toBe("asynchronous with replay: 0 lost, 0 failed"));
});

it("drops the recorded results when the cluster is sharded", async () => {
  const page = await tryModes("asynchronous", "leaderless");
  expect(readResults(page)).toContainEqual(expect.stringMatching(/^asynchronous: [1-9]/));
  await toggleSharding(page);
  await expectResults(page);
});

it("keeps the headline on the modes when two automatic writes conflict", async () => {
  const page = await tryModes("asynchronous");
  await setReplicationMode(page, "leaderless");
  await vi.waitFor(() => expect(readResults(page).at(-1)).toBe("leaderless: 0 lost, 0 failed"));
  await partitionAndHeal(page, 17, 25);
  expect(page.store.getState().conflict?.since).toBe(seconds(17));
  expect(selectStory(page.store.getState()).headline).toMatch(/^Leaderless mode lost nothing, with/);
});

describe("the toolbar's comparison", () => {
  const listFairModes = ({ store }: HeadlessPage) => selectFairComparison(store.getState()).map(({ mode }) => mode);

  it("begins when the second mode meets the first mode's fault, and ends at a further fault", async () => {
    const page = await tryModes("asynchronous");
    await setReplicationMode(page, "quorum");
    await seek(page, 17);
    expect([readResults(page).length, listFairModes(page)]).toEqual([2, []]);
    await partitionAndHeal(page, 17);
    expect(listFairModes(page)).toEqual(["asynchronous", "quorum"]);
    await dispatchCommand(page, { kind: "crash", replicaId: replicaId(2) });
    await seek(page, 28);
    expect([readResults(page).length, listFairModes(page)]).toEqual([2, []]);
  });

  it("is not made if a fault lasts across the switch", async () => {
    const page = await createHeadlessPage();
    for (const id of [2, 3]) await dispatchCommand(page, { kind: "crash", replicaId: replicaId(id) });
    await seek(page, 5);
    await setReplicationMode(page, "synchronous");
    await seek(page, 6.5);
    expect([readResults(page).length, listFairModes(page)]).toEqual([2, []]);
    await seek(page, 9);
    await setReplicationMode(page, "asynchronous");
    await seek(page, 12);
    expect([readResults(page).length, listFairModes(page)]).toEqual([3, []]);
  });

  it.each([
    ["leader", ["asynchronous", "synchronous"]],
    ["follower", []],
  ])("tells a second isolated %s from an isolated leader", async (role, modes) => {
    const page = await createHeadlessPage();
    const isolate = async (wantedRole: string, at: number) => {
      await seek(page, at);
      const target = page.store.getState().replicas.find((replica) => replica.role === wantedRole);
      await dispatchCommand(page, { kind: "isolate", replicaId: assertDefined(target, wantedRole).replicaId });
      await seek(page, at + 3);
      await dispatchCommand(page, { kind: "heal" });
      await seek(page, at + 6);
    };
    await setReplicationMode(page, "asynchronous");
    await isolate("leader", 3);
    await setReplicationMode(page, "synchronous");
    await isolate(role, 10);
    expect([readResults(page).length, listFairModes(page)]).toEqual([3, modes]);
  });

  it.each([
    ["the same slowdown", 1_000, ["synchronous", "quorum"]],
    ["a milder slowdown", 2, []],
  ])("waits for the repair of %s", async (_, factor, modes) => {
    const page = await createHeadlessPage();
    const slowDown = async (by: number, until: number) => {
      const follower = page.store.getState().replicas.find(({ role }) => role === "follower");
      await dispatchCommand(page, {
        kind: "slow",
        replicaId: assertDefined(follower, "a follower").replicaId,
        factor: by,
      });
      await seek(page, until);
    };
    await seek(page, 3);
    await setReplicationMode(page, "synchronous");
    await slowDown(1_000, 8);
    await slowDown(1, 14);
    await setReplicationMode(page, "quorum");
    await slowDown(factor, 19);
    expect(listFairModes(page)).toEqual([]);
    await slowDown(1, 25);
    expect(listFairModes(page)).toEqual(modes);
  });

  it("includes a replay of one mode's faults, also through a link, but not a replay of two modes' faults", async () => {
    const page = await tryModes("asynchronous");
    await setReplicationMode(page, "leaderless");
    await vi.waitFor(() => expect(listFairModes(page)).toEqual(["asynchronous", "leaderless"]));
    const link = readLink(linkFragment(await captureOpenRun(page)));
    if (!link.ok) throw new Error(link.problem);
    const other = await createHeadlessPage();
    await openRunContent(other, link.content, true);
    await vi.waitFor(() => expect(listFairModes(other)).toEqual(["asynchronous", "leaderless"]));

    const longer = await tryModes("asynchronous", "quorum");
    await setReplicationMode(longer, "leaderless");
    await vi.waitFor(() => expect(readResults(longer).at(-1)).toBe("leaderless: 0 lost, 0 failed"));
    expect(listFairModes(longer)).toEqual([]);
  });
});
