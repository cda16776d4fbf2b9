// The plan of a lecture: chapters follow each other, and each scene has its minute.
import { expect, it } from "vitest";
import { beginCourse } from "../../../../src/view/store/course.ts";
import { isLectureId, type Presenting } from "../../../../src/view/store/presenting.ts";
import { allChapters, type ChapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { chapterAfter, timesOf } from "../../../../src/view/ui/present/timetable.ts";

const chapters = allChapters();
const numberOf = (lesson: ChapterLesson | undefined) => lesson?.chapter.facts.chapter;

function rowFrom(number: number): readonly (number | undefined)[] {
  const row: (number | undefined)[] = [];
  let lesson = chapters.find((one) => numberOf(one) === number);
  while (lesson !== undefined) {
    row.push(numberOf(lesson));
    lesson = chapterAfter(lesson.name);
  }
  return row;
}

it("goes through the chapters of the lecture, and through the others", () => {
  expect(rowFrom(1)).toEqual([1, 3, 5, 7, 8, 9]);
  // The lesson on embeddings has no number. It stands before the first that searches.
  const later = Array.from({ length: 22 }, (_, at) => 10 + at);
  expect(rowFrom(2)).toEqual([2, undefined, 4, 6, ...later]);
});

const id = "lecture-1";
if (!isLectureId(id)) throw new Error("That should be an id.");

it.each([1, 5])("plans each scene up to the last minute, from chapter %i on", (first) => {
  const row = rowFrom(first).flatMap((number) => chapters.filter((one) => numberOf(one) === number));
  const joined = row[0]?.chapter.facts.lecture?.low ?? Number.NaN;
  let before = 0;
  for (const { chapter } of row) {
    const presenting: Presenting = {
      ...{ lecture: id, isBlack: false, began: 0, votes: {} },
      chapter: { chapter, began: 1_000 },
      course: { began: 500, minute: joined },
    };
    for (const at of chapter.scenes.keys()) {
      const { began, plan } = timesOf(presenting, { ...beginCourse(chapter, []), at });
      expect(began).toBe(500);
      expect(plan?.whole).toBe(45 - joined);
      expect(plan?.scene).toBeGreaterThan(before);
      before = plan?.scene ?? before;
    }
    expect(before).toBeCloseTo((chapter.facts.lecture?.high ?? 0) - joined, 6);
  }
  expect(before).toBeCloseTo(45 - joined, 6);
});

it("gives a chapter outside the lecture its own clock", () => {
  const chapter = chapters.find((one) => numberOf(one) === 2)?.chapter;
  if (chapter === undefined) throw new Error("There should be a second chapter.");
  const presenting: Presenting = {
    ...{ lecture: id, isBlack: false, began: 0, votes: {} },
    chapter: { chapter, began: 1_000 },
    course: { began: 500, minute: 0 },
  };
  const { began, plan } = timesOf(presenting, beginCourse(chapter, []));
  expect(began).toBe(1_000);
  expect(plan).toMatchObject({ whole: chapter.facts.minutes, chapters: [] });
});
