// What if: a run of its own begins where the lesson stands, only there does a key break anything, and the lesson is back as it was.
import { expect, it, onTestFinished, vi } from "vitest";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import { chapterNames } from "../../../../src/data/course/course.ts";
import { inputsDigest } from "../../../../src/data/scenarios/scenarioOf.ts";
import { playOf } from "../../../../src/view/store/course.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { shownFigure } from "../../../../src/view/ui/course/CourseFigure.tsx";
import { stepWords } from "../../../../src/view/ui/course/CourseWords.tsx";
import { chapterLesson, nameAfter } from "../../../../src/view/ui/course/chapters.ts";
import { nextName } from "../../../../src/view/ui/course/onwards.ts";
import { followRun, giveAnswer, goOn, startChapter } from "../../../../src/view/ui/course/playing.ts";
import {
  areShopsIdle,
  askWhatIf,
  backToChapter,
  freeRunOf,
  goOnWithCommand,
  panelNamedIn,
  pressWhatIf,
  tryGuess,
  tryInRun,
  wakeShops,
} from "../../../../src/view/ui/course/whatIf.ts";
import { everyCase } from "../../../support/cases.ts";
import { begunChapter, lessonNamed } from "../../../support/lessonStops.ts";
import { hurriedClock, type PictureLessPage, pictureLessPage } from "../../../support/pictureLessPage.ts";

const play = ({ store }: PictureLessPage) => playOf(store.getState());

/** A chapter at the first step that is `wanted`. */
async function playedTo(name: string, wanted: "asking" | "over"): Promise<PictureLessPage> {
  const page = await pictureLessPage(hurriedClock);
  const lesson = chapterLesson(name);
  if ("problem" in lesson) throw new Error(lesson.problem);
  onTestFinished(followRun(page));
  await startChapter(page, lesson);
  while (play(page)?.step !== wanted) {
    const step = play(page)?.step;
    if (step === "asking") giveAnswer(page, undefined);
    else goOn(page);
    await vi.waitFor(() => expect(play(page)?.step).not.toBe(step));
  }
  return page;
}

const leaders = ({ store }: PictureLessPage) => store.getState().lanes.leaderships.map(({ replicaId }) => replicaId);

it.runIf(everyCase)("does the first step of what to try, and leads back", async () => {
  const page = await playedTo("who-leads", "over");
  const tryThis = play(page)?.chapter.facts.tryThis;
  await tryInRun(page);
  expect(play(page)).toBeUndefined();
  expect(freeRunOf(page.store.getState())?.about).toBe(tryThis);
  // Nobody compares logs any more: the first to ask leads, and no lesson holds the run.
  await vi.waitFor(() => expect(leaders(page).at(-1)).toBe(2));
  await backToChapter(page);
  await vi.waitFor(() => expect(play(page)).toMatchObject({ step: "over", isChanged: false }));
});

it("breaks nothing in a question, and everything behind X", async () => {
  const page = await playedTo("one-write", "asking");
  const before = await page.session.inputs();
  for (const key of ["k", "p", "h", "g"]) expect(pressWhatIf(page, key)).toBe(true);
  expect(page.store.getState().notice?.text).toMatch(/^X: what if/);
  expect(await page.session.inputs()).toEqual(before);

  pressWhatIf(page, "x");
  await vi.waitFor(() => expect(freeRunOf(page.store.getState())).toBeDefined());
  onTestFinished(goOnWithCommand(page));
  pressWhatIf(page, "k");
  await vi.waitFor(() => expect(leaders(page).length).toBeGreaterThan(1));

  pressWhatIf(page, "x");
  await vi.waitFor(() => expect(play(page)).toMatchObject({ step: "asking", isChanged: false }));
  expect((await page.session.inputs()).at).toBe(before.at);
  // The question has its answer as before.
  giveAnswer(page, 1);
  await vi.waitFor(() => expect(play(page)).toMatchObject({ step: "answered", guesses: [undefined, 1, undefined] }));
});

