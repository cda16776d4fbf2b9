// Checks which search each lesson step shows.
import { expect, it } from "vitest";
import { clientId } from "../../../../../src/base/ids.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { planScenes } from "../../../../../src/model/history/scenePlan.ts";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { findStepSearch } from "../../../../../src/view/ui/teaching/lessons/searchReveal.ts";
import { initialLessonProgress, lessonNamed } from "../../../../support/lessonStops.ts";

it("names the product that a client wrote but cannot find, then shows the other client's search", async () => {
  const lesson = lessonNamed("one-shoe-twice");
  const begun = await initialLessonProgress(lesson);
  expect(findStepSearch({ lesson }, { ...begun, at: 1, step: "answered" })).toMatchObject({
    clientId: clientId(1),
    sought: { id: "shoe-1", payload: { name: "Winter shoe" }, note: "now “Summer shoe”" },
  });
  expect(findStepSearch({ lesson }, { ...begun, at: 2, step: "said" })).toMatchObject({
    clientId: clientId(3),
    query: { text: "light sandal for the beach" },
  });
});

it("shows the question's search, none while the client waits, and then its next search", () => {
  const lesson = loadBuiltInLesson("just-saved");
  if ("problem" in lesson) throw new Error(lesson.problem);
  const { chapter, inputs } = lesson;
  const plan = planScenes(inputs, datasetByName("products"), chapter.scenes, chapter.until);
  const begun = createLessonProgress(chapter, plan);
  const asked = chapter.scenes.findIndex(({ ask }) => ask !== undefined);
  const shownAt = (at: number, step: "asking" | "answered" | "said") =>
    findStepSearch({ lesson }, { ...begun, at, step });
  expect(shownAt(asked, "asking")).toBeUndefined();
  const first = shownAt(asked, "answered");
  expect(first).toMatchObject({ clientId: clientId(3), query: { text: "red shoe for trail running" } });
  expect(shownAt(asked + 1, "said")).toBeUndefined();
  expect(shownAt(asked + 2, "said")?.clientId).toBe(first?.clientId);
});

it("does not answer a question about a price with the same client's search", async () => {
  const lesson = lessonNamed("one-shoe-twice");
  const begun = await initialLessonProgress(lesson);
  const measure = { of: "price", client: clientId(1), id: "shoe-1" } as const;
  const scenes = begun.chapter.scenes.map((scene) =>
    scene.ask ? { ...scene, ask: { ...scene.ask, measure } } : scene,
  );
  const chapter = { ...begun.chapter, scenes };
  expect(findStepSearch({ lesson }, { ...begun, chapter, at: 1, step: "answered" })).toBeUndefined();
});
