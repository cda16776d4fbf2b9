// Checks that the class sees an explanation of its most popular wrong answer.
import { expect, it, vi } from "vitest";
import {
  isLectureId,
  resolvePresenterAction,
  type VoteCounts,
} from "../../../../../src/view/store/lessons/lectureState.ts";
import { createViewStore } from "../../../../../src/view/store/viewStore.ts";
import { buildLectureView } from "../../../../../src/view/ui/teaching/presenter/lectureView.ts";
import { handlePresenterInput } from "../../../../../src/view/ui/teaching/presenter/presenterActions.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { initialLessonProgress, lessonNamed } from "../../../../support/lessonStops.ts";

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");
const begun = { id, isBlack: false, beganAt: 0, timedLesson: undefined, timetableStart: undefined };

/** Returns the view state after the question in a lesson's second scene has been revealed. */
async function answered(name: string, first: VoteCounts, second?: VoteCounts) {
  const scenario = lessonNamed(name);
  const lessonProgress = { ...(await initialLessonProgress(scenario)), sceneIndex: 1, step: "answered" as const };
  const lecture = {
    ...begun,
    votes: { [`${name} 1`]: { first, second, talkingSince: undefined, isExplained: true } },
  };
  return { ...createViewStore().getState(), scenario, lessonProgress, lecture };
}

it.each([
  ["one-write", [5, 60, 9], undefined, /^9 said “three”\. The order was acknowledged before it reached r3/, /kill r3/],
  ["one-write", [5, 13, 55], [7, 60, 6], /^7 said “one”\. The client heard nothing/, /skip waiting/],
  ["far-copy", [10, 5, 40], undefined, /^40 said “200 ms or more”\. A round trip to r3/, /wait for r3/],
  ["six-seconds", [18, 13, 4, 2], undefined, /^18 said curve 1\. The oldest missing write/, /keep r3 isolated/],
])(
  "%s: explains the most popular wrong answer for first vote %j and second vote %j",
  async (name, first, second, refutation, trial) => {
    const state = await answered(name, first, second);
    expect(buildLectureView(state)).toMatchObject({
      refutation: expect.stringMatching(refutation),
      trial: expect.stringMatching(trial),
    });
    expect(resolvePresenterAction(state, "try")).toBe("tryMistake");
  },
);

it("explains nothing if nobody was wrong, or before the answer and its view are shown", async () => {
  const none = { refutation: "", trial: "" };
  expect(buildLectureView(await answered("one-write", [0, 70, 0]))).toMatchObject(none);
  const state = await answered("one-write", [5, 13, 55]);
  const asking = { ...state, lessonProgress: { ...state.lessonProgress, step: "asking" as const } };
  expect(buildLectureView(asking)).toMatchObject(none);
  expect(resolvePresenterAction(asking, "try")).toBe("wait");
  expect(buildLectureView({ ...state, isAwaitingView: true })).toMatchObject({ ...none, more: "Watch." });
});

it("shows the explanation only to the lecturer if no votes were counted", async () => {
  expect(buildLectureView(await answered("one-write", []))).toMatchObject({
    refutation: "",
    trial: expect.stringMatching(/kill r3/),
    notes: expect.stringContaining("If students say “three”: The order was acknowledged"),
  });
});

it("gives the explanation its own step, which keeps the main explanation and which Back undoes", async () => {
  const page = await createHeadlessPage();
  const { scenario, lessonProgress, lecture } = await answered("one-write", [5, 60, 9]);
  page.store.patchState({ scenario, lessonProgress, lecture });
  const explained = buildLectureView(page.store.getState());
  handlePresenterInput(page, "back");
  expect(buildLectureView(page.store.getState())).toMatchObject({
    title: explained?.title,
    more: "60 of 74 got it right.",
    refutation: "",
    coming: explained?.refutation,
  });
  handlePresenterInput(page, "next");
  await vi.waitFor(() => expect(buildLectureView(page.store.getState())).toEqual(explained));
});
