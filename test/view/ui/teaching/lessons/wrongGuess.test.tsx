// Checks what a student sees after a wrong guess, and while the run that tests the guess opens.
import { act, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { explainWrongGuess, formatAnswerExplanation } from "../../../../../src/data/scenarios/lessons/lessonAnswers.ts";
import LessonPlayer from "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { tryGuess } from "../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

const scenario = lessonNamed("one-write");
const question = assertDefined(scenario.lesson.scenes[1]?.ask, "the question");
const WRONG_GUESS = 2;

async function renderWrongGuess() {
  const { lessonProgress, frame } = await (await lessonStops(scenario)).stopAt(1, "answered");
  const truth = assertDefined(lessonProgress.plan[1]?.answer, "the answer");
  const { store, services } = await renderPart(<LessonPlayer />, { frame, shows: "plain" });
  act(() => store.patchState({ scenario, lessonProgress: { ...lessonProgress, guesses: [undefined, WRONG_GUESS] } }));
  await screen.findByText("Your guess: three");
  return { services, truth, reason: assertDefined(explainWrongGuess(question, truth, WRONG_GUESS), "the reason") };
}

it("adds the reason why a guess is wrong to the main explanation", async () => {
  const { truth, reason } = await renderWrongGuess();
  const heading = document.querySelector(".lesson-title");
  expect(heading?.textContent).toBe(formatAnswerExplanation(question, truth));
  expect(heading?.nextElementSibling?.textContent).toBe(`${reason.fact} ${reason.cost}`);
});

it("shows progress while a guess's run opens, ignores a second press, and returns if the run fails", async () => {
  const { services: page, reason } = await renderWrongGuess();
  let fail = (_error: Error): void => undefined;
  const planScenes = vi.fn(
    () =>
      new Promise<never>((_resolve, reject) => {
        fail = reject;
      }),
  );
  const services = { ...page, planScenes };
  const trial = assertDefined(reason.trial, "the trial");
  act(() => void tryGuess(services, trial));
  await tryGuess(services, trial);
  await vi.waitFor(() => expect(planScenes).toHaveBeenCalled());
  expect(screen.getByRole("heading", { name: "Preparing the replay…" })).toBeVisible();
  expect(screen.getByRole("progressbar", { name: "Computing the run" })).toBeVisible();
  await act(async () => fail(new Error("The worker has stopped.")));
  expect(await screen.findByText("Your guess: three")).toBeVisible();
  expect(planScenes).toHaveBeenCalledTimes(1);
});
