// A class gets the refutation of the wrong answer that it gave most often.
import { expect, it } from "vitest";
import { type Count, effectOfPress, isLectureId } from "../../../../src/view/store/presenting.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { lectureOf } from "../../../../src/view/ui/present/lecture.ts";
import { begunChapter, lessonNamed } from "../../../support/lessonStops.ts";

const lecture = "lecture-1";
if (!isLectureId(lecture)) throw new Error("That should be an id.");
const begun = { lecture, isBlack: false, began: 0, chapter: undefined, course: undefined };

/** The page after the answer to the question in the second scene of a chapter. */
async function answered(name: string, first: Count, second?: Count) {
  const lesson = lessonNamed(name);
  const course = { ...(await begunChapter(lesson)), at: 1, step: "answered" as const };
  const presenting = { ...begun, votes: { [`${name} 1`]: { first, second, talkingSince: undefined } } };
  return { ...createViewStore().getState(), lesson, course, presenting };
}

it.each([
  ["one-write", [5, 60, 9], undefined, /^9 said “three”\. The shop heard “saved” before r3/, /kill r3/],
  ["one-write", [5, 13, 55], [7, 60, 6], /^7 said “one”\. The shop heard nothing/, /alone/],
  ["far-copy", [10, 5, 40], undefined, /^40 said “200 ms or more”\. r3 and back/, /wait for r3/],
  ["six-seconds", [18, 13, 4, 2], undefined, /^18 said curve 1\. Each second/, /keep r3 cut off/],
])("refutes in %s the most hands of %j, or of the second vote %j", async (name, first, second, refutation, trial) => {
  const state = await answered(name, first, second);
  expect(lectureOf(state)).toMatchObject({
    refutation: expect.stringMatching(refutation),
    trial: expect.stringMatching(trial),
  });
  expect(effectOfPress(state, "try")).toBe("tryMistake");
});

it("refutes nothing if nobody was wrong, and nothing before the answer or its picture", async () => {
  const none = { refutation: "", trial: "" };
  expect(lectureOf(await answered("one-write", [0, 70, 0]))).toMatchObject(none);
  const state = await answered("one-write", [5, 13, 55]);
  const asking = { ...state, course: { ...state.course, step: "asking" as const } };
  expect(lectureOf(asking)).toMatchObject(none);
  expect(effectOfPress(asking, "try")).toBe("wait");
  expect(lectureOf({ ...state, awaitsPicture: true })).toMatchObject({ ...none, more: "Watch." });
});

it("tells only the lecturer what speaks against the tempting answer, if no hands were counted", async () => {
  expect(lectureOf(await answered("one-write", []))).toMatchObject({
    refutation: "",
    trial: expect.stringMatching(/kill r3/),
    notes: expect.stringContaining("Against “three”: The shop heard"),
  });
});
