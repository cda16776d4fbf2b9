// The way through the stories, pressing nothing but their buttons: in the real run, from the first sentence to the lessons.
import { describe, expect, it, vi } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { after, type Micros, millis, seconds } from "../../../src/base/units.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config.ts";
import { redoRun, undoRun } from "../../../src/view/page/runChanges.ts";
import { withCopies } from "../../../src/view/page/sameAgain.ts";
import { takeStep } from "../../../src/view/page/steps.ts";
import { freshRun } from "../../../src/view/store/runChange.ts";
import { type Story, storyOf } from "../../../src/view/words/story.ts";
import { type PictureLessPage, pictureLessPage } from "../../support/pictureLessPage.ts";

async function untilShown({ store }: PictureLessPage, at: Micros): Promise<void> {
  await vi.waitFor(() => {
    const { virtualNow, playing } = store.getState();
    expect({ virtualNow, playing }).toEqual({ virtualNow: at, playing: false });
  });
}

/** Shows the run at `at`, standing still, and resolves once the store knows it. */
async function standAt(page: PictureLessPage, at: Micros): Promise<void> {
  await page.session.seek(at);
  await untilShown(page, at);
}

/** Lets `span` pass, and resolves once the store knows it. */
async function goOnFor(page: PictureLessPage, span: Micros): Promise<void> {
  const at = after((await page.session.ask("hashNow")).at, span);
  await page.session.runTo(at);
  await untilShown(page, at);
}

/** The story, as it is told while time goes on. */
function told({ store }: PictureLessPage): Story {
  return storyOf({ ...store.getState(), playing: true });
}

/** Lets time go on until there is a button, and a while longer: what it says stays. */
async function untilAsked(page: PictureLessPage): Promise<Story> {
  for (let tries = 0; tries < 40; tries += 1) {
    await goOnFor(page, millis(200));
    if (told(page).step !== undefined) break;
  }
  const asked = told(page);
  await goOnFor(page, millis(600));
  expect(told(page)).toEqual(asked);
  return asked;
}

/** Presses the button of the story, and waits until the page knows what came of it. */
async function press(page: PictureLessPage, { step }: Story): Promise<void> {
  const { session, store } = page;
  if (step === undefined) throw new Error("there is no button");
  await takeStep(page, step.action);
  await session.pause();
  // The picture of the rules notes that it was seen.
  if (step.action.kind === "compareRules") store.setState({ seenConflict: store.getState().conflict?.at });
  if (step.action.kind !== "search") return;
  const { question } = store.getState();
  if (question.vector === undefined) throw new Error("nothing was asked");
  store.setState({ comparison: await session.ask("search", question.vector, 5) });
}

