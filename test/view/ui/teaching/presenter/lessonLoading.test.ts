// While a lesson loads, presenter input must not advance the previous run or show its text.
import { expect, it } from "vitest";
import { playLesson } from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { isLectureId } from "../../../../../src/view/store/lessons/lectureState.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { buildLectureView } from "../../../../../src/view/ui/teaching/presenter/lectureView.ts";
import { handlePresenterInput } from "../../../../../src/view/ui/teaching/presenter/presenterActions.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

it("names the lesson that is loading until it is ready", async () => {
  const page = await createHeadlessPage();
  const scenario = loadBuiltInLesson("one-write");
  const lecture = "lecture-1";
  if ("problem" in scenario || !isLectureId(lecture)) throw new Error("The chapter or the id is none.");
  const { store } = page;
  store.patchState({
    lecture: { id: lecture, isBlack: false, beganAt: 0, timedLesson: undefined, timetableStart: undefined, votes: {} },
  });
  const titles = new Set([buildLectureView(store.getState())?.title]);
  const [before] = titles;
  const opening = playLesson(page, scenario);
  const stop = store.subscribe((state) => titles.add(buildLectureView(state)?.title));
  expect(buildLectureView(store.getState())).toMatchObject({ title: `Opening “${scenario.title}”…`, next: "" });
  handlePresenterInput(page, "next");
  handlePresenterInput(page, "back");
  await opening;
  stop();
  expect([...titles]).toEqual([before, `Opening “${scenario.title}”…`, scenario.lesson.metadata.question]);
  expect(store.getState().loadingScenario).toBeUndefined();
});
