// A step that tells of a search shows that search: the one of its question, or a later one of the same shop.
import { expect, it } from "vitest";
import { clientId } from "../../../../src/base/ids.ts";
import { datasetByName } from "../../../../src/data/dataset.ts";
import { planScenes } from "../../../../src/model/history/scenePlan.ts";
import { beginCourse } from "../../../../src/view/store/course.ts";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { searchIn } from "../../../../src/view/ui/course/reveal.ts";
import { begunChapter, lessonNamed } from "../../../support/lessonStops.ts";

it("names the product that a shop saved and does not find, and shows the other shop's search next", async () => {
  const lesson = lessonNamed("one-shoe-twice");
  const begun = await begunChapter(lesson);
  expect(searchIn({ lesson }, { ...begun, at: 1, step: "answered" })).toMatchObject({
    shop: clientId(1),
    sought: { id: "shoe-1", payload: { name: "Winter shoe" }, note: "now “Summer shoe”" },
  });
  expect(searchIn({ lesson }, { ...begun, at: 2, step: "said" })).toMatchObject({
    shop: clientId(3),
    question: { text: "light sandal for the beach" },
  });
});

it("shows the search of the question, none while the shop waits, and its next one", () => {
  const lesson = chapterLesson("just-saved");
  if ("problem" in lesson) throw new Error(lesson.problem);
  const { chapter, inputs } = lesson;
  const plan = planScenes(inputs, datasetByName("products"), chapter.scenes, chapter.until);
  const begun = beginCourse(chapter, plan);
  const asked = chapter.scenes.findIndex(({ ask }) => ask !== undefined);
  const shownAt = (at: number, step: "asking" | "answered" | "said") => searchIn({ lesson }, { ...begun, at, step });
  expect(shownAt(asked, "asking")).toBeUndefined();
  const first = shownAt(asked, "answered");
  expect(first).toMatchObject({ shop: clientId(3), question: { text: "red shoe for trail running" } });
  expect(shownAt(asked + 1, "said")).toBeUndefined();
  expect(shownAt(asked + 2, "said")?.shop).toBe(first?.shop);
});