it("lets idle shops save, and shows the lesson again only when its run is back at the stop", async () => {
  const page = await playedTo("one-write", "over");
  const { session, store } = page;
  const own = store.getState().lesson?.inputs;
  await askWhatIf(page);
  onTestFinished(goOnWithCommand(page));
  expect(areShopsIdle({ ...store.getState(), virtualNow: ZERO })).toBe(false);
  expect(areShopsIdle(store.getState())).toBe(true);
  await wakeShops(page);
  await session.seek(seconds(4));
  await vi.waitFor(() => expect(store.getState().counters?.writesAcknowledged).toBeGreaterThan(3));
  expect(areShopsIdle(store.getState())).toBe(false);

  const shownAt: Promise<unknown>[] = [];
  onTestFinished(store.subscribe((state) => playOf(state) && shownAt.push(session.inputs().then(({ at }) => at))));
  await backToChapter(page);
  const { at, inputs } = await session.inputs();
  expect(await shownAt[0]).toBe(at);
  expect(inputsDigest(inputs)).toBe(own && inputsDigest(own));
});

it("lets no key break the lesson's run while it returns to its stop", async () => {
  const page = await playedTo("one-write", "over");
  await askWhatIf(page);
  const taken = new Set<boolean>();
  const stop = page.store.subscribe((state) => {
    if (playOf(state) === undefined) taken.add(pressWhatIf(page, "k"));
  });
  await backToChapter(page);
  stop();
  expect([...taken]).toEqual([true]);
  const { inputs } = await page.session.inputs();
  expect(inputsDigest(inputs)).toBe(inputsDigest(lessonNamed("one-write").inputs));
});

it("shows no figure of a scene before the facts of its stop are there", async () => {
  const lesson = lessonNamed("forty-orders");
  const course = { ...(await begunChapter(lesson)), at: 2, step: "said" as const };
  const state = { ...createViewStore().getState(), lesson, course };
  const figureUpTo = (end: number) => shownFigure({ ...state, travelled: { ...state.travelled, end: seconds(end) } });
  expect([figureUpTo(0.6), figureUpTo(11)?.of]).toEqual([undefined, "lost"]);
});

function trialsOf(page: PictureLessPage) {
  const left = play(page);
  return left?.chapter.scenes[left.at]?.ask?.wrong?.flatMap(({ trial }) => trial ?? []) ?? [];
}

it("plays a wrong guess to its outcome, says what has come of it, and leads back to the chapter", async () => {
  const page = await playedTo("far-copy", "asking");
  const [asked, [trial]] = [play(page), trialsOf(page)];
  if (trial === undefined) throw new Error("Nothing can be tried.");
  const said = (at: number) =>
    vi.waitFor(() => {
      const now = play(page);
      expect(now).toMatchObject({ at, step: "said" });
      return now && stepWords(now).title;
    });
  await tryGuess(page, trial);
  expect(await said(0)).toBe("Back to the question, with a change: make it wait for r3 too.");
  goOn(page);
  goOn(page);
  expect(await said(1)).toMatch(/^Now the shop waits 18\d ms/);
  expect(page.store.getState().config?.cluster.mode).toBe("synchronous");
  goOn(page);
  await vi.waitFor(() => {
    expect(play(page)).toMatchObject({ chapter: asked?.chapter, step: "asking" });
    expect(page.store.getState().config?.cluster.mode).toBe("quorum");
  });
});

it("tries a guess in a free run where the lesson says nothing of its outcome", async () => {
  const page = await playedTo("one-write", "asking");
  const trials = trialsOf(page);
  expect(trials.length).toBeGreaterThan(0);
  for (const { say, actions } of trials) {
    await tryGuess(page, { say, actions });
    expect(freeRunOf(page.store.getState())?.about).toBe(say);
    expect(page.store.getState().undoRuns.length).toBeGreaterThan(0);
    expect(page.store.getState().notice).toBeUndefined();
    await backToChapter(page);
    await vi.waitFor(() => expect(play(page)?.step).toBe("asking"));
  }
});

it("knows the next chapter of each, and none behind the last", () => {
  expect(chapterNames.map(nameAfter)).toEqual([...chapterNames.slice(1), undefined]);
  expect(nameAfter("a lesson of one's own")).toBeUndefined();
  expect(nextName({ lesson: undefined })).toBeUndefined();
});

it("opens the panel that a chapter sends to", () => {
  expect(panelNamedIn("Save an item under Write, and see who has it.")).toBe("write");
  expect(panelNamedIn("Kill r2.")).toBeUndefined();
});
