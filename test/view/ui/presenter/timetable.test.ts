// Tests the order of a lecture's lessons and the planned time of each scene.
import { expect, it } from "vitest";
import { isLectureId, type Lecture } from "../../../../src/view/store/lectureState.ts";
import { createLessonProgress } from "../../../../src/view/store/lessonProgress.ts";
import { type LoadedLesson, loadBuiltInLessons } from "../../../../src/view/ui/lessons/builtInLessons.ts";
import { getLectureTiming, getNextLectureLesson } from "../../../../src/view/ui/presenter/timetable.ts";

const lessons = loadBuiltInLessons();
const numberOf = (lesson: LoadedLesson | undefined) => lesson?.chapter.facts.chapter;

function rowFrom(number: number): readonly (number | undefined)[] {
  const row: (number | undefined)[] = [];
  let lesson = lessons.find((one) => numberOf(one) === number);
  while (lesson !== undefined) {
    row.push(numberOf(lesson));
    lesson = getNextLectureLesson(lesson.name);
  }
  return row;
}

it("orders the timed lessons and the remaining lessons separately", () => {
  expect(rowFrom(1)).toEqual([1, 3, 5, 7, 8, 9]);
  // The lesson on embeddings has no number. It comes before the first lesson that searches.
  const later = Array.from({ length: 22 }, (_, at) => 10 + at);
  expect(rowFrom(2)).toEqual([2, undefined, 4, 6, ...later, 36, 37, 39, 40, 41, 42, 43, 44, 45]);
});

it("leads through the lecture on consistency in 45 minutes", () => {
  const numbers = rowFrom(32);
  expect(numbers).toEqual([32, 33, 34, 35, 38]);
  const members = lessons.filter((lesson) => numbers.includes(numberOf(lesson)));
  expect(members.reduce((sum, { chapter }) => sum + chapter.facts.minutes, 0)).toBe(45);
});

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");

it.each([1, 5])("schedules every scene through to the end, starting from lesson %i", (first) => {
  const row = rowFrom(first).flatMap((number) => lessons.filter((one) => numberOf(one) === number));
  const joined = row[0]?.chapter.facts.lecture?.low ?? Number.NaN;
  let before = 0;
  for (const { chapter } of row) {
    const presenting: Lecture = {
      ...{ lecture: id, isBlack: false, began: 0, votes: {} },
      chapter: { chapter, began: 1_000 },
      course: { began: 500, minute: joined },
    };
    for (const at of chapter.scenes.keys()) {
      const { began, plan } = getLectureTiming(presenting, { ...createLessonProgress(chapter, []), at });
      expect(began).toBe(500);
      expect(plan?.whole).toBe(45 - joined);
      expect(plan?.scene).toBeGreaterThan(before);
      before = plan?.scene ?? before;
    }
    expect(before).toBeCloseTo((chapter.facts.lecture?.high ?? 0) - joined, 6);
  }
  expect(before).toBeCloseTo(45 - joined, 6);
});

it("gives a lesson outside the timetable its own clock", () => {
  const chapter = lessons.find((one) => numberOf(one) === 2)?.chapter;
  if (chapter === undefined) throw new Error("There should be a second chapter.");
  const presenting: Lecture = {
    ...{ lecture: id, isBlack: false, began: 0, votes: {} },
    chapter: { chapter, began: 1_000 },
    course: { began: 500, minute: 0 },
  };
  const { began, plan } = getLectureTiming(presenting, createLessonProgress(chapter, []));
  expect(began).toBe(1_000);
  expect(plan).toMatchObject({ whole: chapter.facts.minutes, chapters: [] });
});
