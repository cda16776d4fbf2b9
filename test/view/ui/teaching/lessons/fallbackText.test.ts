// An unfinished lesson must be playable without showing the author's to-do notes.
import { expect, it } from "vitest";
import { createLessonProgress, LESSON_PHASES } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { describeLessonStep } from "../../../../../src/view/ui/teaching/lessons/LessonNarration.tsx";

it("shows fallback text at every step of a lesson that has no text", () => {
  const scenario = loadBuiltInLesson("who-leads");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const { metadata, scenes, until } = scenario.lesson;
  const bare = scenes.map((scene) => ({ ...scene, say: "", ask: undefined }));
  const lesson = { metadata: { ...metadata, question: "", takeHome: "", tryThis: "" }, scenes: bare, until };
  const plan = scenes.map(() => ({ at: until, answer: undefined }));
  for (const step of LESSON_PHASES) {
    const { title, detail } = describeLessonStep({ ...createLessonProgress(lesson, plan), step });
    expect(title, step).not.toBe("");
    expect(`${title} ${detail}`, step).not.toMatch(/written|Try this/);
  }
});
