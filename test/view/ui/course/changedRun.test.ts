// A person acts in the middle of a chapter: what it says afterwards is true of the run as it is then.
import { expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { toMillis } from "../../../../src/base/units.ts";
import { answerWords, isExplained } from "../../../../src/data/scenarios/answers.ts";
import { undoRun } from "../../../../src/view/page/runChanges.ts";
import { tryCommand } from "../../../../src/view/page/tryCommand.ts";
import { answerOf, goalOf, playOf, sceneQuestion } from "../../../../src/view/store/course.ts";
import { stepWords } from "../../../../src/view/ui/course/CourseWords.tsx";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { followRun, giveAnswer, goOn, restoreRun, startChapter } from "../../../../src/view/ui/course/playing.ts";
import { everyCase } from "../../../support/cases.ts";
import { type PictureLessPage, pictureLessPage } from "../../../support/pictureLessPage.ts";

const play = ({ store }: PictureLessPage) => playOf(store.getState());

async function stands(page: PictureLessPage, step: string, isChanged = false) {
  await vi.waitFor(() => {
    const state = page.store.getState();
    expect(playOf(state)).toMatchObject({ step, isChanged });
    const there = playOf(state);
    expect(state).toMatchObject({ playing: false, virtualNow: there && goalOf(there) });
  });
}

/** A chapter at its first question. */
async function asked(name: string): Promise<PictureLessPage> {
  const page = await pictureLessPage();
  const lesson = chapterLesson(name);
  if ("problem" in lesson) throw new Error(lesson.problem);
  onTestFinished(followRun(page));
  await startChapter(page, lesson);
  while (play(page)?.step !== "asking") {
    if (play(page)?.step === "coming") goOn(page);
    await vi.waitFor(() => expect(play(page)?.step).toMatch(/^(said|asking)$/));
    if (play(page)?.step === "said") goOn(page);
  }
  await stands(page, "asking");
  return page;
}

function truthOf(page: PictureLessPage) {
  const there = play(page);
  const [question, truth] = [there && sceneQuestion(there), there && answerOf(there)];
  if (there === undefined || question === undefined || truth === undefined) throw new Error("There is no question.");
  return { there, question, truth };
}

it("answers for the run as it is once its mode is changed at the question", async () => {
  const page = await asked("far-copy");
  const before = truthOf(page).truth.value;
  await tryCommand(page, { kind: "setMode", mode: "synchronous" });
  await stands(page, "asking", true);
  giveAnswer(page, before);
  await vi.waitFor(() => expect(play(page)?.step).toBe("watching"));
  goOn(page);
  await stands(page, "answered", true);
  const { there, question, truth } = truthOf(page);
  expect(truth.value).toBeGreaterThan(before + 100);
  const [write] = page.store.getState().lanes.writes;
  expect(write && toMillis(write.latency)).toBe(truth.value);
  // The lesson's own sentence says that two copies were enough.
  expect(isExplained(question, truth)).toBe(false);
  expect(stepWords(there).title).toBe(`In this run the answer is: ${answerWords(question, truth)}.`);
});

it.runIf(everyCase)(
  "leaves out a question that has no answer any more, and asks again in the run of before",
  async () => {
    const page = await asked("who-leads");
    const before = truthOf(page).truth;
    const kill = () => tryCommand(page, { kind: "crash", replicaId: replicaId(before.value) });
    await kill();
    // Nobody is left who could lead.
    await stands(page, "said", true);
    const isAlive = page.store.getState().replicas.find((one) => one.replicaId === before.value)?.alive;
    expect(isAlive).toBe(false);
    await undoRun(page);
    await stands(page, "asking");
    expect(truthOf(page).truth).toEqual(before);
    // An opened run would go on for ever: the question still holds it.
    await page.session.play();
    expect((await page.session.pull()).playing).toBe(false);

    await kill();
    // Nobody is left who could lead.
    await stands(page, "said", true);
    await restoreRun(page);
    await stands(page, "asking");
    expect(truthOf(page).truth).toEqual(before);
  },
);
