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
  const scenario = lessonNamed("one-shoe-twice");
  const begun = await initialLessonProgress(scenario);
  expect(findStepSearch({ scenario }, { ...begun, sceneIndex: 1, step: "answered" })).toMatchObject({
    clientId: clientId(1),
    sought: { id: "shoe-1", payload: { name: "Winter shoe" }, note: "now “Summer shoe”" },
  });
  expect(findStepSearch({ scenario }, { ...begun, sceneIndex: 2, step: "said" })).toMatchObject({
    clientId: clientId(3),
    query: { text: "light sandal for the beach" },
  });
});

it("shows the question's search, none while the client waits, and then its next search", () => {
  const scenario = loadBuiltInLesson("just-saved");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const { lesson, inputs } = scenario;
  const plan = planScenes(inputs, datasetByName("products"), lesson.scenes, lesson.until);
  const begun = createLessonProgress(lesson, plan);
  const asked = lesson.scenes.findIndex(({ ask }) => ask !== undefined);
  const shownAt = (at: number, step: "asking" | "answered" | "said") =>
    findStepSearch({ scenario }, { ...begun, sceneIndex: at, step });
  expect(shownAt(asked, "asking")).toBeUndefined();
  const first = shownAt(asked, "answered");
  expect(first).toMatchObject({ clientId: clientId(3), query: { text: "red shoe for trail running" } });
  expect(shownAt(asked + 1, "said")).toBeUndefined();
  expect(shownAt(asked + 2, "said")?.clientId).toBe(first?.clientId);
});

it("does not answer a question about a price with the same client's search", async () => {
  const scenario = lessonNamed("one-shoe-twice");
  const begun = await initialLessonProgress(scenario);
  const measure = { of: "price", client: clientId(1), id: "shoe-1" } as const;
  const scenes = begun.lesson.scenes.map((scene) => (scene.ask ? { ...scene, ask: { ...scene.ask, measure } } : scene));
  const lesson = { ...begun.lesson, scenes };
  expect(findStepSearch({ scenario }, { ...begun, lesson, sceneIndex: 1, step: "answered" })).toBeUndefined();
});
