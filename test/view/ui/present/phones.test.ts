// The texts of a lecture with phones: those that the phones get, and those of both windows.
import { expect, it } from "vitest";
import { ZERO } from "../../../../src/base/units.ts";
import { leadOrderSchema } from "../../../../src/data/class/classMessages.ts";
import { beginCourse, type CourseStep } from "../../../../src/view/store/course.ts";
import type { Lesson } from "../../../../src/view/store/interfaceState.ts";
import { effectOfPress, isLectureId, type Presenting, type Votes } from "../../../../src/view/store/presenting.ts";
import { createViewStore, type ViewState } from "../../../../src/view/store/viewStore.ts";
import { allChapters } from "../../../../src/view/ui/course/chapters.ts";
import { lectureOf } from "../../../../src/view/ui/present/lecture.ts";
import { phoneQuestionOf } from "../../../../src/view/ui/present/phoneQuestion.ts";

const lecture = "lecture-1";
if (!isLectureId(lecture)) throw new Error("That should be an id.");
const room = { line: "open", addresses: ["http://laptop/v"], here: 8, isDoorOpen: true, showsCode: false } as const;
const presenting: Presenting = {
  lecture,
  isBlack: false,
  began: 0,
  chapter: undefined,
  course: undefined,
  votes: {},
  room,
};
const blank = createViewStore().getState();

/** A lecture at a question whose run answers `value`. */
function lectureAt(
  lesson: Lesson & { readonly chapter: NonNullable<Lesson["chapter"]> },
  at: number,
  step: CourseStep,
  value: number,
  votes?: Votes,
): ViewState {
  const plan = lesson.chapter.scenes.map(({ provided, ask }) => ({
    at: ZERO,
    answer: { reveal: ZERO, value, curve: [value], provided: ask?.provided.map(({ is }) => is.low) ?? [] },
    provided: provided?.map(({ is }) => is.low),
  }));
  const course = { ...beginCourse(lesson.chapter, plan), at, step };
  return {
    ...blank,
    lesson,
    course,
    presenting: { ...presenting, votes: votes ? { [`${lesson.name} ${at}`]: votes } : {} },
  };
}

it.each(allChapters())(
  "$name: the phones get each question, and nothing that depends on its answer before the outcome",
  (lesson) => {
    for (const [at, { ask }] of lesson.chapter.scenes.entries()) {
      const asked = (step: CourseStep, value = 0) => phoneQuestionOf(lectureAt(lesson, at, step, value));
      expect(asked("coming")).toBeNull();
      if (ask === undefined) continue;
      expect(asked("asking")).toMatchObject({ words: ask.words, isOpen: true, outcome: null });
      expect(asked("watching")).toEqual({ ...asked("asking"), isOpen: false });
      expect(asked("watching", 3)).toEqual(asked("watching"));
      const question = asked("answered");
      expect(question?.outcome?.verdicts).toHaveLength(question?.answers.length ?? -1);
      expect(leadOrderSchema.safeParse({ kind: "asks", question }).success).toBe(true);
    }
  },
);

const shop = allChapters().find(({ name }) => name === "cut-off-shop");
if (shop === undefined) throw new Error("Chapter 5 is missing.");
const inShop = (step: CourseStep, votes: Votes) =>
  lectureAt(
    shop,
    shop.chapter.scenes.findLastIndex(({ ask }) => ask !== undefined),
    step,
    5,
    votes,
  );
const phones = { a: [0, 2], b: [0, 2], c: [1, 1], d: [2, 0], e: [2, 2], f: [0, null], g: [null, 2] } as const;

it("adds hands to phones, and advises the lecturer by the share of right answers", () => {
  const advised = (first: Votes["first"]) =>
    lectureOf(inShop("asking", { first, second: undefined, talkingSince: undefined, phones }));
  expect(advised([])).toMatchObject({ room: { answered: 6, here: 8, moves: [] }, otherVote: "Vote again" });
  expect(advised([1])?.options).toMatchObject([{ first: 4, typed: 1 }, { first: 1, typed: null }, { first: 2 }]);
  expect([[1], [0, 0, 2], [0, 0, 7]].map((hands) => advised(hands)?.advice)).toEqual([
    "2 of 7 are right. Explain once more, then vote again (V).",
    "4 of 8 are right. Let them talk, then vote again (V).",
    "9 of 13 are right. Reveal.",
  ]);
});

it("says who changed to what, only after the reveal", () => {
  const votes = { first: [], second: [], talkingSince: 0, phones };
  expect(lectureOf(inShop("watching", votes))?.room?.moves).toEqual([]);
  expect(lectureOf(inShop("answered", votes))).toMatchObject({
    more: "2 of 6 saw it coming, and 4 of 6 after talking. Talking won 2, and lost 1.",
    room: {
      moves: [
        [0, 0, 2],
        [0, 1, 0],
        [1, 0, 1],
      ],
    },
  });
});

it("reveals nothing behind the code of the room", () => {
  const asking = inShop("asking", { first: [], second: undefined, talkingSince: undefined });
  const covered = { ...asking, presenting: { ...presenting, room: { ...room, showsCode: true } } };
  expect([effectOfPress(asking, "next"), effectOfPress(covered, "next")]).toEqual(["reveal", "code"]);
});
