// How intentions wait, end, and restore what the user had.

import { describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { dispatchCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import { intention } from "../../../../src/view/controllers/intentions/intention.ts";
import { MAX_WAITING_INTENTIONS } from "../../../../src/view/controllers/intentions/intentionQueue.ts";
import { setReplicationMode } from "../../../../src/view/controllers/replication/replicationMode.ts";
import { redoRun, startRun, switchBranch, undoRun } from "../../../../src/view/controllers/runLifecycle.ts";
import { performStoryAction } from "../../../../src/view/controllers/storyActions.ts";
import { playRun } from "../../../../src/view/controllers/timeline/playback.ts";
import { seekTo } from "../../../../src/view/controllers/timeline/seek.ts";
import { selectShownPlaying } from "../../../../src/view/store/timeline/pendingActions.ts";
import { actionById } from "../../../../src/view/ui/shared/actions/actions.ts";
import type { ActionId } from "../../../../src/view/ui/shared/actions/actionTypes.ts";
import { performAction } from "../../../../src/view/ui/shared/actions/performAction.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../support/headlessPage.ts";

const press = (page: HeadlessPage, id: ActionId) => performAction(actionById(id), page);
const listKinds = async ({ session }: HeadlessPage) =>
  (await session.inputs()).inputs.commands.map(({ command }) => command.kind);
const readNotice = ({ store }: HeadlessPage) => store.getState().notice?.text;

/** Keeps the queue busy until the returned function is called. */
function block(page: HeadlessPage): () => void {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  void intention(() => released)(page);
  return release;
}

/** Starts a replay that would take minutes. */
async function startEndlessReplay(page: HeadlessPage): Promise<void> {
  void startRun(page, (await page.session.inputs()).inputs, seconds(36_000), "Arrived.");
  await vi.waitFor(() => expect(page.store.getState().loadProgress).toBeDefined());
}

describe("behind a replay", () => {
  it("a command and a seek wait, and apply to the former run after Cancel", async () => {
    const page = await createHeadlessPage();
    await startEndlessReplay(page);
    const later = Promise.all([seekTo(page, seconds(3)), press(page, "killLeader")]);
    expect(page.store.getState().waitingCount).toBe(2);
    expect(await page.session.query("hashNow")).toMatchObject({ at: seconds(2) });
    page.intentions.cancel();
    await later;
    expect((await page.session.inputs()).inputs.commands).toMatchObject([{ at: seconds(3) }]);
    expect(page.store.getState()).toMatchObject({ waitingCount: 0, undoRuns: [{ at: seconds(3) }] });
  });

  it("a playing run still counts as playing, and goes on after Cancel", async () => {
    const page = await createHeadlessPage();
    await playRun(page);
    await startEndlessReplay(page);
    const { isPlaying, virtualNow } = page.store.getState();
    expect(isPlaying).toBe(true);
    page.intentions.cancel();
    await vi.waitFor(() => expect(page.store.getState().virtualNow).toBeGreaterThan(virtualNow));
  });

  it("the play button shows each press at once", async () => {
    const page = await createHeadlessPage();
    const release = block(page);
    const shown = () => selectShownPlaying(page.store.getState());
    const presses = [true, false, true].map((expected) => {
      const pressed = press(page, "playPause");
      expect(shown()).toBe(expected);
      return pressed;
    });
    release();
    await Promise.all(presses);
    expect(page.store.getState()).toMatchObject({ isPlaying: true, playChoice: undefined });
  });
});

describe("a seek", () => {
  it("replaces the waiting seek directly before it, and nothing else", async () => {
    const page = await createHeadlessPage();
    const seek = vi.spyOn(page.session, "seek");
    const release = block(page);
    const inputs = [
      seekTo(page, seconds(3)),
      seekTo(page, seconds(4)),
      press(page, "killLeader"),
      seekTo(page, seconds(5)),
    ];
    release();
    await Promise.all(inputs);
    expect(seek.mock.calls).toEqual([[seconds(4)], [seconds(5)]]);
    expect((await page.session.inputs()).inputs.commands).toMatchObject([{ at: seconds(4) }]);
  });

  it("does not wait for a slow seek", async () => {
    const page = await createHeadlessPage();
    const slow = seekTo(page, seconds(36_000));
    const beganMs = performance.now();
    await vi.waitFor(() =>
      expect(page.store.getState().loadProgress && performance.now() - beganMs).toBeGreaterThan(200),
    );
    expect(await Promise.all([slow, seekTo(page, seconds(1))])).toEqual([false, true]);
  });
});

describe("a refusal", () => {
  it("stays in sight when the next intention has a notice of its own", async () => {
    const page = await createHeadlessPage();
    await Promise.all([press(page, "heal"), setReplicationMode(page, "leaderless")]);
    await vi.waitFor(() =>
      expect(readNotice(page)).toMatch(/^There is no partition\. Leaderless: the run was replayed/),
    );
    expect(page.store.getState().notice?.action).toBe("undo");
  });

  it("of one command takes back the others of its step", async () => {
    const page = await createHeadlessPage();
    const extraCommands = [{ kind: "setQuorum", writeQuorum: 9, readQuorum: 1 }] as const;
    expect(await dispatchCommand(page, { kind: "crash", replicaId: replicaId(2) }, { extraCommands })).toBe(false);
    expect(await listKinds(page)).toEqual([]);
    expect(page.store.getState()).toMatchObject({ undoRuns: [], virtualNow: seconds(2) });
    expect(readNotice(page)).toBe("W must be a whole number from 1 to 3.");
  });

  it("reports an error, and the queue goes on", async () => {
    const page = await createHeadlessPage();
    await Promise.all([intention(() => Promise.reject(new Error("No luck.")))(page), press(page, "killLeader")]);
    expect(readNotice(page)).toBe("That did not work: No luck.");
    expect(await listKinds(page)).toHaveLength(1);
  });

  it("bounds the queue", async () => {
    const page = await createHeadlessPage();
    const release = block(page);
    const apply = vi.fn(async () => undefined);
    const all = Array.from({ length: MAX_WAITING_INTENTIONS + 1 }, () => intention(apply, { isBlind: true })(page));
    expect(readNotice(page)).toMatch(/^Too many actions are waiting/);
    release();
    await Promise.all(all);
    expect(apply).toHaveBeenCalledTimes(MAX_WAITING_INTENTIONS);
  });
});

it("denies the run to an intention whose turn is over", async () => {
  const run = await intention(async (turn) => turn.run)(await createHeadlessPage());
  expect(() => run?.play()).toThrow("the turn is over");
});

it("holds a playing run still for one intention, and leaves a paused run paused", async () => {
  const page = await createHeadlessPage();
  await performStoryAction(page, { kind: "sendCommands", commands: [{ kind: "crash", replicaId: replicaId(2) }] });
  expect(page.store.getState().isPlaying).toBe(false);
  await Promise.all([page.session.setPlaybackRate(100), playRun(page)]);
  await press(page, "powerOff");
  const [, first, second] = (await page.session.inputs()).inputs.commands;
  expect(second?.at).toBe(assertDefined(first, "a crash").at);
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBeGreaterThan(second?.at ?? Infinity));
});

describe("the part of the run after the playhead", () => {
  /** A failover before second 6, seen from second 1. */
  async function openRewoundRun() {
    const page = await createHeadlessPage();
    await Promise.all([press(page, "killLeader"), seekTo(page, seconds(6))]);
    await page.feed.refresh();
    await seekTo(page, seconds(1));
    const readTimeline = async () => {
      await page.feed.refresh();
      const { virtualNow, extent, lanes, isPlaying } = page.store.getState();
      return { virtualNow, end: extent.end, leaderships: lanes.leaderships, marks: lanes.marks, isPlaying };
    };
    const before = await readTimeline();
    expect(before).toMatchObject({ virtualNow: seconds(1), end: seconds(6), leaderships: [{}, {}] });
    return { page, expectRestored: async () => expect(await readTimeline()).toEqual(before) };
  }

  it.each([
    ["a command", (page: HeadlessPage) => press(page, "killLeader")],
    ["a replay", (page: HeadlessPage) => setReplicationMode(page, "leaderless")],
    ["a restart", (page: HeadlessPage) => press(page, "restartRun")],
  ])("returns when %s is undone, also after Redo", async (_, act) => {
    const { page, expectRestored } = await openRewoundRun();
    await Promise.all([act(page), undoRun(page)]);
    await expectRestored();
    await Promise.all([redoRun(page), undoRun(page)]);
    await expectRestored();
  });

  it("returns after a visit to another branch", async () => {
    const { page, expectRestored } = await openRewoundRun();
    await Promise.all([press(page, "killLeader"), undoRun(page)]);
    const visitOtherBranch = () => switchBranch(page, assertDefined(page.store.getState().branches[0], "a branch"));
    await visitOtherBranch();
    await visitOtherBranch();
    await expectRestored();
  });
});
