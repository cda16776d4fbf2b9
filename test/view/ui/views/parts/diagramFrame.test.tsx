// A diagram can mount once more after its scene has ended, and must not take the focus from the lesson then.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { useView } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { DiagramFrame } from "../../../../../src/view/ui/views/parts/diagramFrame/DiagramFrame.tsx";
import { lessonNamed } from "../../../../support/lessonStops.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

function OpenDiagram() {
  const isOpen = useView(({ picture }) => picture === "history");
  return isOpen ? (
    <DiagramFrame name="Diagram" title="Diagram">
      Bars
    </DiagramFrame>
  ) : null;
}

const lesson = lessonNamed("new-then-old");
const onStage = createLessonProgress(lesson.chapter, []);

it.each([
  ["takes the focus in the free run", {}, true],
  ["takes no focus when a lesson leaves it for the stage", { lesson, course: onStage }, false],
  ["takes no focus while a lesson loads", { opensLesson: lesson }, false],
  [
    "takes no focus in the sandbox",
    { lesson: { ...lesson, chapter: undefined, within: { lesson, left: onStage } } },
    false,
  ],
])("a diagram %s", async (_name, state, hasFocus) => {
  const { store } = await renderPart(<OpenDiagram />);
  await act(async () => store.setState({ ...state, picture: "history" }));
  expect(document.activeElement === screen.getByRole("region", { name: "Diagram" })).toBe(hasFocus);
});
