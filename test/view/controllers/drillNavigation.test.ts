// Returning from a run of the drill to a lesson.
import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { lessonNames } from "../../../src/data/lessons/catalog.ts";
import { showDrill } from "../../../src/view/controllers/drillNavigation.ts";
import { playLesson } from "../../../src/view/controllers/lessons/lessonPlayback.ts";
import { startLesson } from "../../../src/view/controllers/runLifecycle.ts";
import { getStopTime, selectLessonProgress } from "../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { aDrillResult } from "../../support/drillResults.ts";
import { createHeadlessPage } from "../../support/headlessPage.ts";

it("keeps a lesson from running past its next scene", async () => {
  const page = await createHeadlessPage();
  const scenario = loadBuiltInLesson(lessonNames[0] ?? "");
  if ("problem" in scenario) throw new Error(scenario.problem);
  await playLesson(page, scenario);
  const progress = selectLessonProgress(page.store.getState());
  const stop = progress && getStopTime(progress);
  expect(stop).toBeDefined();
  const { inputs } = scenario;
  await startLesson(page, {
    inputs,
    at: seconds(1),
    name: "",
    title: "",
    about: "",
    speed: 1,
    drillResult: aDrillResult,
  });
  await showDrill(page);
  await page.session.seek(seconds(60));
  expect((await page.session.inputs()).at).toBe(stop);
});
