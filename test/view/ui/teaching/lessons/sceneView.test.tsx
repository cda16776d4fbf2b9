// A scene decides which view is open, and which product the stage follows.
import { act } from "@testing-library/react";
import { expect, it } from "vitest";
import { selectFollowedId } from "../../../../../src/view/store/following/followedItem.ts";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import LessonPlayer from "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { renderPart } from "../../../../support/renderPart.tsx";

it("shows the stage again when the next lesson needs it", async () => {
  const { store } = await renderPart(<LessonPlayer />);
  const open = async (name: string) => {
    const scenario = loadBuiltInLesson(name);
    if ("problem" in scenario) throw new Error(scenario.problem);
    // While a lesson loads, its panel is already mounted but no lesson is active.
    await act(async () =>
      store.patchState({ scenario: undefined, lessonProgress: undefined, loadingScenario: scenario }),
    );
    await act(async () =>
      store.patchState({
        scenario,
        lessonProgress: createLessonProgress(scenario.lesson, []),
        loadingScenario: undefined,
      }),
    );
  };
  await open("what-is-an-embedding");
  expect(store.getState().view).toBe("map");
  await open("just-saved");
  expect(store.getState().view).toBe("stage");
});

it("follows only the product of a scene on the stage, whatever the user followed before", async () => {
  const { store } = await renderPart(<LessonPlayer />);
  const scenario = loadBuiltInLesson("new-then-old");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const { layout } = store.getState();
  const before = { ...store.getState(), chosenItem: "p-001", layout: { ...layout, isFollowing: true } };
  const progress = createLessonProgress(scenario.lesson, []);
  // The first scene names no product, and the third shows a history.
  const followed = [0, 1, 2].map((at) =>
    selectFollowedId({ ...before, scenario, lessonProgress: { ...progress, sceneIndex: at } }),
  );
  expect(followed).toEqual([undefined, "p-082", undefined]);
  const sandbox = {
    ...scenario,
    lesson: undefined,
    suspendedLesson: { scenario, progress: { ...progress, sceneIndex: 1 } },
  };
  expect(selectFollowedId({ ...before, scenario: sandbox })).toBe("p-001");
  expect(selectFollowedId({ ...before, scenario: sandbox, layout })).toBe("p-082");
});
