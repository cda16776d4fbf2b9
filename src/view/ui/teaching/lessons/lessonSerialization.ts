/** Converts a lesson to and from the format used by share links and saved lectures. */

import { createPausedRunContent, type RunContent } from "../../../../data/link/runContent.ts";
import { clearScriptMarks, markAllScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import type { GuidedLesson } from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";

/** The run of a lesson or puzzle at its beginning, as the content of a link. */
export function toInitialRunContent({ inputs, at, speed }: LoadedScenario): RunContent {
  return createPausedRunContent(clearScriptMarks(inputs), at, speed);
}

export function serializeLesson(scenario: LoadedScenario, lesson: GuidedLesson): RunContent {
  return { ...toInitialRunContent(scenario), lessonDefinition: { ...lesson, title: scenario.title } };
}

/** Returns undefined if the content is a plain run without questions. */
export function deserializeLesson(
  { inputs, moment, speed, lessonDefinition: lesson }: RunContent,
  name: string,
): LoadedScenario | undefined {
  if (lesson === undefined) return undefined;
  const { title, metadata } = lesson;
  return { name, title, about: metadata.question, inputs: markAllScripted(inputs), at: moment.at, speed, lesson };
}
