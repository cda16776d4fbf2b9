/** A lesson with questions as the content of links and stored lectures, and back. */
import { plainContent, type RunContent } from "../../../data/link/content.ts";
import { asScript, withoutMarks } from "../../../data/scenarios/script.ts";
import type { Chapter } from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";

/** The run of a lesson or puzzle at its beginning, as the content of a link. */
export function contentAtStart({ inputs, at, speed }: Lesson): RunContent {
  return plainContent(withoutMarks(inputs), at, speed);
}

/** A lesson as the content of a link or of a stored lecture. */
export function contentOfLesson(lesson: Lesson, chapter: Chapter): RunContent {
  return { ...contentAtStart(lesson), chapter: { ...chapter, title: lesson.title } };
}

/** The lesson in the content of a link or of a stored lecture; undefined if that is a run without questions. */
export function lessonInContent({ inputs, place, speed, chapter }: RunContent, name: string): Lesson | undefined {
  if (chapter === undefined) return undefined;
  const { title, facts } = chapter;
  return { name, title, about: facts.question, inputs: asScript(inputs), at: place.at, speed, chapter };
}
