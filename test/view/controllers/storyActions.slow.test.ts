// Follows the guided tour in a real run by pressing only the story's buttons.

import { describe, expect, it, vi } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { withQuorumAtFault } from "../../../src/view/controllers/replication/quorumReplay.ts";
import { redoRun, undoRun } from "../../../src/view/controllers/runLifecycle.ts";
import { performStoryAction } from "../../../src/view/controllers/storyActions.ts";
import { type Story, selectStory } from "../../../src/view/narration/selectStory.ts";
import { createRunInputs } from "../../../src/view/store/runInputs.ts";
import { listModeResults } from "../../../src/view/store/writes/modeResults.ts";
import { isLongSuite } from "../../support/cases.ts";
import { createHeadlessPage, type HeadlessPage } from "../../support/headlessPage.ts";
import { advanceBy, currentStory, seekAndWait } from "../../support/pagePlayback.ts";

/** Advances until the story has a button, then checks that the story stays the same. */
async function waitForButton(page: HeadlessPage): Promise<Story> {
  for (let tries = 0; tries < 40; tries += 1) {
    await advanceBy(page, millis(200));
    if (currentStory(page).button !== undefined) break;
  }
  const asked = currentStory(page);
  await advanceBy(page, millis(600));
  expect(currentStory(page)).toEqual(asked);
  return asked;
}

/** Presses the story's button and applies the updates that the UI would make. */
async function press(page: HeadlessPage, { button }: Story): Promise<void> {
  const { session, store } = page;
  if (button === undefined) throw new Error("there is no button");
  await performStoryAction(page, button.action);
  await session.pause();
  // In the app, the conflict rule view records that it was seen.
  if (button.action.kind === "compareRules") store.patchState({ seenConflictAt: store.getState().conflict?.at });
  if (button.action.kind !== "search") return;
  const { query } = store.getState();
  if (query.vector === undefined) throw new Error("nothing was asked");
  store.patchState({ comparison: await session.query("search", query.vector, 5) });
}

/** Who is elected depends on when a button is pressed. */
function maskReplicaNames(words: string): string {
  return words
    .replace(/\br\d\b/g, "r#")
    .replace(/^\d+ acknowledged writes? (?:was|were) lost/, "# acknowledged writes were lost");
}

const GUIDED_TOUR: readonly (readonly [sentence: string, button: string])[] = [
  ["Three replicas hold the same vectors.", "Kill the leader"],
  ["r# is the new leader. Nothing was lost.", "Restart r#"],
  ["r# is back and has caught up.", "Switch to asynchronous"],
  ["r# now acknowledges writes immediately.", "Isolate r#"],
  ["r# is isolated but still acknowledges writes.", "Heal the network"],
  ["# acknowledged writes were lost.", "Replay with a quorum of 2"],
  ["Nothing is lost, but r#'s client must wait.", "Search on r#"],
  ["r# is serving stale data without knowing it.", "Heal the network"],
  ["The partition has healed. Nothing was lost.", "Switch to leaderless"],
  ["There is no leader. Any replica accepts writes.", "Write on both sides"],
  ["One shoe has two conflicting versions.", "See who can find it"],
  ["You have finished the tour.", "Open the lessons"],
];

