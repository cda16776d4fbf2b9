// A chapter over a real run: it stops where its plan says, shows nothing before the guess, and goes back as it came.
import { expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { currentLeader } from "../../../../src/view/store/clusterShape.ts";
import { answerOf, type CourseStep, goalOf, playOf, sceneOf } from "../../../../src/view/store/course.ts";
import { actionById } from "../../../../src/view/ui/actions.ts";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { followRun, giveAnswer, goBack, goOn, startChapter } from "../../../../src/view/ui/course/playing.ts";
import { performAction } from "../../../../src/view/ui/performAction.ts";
import { hurriedClock, type PictureLessPage, pictureLessPage } from "../../../support/pictureLessPage.ts";

async function begun(): Promise<PictureLessPage> {
  const page = await pictureLessPage();
  const lesson = chapterLesson("who-leads");
  if ("problem" in lesson) throw new Error(lesson.problem);
  onTestFinished(followRun(page));
  const scenes = lesson.chapter.scenes.map((scene) => ({ ...scene, speed: 100 }));
  await startChapter(page, { ...lesson, speed: 100, chapter: { ...lesson.chapter, scenes } });
  return page;
}

/** Waits for a step, and for the run to stand where it belongs. */
async function standsAt({ store }: PictureLessPage, scene: number, step: CourseStep) {
  return await vi.waitFor(() => {
    const state = store.getState();
    const play = playOf(state);
    expect(play).toMatchObject({ at: scene, step });
    expect(state).toMatchObject({ playing: false, virtualNow: play && goalOf(play) });
    return play;
  });
}

it("says, asks, shows the outcome and ends with a sentence to take home", async () => {
  const page = await begun();
  const first = await standsAt(page, 0, "said");
  const asked = first?.chapter.scenes.findIndex(({ ask }) => ask !== undefined) ?? 0;
  for (let scene = 0; scene < asked; scene += 1) {
    const play = await standsAt(page, scene, "said");
    expect(play && sceneOf(play)?.ask).toBeUndefined();
    goOn(page);
  }
  const asking = await standsAt(page, asked, "asking");
  // Neither the next step nor the transport gets past the question.
  goOn(page);
  await page.session.play();
  expect((await page.session.pull()).playing).toBe(false);
  await performAction(actionById("compare"), page);
  expect(page.store.getState()).toMatchObject({
    dialog: undefined,
    notice: { text: expect.stringMatching(/^That would answer/) },
  });
  giveAnswer(page, 2);
  const answered = await standsAt(page, asked, "answered");
  await performAction(actionById("compare"), page);
  expect(page.store.getState().dialog).toEqual({ kind: "compare" });
  expect(answered?.guesses[asked]).toBe(2);
  const truth = answered && answerOf(answered);
  expect(currentLeader(page.store.getState().replicas)?.replicaId).toBe(truth?.value);

  goBack(page);
  await standsAt(page, asked, "asking");
  expect(asking && goalOf(asking)).toBe(page.store.getState().virtualNow);
  giveAnswer(page, undefined);
  await standsAt(page, asked, "answered");
  goOn(page);
  await standsAt(page, asked + 1, "said");
  goOn(page);
  await vi.waitFor(() => expect(playOf(page.store.getState())?.step).toBe("over"));
});

it("goes back in the run where the next scene stands before the last", async () => {
  const page = await pictureLessPage();
  const lesson = chapterLesson("who-leads");
  if ("problem" in lesson) throw new Error(lesson.problem);
  onTestFinished(followRun(page));
  const [scene] = lesson.chapter.scenes;
  if (scene === undefined) throw new Error("It has no scene.");
  const scenes = [seconds(6), seconds(3)].map((at) => ({ ...scene, at, speed: 100 }));
  await startChapter(page, { ...lesson, speed: 100, chapter: { ...lesson.chapter, scenes } });
  await standsAt(page, 0, "said");
  goOn(page);
  await standsAt(page, 1, "said");
});

it("goes to its stop once, however often a person presses on the way", async () => {
  const page = await begun();
  await standsAt(page, 0, "said");
  goOn(page);
  await vi.waitFor(() => expect(playOf(page.store.getState())?.step).toBe("coming"));
  const seek = vi.spyOn(page.session, "seek");
  for (let press = 0; press < 5; press += 1) goOn(page);
  await standsAt(page, 1, "asking");
  expect(seek.mock.calls.length).toBeLessThanOrEqual(1);
});

it("stops at its first scene though the run has passed it since the last frame", async () => {
  const page = await pictureLessPage(hurriedClock);
  const lesson = chapterLesson("one-write");
  if ("problem" in lesson) throw new Error(lesson.problem);
  const hold = page.session.hold.bind(page.session);
  vi.spyOn(page.session, "hold").mockImplementationOnce(async (at) => {
    const early = { ...(await page.session.pull()), virtualNow: seconds(0.1), playing: true };
    await vi.waitFor(async () => expect((await page.session.pull()).virtualNow).toBeGreaterThan(at ?? 0));
    vi.spyOn(page.frames, "latest", "get").mockReturnValueOnce(early).mockReturnValueOnce(early);
    await hold(at);
  });
  await startChapter(page, lesson);
  expect(playOf(page.store.getState())?.at).toBe(0);
  await vi.waitFor(async () => {
    expect(await page.session.pull()).toMatchObject({ playing: false, virtualNow: seconds(1) });
  });
});
