// At home a missed guess is followed by the same idea in another run, and the chapter goes on behind it.
import { expect, it, onTestFinished, vi } from "vitest";
import { answerOf, playOf, sceneQuestion } from "../../../../src/view/store/course.ts";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { askAnother } from "../../../../src/view/ui/course/onwards.ts";
import { followRun, giveAnswer, goOn, startChapter } from "../../../../src/view/ui/course/playing.ts";
import { tryGuess } from "../../../../src/view/ui/course/whatIf.ts";
import { pictureLessPage } from "../../../support/pictureLessPage.ts";

it("asks about another run, and goes on with the next scene of the chapter", async () => {
  const page = await pictureLessPage();
  onTestFinished(followRun(page));
  const lesson = chapterLesson("one-write");
  if ("problem" in lesson) throw new Error(lesson.problem);
  const play = () => playOf(page.store.getState());
  const stands = (expected: object) => vi.waitFor(() => expect(play()).toMatchObject(expected));
  await startChapter(page, lesson, { at: 1, step: "answered", guesses: [undefined, 2] });
  await stands({ at: 1, step: "answered" });
  const before = play();

  await askAnother(page);
  await vi.waitFor(() => expect(page.store.getState().lesson?.name).toBe("again/one-write"));
  goOn(page);
  await stands({ at: 0, step: "asking" });
  giveAnswer(page, 0);
  await stands({ step: "watching" });
  goOn(page);
  await stands({ at: 0, step: "answered" });
  const other = play();
  expect(other && answerOf(other)?.value).not.toBe(before && answerOf(before)?.value);

  // The run that tries the guess leads back to this answer, and that still leads back to the chapter.
  const trial = other && sceneQuestion(other)?.wrong?.[0]?.trial;
  if (trial === undefined) throw new Error("The wrong guess has no run.");
  await tryGuess(page, trial);
  for (const at of [0, 1]) {
    await stands({ at });
    if (play()?.step === "coming") goOn(page);
    await stands({ at, step: "said" });
    goOn(page);
  }
  await stands({ at: 0, step: "answered", guesses: [0] });

  goOn(page);
  await stands({ at: 2, step: "said", guesses: [undefined, 2, undefined] });
  expect(page.store.getState().lesson?.name).toBe("one-write");
});