describe("story buttons", () => {
  it("lead through the whole tour, with one undo step each", async () => {
    const page = await createHeadlessPage();
    const { store } = page;
    await seekAndWait(page, seconds(5));
    for (const [sentence, button] of GUIDED_TOUR) {
      const story = await waitForButton(page);
      expect([story.headline, story.button?.label ?? ""].map(maskReplicaNames)).toEqual([sentence, button]);
      if (button !== GUIDED_TOUR.at(-1)?.[1]) await press(page, story);
    }
    // Two buttons replayed the run, and each saved the previous run as a branch.
    expect(store.getState().branches.map(({ name }) => name)).toEqual(["First run", "Replay with a quorum of 2"]);
    // Neither replay makes asynchronous mode look harmless.
    expect(listModeResults(store.getState()).find(({ mode }) => mode === "asynchronous")?.lost).toBeGreaterThan(0);
    // Kill, restart, asynchronous, isolate, heal, replay, heal, leaderless, conflict. A search is not an undo step.
    expect(store.getState().undoRuns).toHaveLength(9);
    await undoRun(page);
    await undoRun(page);
    await undoRun(page);
    await undoRun(page);
    await vi.waitFor(() =>
      expect(selectStory(store.getState()).headline).toMatch(/acknowledged writes? (?:was|were) lost/),
    );
  });

  it.runIf(isLongSuite)("lead through the same tour if the user waits a minute at each step", async () => {
    const page = await createHeadlessPage();
    await seekAndWait(page, seconds(5));
    for (const expected of GUIDED_TOUR) {
      await waitForButton(page);
      for (const span of [1, 1, 2, 56]) {
        await advanceBy(page, seconds(span));
        const { headline, button } = currentStory(page);
        expect([headline, button?.label ?? ""].map(maskReplicaNames)).toEqual(expected);
      }
      await press(page, currentStory(page));
    }
  });

  it("open dialogs and explanations, end the script and resume playback", async () => {
    const page = await createHeadlessPage();
    const { store, session } = page;
    await seekAndWait(page, seconds(2));
    await performStoryAction(page, { kind: "open", dialog: "lessons" });
    expect(store.getState().dialog).toEqual({ kind: "lessons" });
    const question = { kind: "fact", at: seconds(1), sequence: 1 } as const;
    await performStoryAction(page, { kind: "why", question });
    expect(store.getState().why).toEqual(question);
    const { inputs } = await session.inputs();
    const later: TimedCommand = { at: seconds(60), command: { kind: "crash", replicaId: replicaId(1) }, script: true };
    await session.open({ ...inputs, commands: [later] }, seconds(2));
    await performStoryAction(page, { kind: "endScript" });
    expect((await session.inputs()).inputs.commands).toEqual([]);
    await performStoryAction(page, { kind: "play" });
    await vi.waitFor(() => expect(store.getState().isPlaying).toBe(true));
  });

  it("announce a speed change, which undo reverts", async () => {
    const page = await createHeadlessPage();
    const { store, session } = page;
    const runsAt = (rate: number) => vi.waitFor(() => expect(store.getState().playbackRate).toBe(rate));
    await session.setPlaybackRate(0.05);
    await runsAt(0.05);
    await performStoryAction(page, {
      kind: "sendCommands",
      commands: [{ kind: "isolate", replicaId: replicaId(1) }],
      playsRealTime: true,
    });
    expect(store.getState().notice).toMatchObject({
      text: "Switched to real speed. This would take too long in slow motion.",
      action: "undo",
    });
    await runsAt(1);
    await undoRun(page);
    await runsAt(0.05);
    await redoRun(page);
    await runsAt(1);
    // Undoing an action that did not change the speed keeps the user's speed.
    await performStoryAction(page, { kind: "sendCommands", commands: [{ kind: "heal" }] });
    await session.setPlaybackRate(0.5);
    await runsAt(0.5);
    await undoRun(page);
    await vi.waitFor(() => expect(store.getState().notice?.text).toMatch(/^Undone/));
    await runsAt(0.5);
  });

  it("report when there is no fault to replay", async () => {
    const page = await createHeadlessPage();
    await performStoryAction(page, { kind: "replayWithQuorum", at: seconds(1), quorumSize: 2 });
    expect(page.store.getState().notice?.text).toMatch(/^There is no partition or crash to replay/);
  });
});

describe("replaying a fault with a larger quorum", () => {
  const crash = { kind: "crash", replicaId: replicaId(1) } as const;
  const own = { at: seconds(6), command: crash };
  const heal: TimedCommand = { at: seconds(9), command: { kind: "heal" } };
  const scripted: TimedCommand = { at: seconds(20), command: { kind: "heal" }, script: true };
  const inputs = { ...createRunInputs(defaultRun(1)), commands: [own, heal, scripted] };

  it("sets the quorum just before the fault and drops the user's later commands", () => {
    const at = seconds(6);
    expect(withQuorumAtFault(inputs, at, 2)?.commands).toEqual([
      { at, command: { kind: "setMode", mode: "quorum" } },
      { at, command: { kind: "setQuorum", writeQuorum: 2, readQuorum: 2 } },
      own,
      scripted,
    ]);
  });

  it("returns undefined unless the user caused a fault at that time", () => {
    expect(withQuorumAtFault(inputs, seconds(7), 2)).toBeUndefined();
    expect(withQuorumAtFault({ ...inputs, commands: [{ ...own, script: true }] }, seconds(6), 2)).toBeUndefined();
  });
});
