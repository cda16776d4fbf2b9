// A diagram can mount once more after its scene has ended, and must not take the focus from the lesson then.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { useViewState } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { DiagramFrame } from "../../../../../src/view/ui/views/parts/diagramFrame/DiagramFrame.tsx";
import { lessonNamed } from "../../../../support/lessonStops.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

function OpenDiagram() {
  const isOpen = useViewState(({ view }) => view === "history");
  return isOpen ? (
    <DiagramFrame name="Diagram" title="Diagram">
      Bars
    </DiagramFrame>
  ) : null;
}

const scenario = lessonNamed("new-then-old");
const onStage = createLessonProgress(scenario.lesson, []);

it.each([
  ["takes the focus in the free run", {}, true],
  ["takes no focus when a lesson leaves it for the stage", { scenario, lessonProgress: onStage }, false],
  ["takes no focus while a lesson loads", { loadingScenario: scenario }, false],
  [
    "takes no focus in the sandbox",
    { scenario: { ...scenario, lesson: undefined, suspendedLesson: { scenario, progress: onStage } } },
    false,
  ],
])("a diagram %s", async (_name, state, hasFocus) => {
  const { store } = await renderPart(<OpenDiagram />);
  await act(async () => store.patchState({ ...state, view: "history" }));
  expect(document.activeElement === screen.getByRole("region", { name: "Diagram" })).toBe(hasFocus);
});