/** Who is elected depends on when a button is pressed. */
function unnamed(words: string): string {
  return words
    .replace(/\br\d\b/g, "r#")
    .replace(/^\d+ saved changes? (?:is|are) gone: only r# had (?:it|them)/, "# are gone: only r# had them");
}

const WAY: readonly (readonly [sentence: string, button: string])[] = [
  ["Three servers keep the same data.", "Kill the leader"],
  ["r# took over. Nothing is lost.", "Start r# again"],
  ["r# is back, and gets what it missed.", "Say “saved” at once"],
  ["r# says “saved” before others have a copy.", "Cut r# off"],
  ["r# is cut off, and still says “saved”.", "Heal the network"],
  ["# are gone: only r# had them.", "Same cut, wait for 2 copies"],
  ["Nothing is lost. r# cannot say “saved”.", "Search on r#"],
  ["r# answers with old data, and cannot know it.", "Heal the network"],
  ["The network is whole, and nothing is lost.", "Let every server take them"],
  ["Every server takes changes. Nobody leads.", "Change it on both sides"],
  ["One shoe, two texts.", "See who finds it"],
  ["That was the story.", "Open the lessons"],
];

describe("the buttons of the stories", () => {
  it("lead from the first sentence to the end, and each step is taken back as one", async () => {
    const page = await pictureLessPage();
    const { store } = page;
    await standAt(page, seconds(5));
    for (const [sentence, button] of WAY) {
      const story = await untilAsked(page);
      expect([story.sentence, story.step?.label ?? ""].map(unnamed)).toEqual([sentence, button]);
      if (button !== WAY.at(-1)?.[1]) await press(page, story);
    }
    // Two of them opened the run anew: what was left is there still.
    expect(store.getState().branches.map(({ name }) => name)).toEqual(["First run", "The same with 2 copies"]);
    // Kill, start, at once, cut, heal, same cut, heal, no leader, the shoe: a search is no deed.
    expect(store.getState().undoRuns).toHaveLength(9);
    await undoRun(page);
    await undoRun(page);
    await undoRun(page);
    await undoRun(page);
    await vi.waitFor(() => expect(storyOf(store.getState()).sentence).toMatch(/gone: only r\d had/));
  });

  it("look at things, and end what goes on by itself", async () => {
    const page = await pictureLessPage();
    const { store, session } = page;
    await standAt(page, seconds(2));
    await takeStep(page, { kind: "open", dialog: "lessons" });
    expect(store.getState().dialog).toEqual({ kind: "lessons" });
    const question = { kind: "fact", at: seconds(1), sequence: 1 } as const;
    await takeStep(page, { kind: "why", question });
    expect(store.getState().why).toEqual(question);
    const { inputs } = await session.inputs();
    const later: TimedCommand = { at: seconds(60), command: { kind: "crash", replicaId: replicaId(1) }, script: true };
    await session.open({ ...inputs, commands: [later] }, seconds(2));
    await takeStep(page, { kind: "endScript" });
    expect((await session.inputs()).inputs.commands).toEqual([]);
    await takeStep(page, { kind: "play" });
    await vi.waitFor(() => expect(store.getState().playing).toBe(true));
  });

  it("say so when they change the speed, and give it back when they are undone", async () => {
    const page = await pictureLessPage();
    const { store, session } = page;
    const runsAt = (rate: number) => vi.waitFor(() => expect(store.getState().playbackRate).toBe(rate));
    await session.setPlaybackRate(0.05);
    await runsAt(0.05);
    await takeStep(page, { kind: "give", commands: [{ kind: "isolate", replicaId: replicaId(1) }], isReal: true });
    expect(store.getState().notice).toMatchObject({
      text: "Time runs at real speed now. At slow speed this would take long.",
      offers: "undo",
    });
    await runsAt(1);
    await undoRun(page);
    await runsAt(0.05);
    await redoRun(page);
    await runsAt(1);
    // What changes no speed leaves the one that a person has chosen.
    await takeStep(page, { kind: "give", commands: [{ kind: "heal" }] });
    await session.setPlaybackRate(0.5);
    await runsAt(0.5);
    await undoRun(page);
    await vi.waitFor(() => expect(store.getState().notice?.text).toMatch(/^Undone/));
    await runsAt(0.5);
  });

  it("say so where there is nothing to be done again", async () => {
    const page = await pictureLessPage();
    await takeStep(page, { kind: "again", at: seconds(1), copies: 2 });
    expect(page.store.getState().notice?.text).toMatch(/^Nothing was cut or killed then/);
  });
});

describe("the same once more with more copies", () => {
  const crash = { kind: "crash", replicaId: replicaId(1) } as const;
  const own = { at: seconds(6), command: crash };
  const heal: TimedCommand = { at: seconds(9), command: { kind: "heal" } };
  const scripted: TimedCommand = { at: seconds(20), command: { kind: "heal" }, script: true };
  const inputs = { ...freshRun(defaultRun(1)), commands: [own, heal, scripted] };

  it("sets the copies right before it, and leaves out what the person did later", () => {
    const at = seconds(6);
    expect(withCopies(inputs, at, 2)?.commands).toEqual([
      { at, command: { kind: "setMode", mode: "quorum" } },
      { at, command: { kind: "setQuorum", writeQuorum: 2, readQuorum: 2 } },
      own,
      scripted,
    ]);
  });

  it("is nothing where the script did it, or nobody", () => {
    expect(withCopies(inputs, seconds(7), 2)).toBeUndefined();
    expect(withCopies({ ...inputs, commands: [{ ...own, script: true }] }, seconds(6), 2)).toBeUndefined();
  });
});
