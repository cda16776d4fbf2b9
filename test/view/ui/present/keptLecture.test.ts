// A lecture that was left goes on: what is kept of it says the same when it is read again, and nothing else is taken for one.
import fc from "fast-check";
import { expect, it } from "vitest";
import { ZERO } from "../../../../src/base/units.ts";
import {
  beginCourse,
  type CoursePlay,
  type CourseStep,
  resumedPlay,
  sceneQuestion,
} from "../../../../src/view/store/course.ts";
import { isLectureId, type Presenting } from "../../../../src/view/store/presenting.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { allChapters, type ChapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { lectureIn, lessonOfLecture, textOfLecture, votesIn } from "../../../../src/view/ui/present/keptLecture.ts";
import { cases } from "../../../support/cases.ts";

const chapters = allChapters();
const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");

const hands = fc.option(fc.nat(200), { nil: undefined });
const count = fc.array(hands, { maxLength: 6 });
const votes = fc.record({
  first: count,
  second: fc.option(count, { nil: undefined }),
  talkingSince: fc.option(fc.nat(), { nil: undefined }),
});

/** The key of a question: a lesson's name and the number of a scene. */
const question = fc.tuple(fc.string(), fc.nat(9)).map(([name, scene]) => `${name} ${scene}`);

/** A plan in which every question has its answer. */
function begunOf({ chapter }: ChapterLesson): CoursePlay {
  const answer = { reveal: ZERO, value: 0, curve: [], provided: [] };
  return beginCourse(
    chapter,
    chapter.scenes.map(() => ({ at: ZERO, answer })),
  );
}

/** A place at which a chapter can stand. */
const place = fc
  .record({ lesson: fc.constantFrom(...chapters), scene: fc.nat(9), isShown: fc.boolean(), isOwn: fc.boolean() })
  .map(({ lesson, scene, isShown, isOwn }) => {
    const begun = begunOf(lesson);
    const at = scene % lesson.chapter.scenes.length;
    const asks = sceneQuestion({ ...begun, at }) !== undefined;
    const step: CourseStep = asks ? (isShown ? "answered" : "asking") : "said";
    const course: CoursePlay = { ...begun, at, step };
    return { course, lesson: isOwn ? { ...lesson, name: "my-own" } : lesson };
  });

it("keeps the scene, the clocks and both counts", () => {
  fc.assert(
    fc.property(place, fc.dictionary(question, votes), fc.nat(), ({ course, lesson }, counted, began) => {
      const presenting: Presenting = {
        lecture: id,
        isBlack: false,
        began,
        chapter: { chapter: lesson.chapter, began: began + 1 },
        course: { began, minute: 5 },
        votes: counted,
      };
      const state = { ...createViewStore().getState(), lesson, course, presenting };
      const left = lectureIn(textOfLecture(state, presenting, 1_000), 2_000);
      expect(left).toMatchObject({ began, course: { began, minute: 5 }, place: { began: began + 1 } });
      expect(left && votesIn(left)).toEqual({ ...counted });
      const again = left?.place && lessonOfLecture(left.place);
      if (again == null || "problem" in again || left?.place == null) throw new Error("There should be a lesson.");
      expect(again.inputs).toEqual(lesson.inputs);
      expect(again.chapter?.scenes).toEqual(lesson.chapter.scenes);
      const guesses = left.place.guesses.map((guess) => guess ?? undefined);
      expect(resumedPlay(begunOf(lesson), { ...left.place, guesses })).toEqual(course);
    }),
    { numRuns: cases(12, 4) },
  );
});

it("takes no other text for a lecture, nor one that was left long ago", () => {
  const { getState } = createViewStore();
  const presenting = { lecture: id, isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {} };
  const text = textOfLecture(getState(), presenting, 0);
  expect(lectureIn(text, 60_000)).toBeDefined();
  expect(lectureIn(text, 24 * 3_600_000)).toBeUndefined();
  fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json()), (other) => {
      expect(lectureIn(other, 0)).toBeUndefined();
    }),
    { numRuns: 100 },
  );
});
