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
    const lesson = loadBuiltInLesson(name);
    if ("problem" in lesson) throw new Error(lesson.problem);
    // While a lesson loads, its panel is already mounted but no lesson is active.
    await act(async () => store.setState({ lesson: undefined, course: undefined, opensLesson: lesson }));
    await act(async () =>
      store.setState({ lesson, course: createLessonProgress(lesson.chapter, []), opensLesson: undefined }),
    );
  };
  await open("what-is-an-embedding");
  expect(store.getState().picture).toBe("map");
  await open("just-saved");
  expect(store.getState().picture).toBe("stage");
});

it("follows only the product of a scene on the stage, whatever the user followed before", async () => {
  const { store } = await renderPart(<LessonPlayer />);
  const lesson = loadBuiltInLesson("new-then-old");
  if ("problem" in lesson) throw new Error(lesson.problem);
  const before = { ...store.getState(), chosenItem: "p-001", isFollowing: true };
  const progress = createLessonProgress(lesson.chapter, []);
  // The first scene names no product, and the third shows a history.
  const followed = [0, 1, 2].map((at) => selectFollowedId({ ...before, lesson, course: { ...progress, at } }));
  expect(followed).toEqual([undefined, "p-082", undefined]);
  const sandbox = { ...lesson, chapter: undefined, within: { lesson, left: { ...progress, at: 1 } } };
  expect(selectFollowedId({ ...before, lesson: sandbox })).toBe("p-001");
  expect(selectFollowedId({ ...before, lesson: sandbox, isFollowing: false })).toBe("p-082");
});
