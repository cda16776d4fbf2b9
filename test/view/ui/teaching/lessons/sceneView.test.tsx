// Checks that a lesson played on the map does not leave the map open for the next lesson.
import { act } from "@testing-library/react";
import { expect, it } from "vitest";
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
