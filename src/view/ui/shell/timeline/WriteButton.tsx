import type { ReactNode } from "react";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

/** Toggles the Write panel. It is disabled while a lesson follows its script. */
export function WriteButton(): ReactNode {
  const { isAllowed, perform } = useAction("write");
  const isOpen = useViewState(({ layout }) => layout.sidePanel === "write");
  const isInLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  const close = useViewState((state) => state.closePanel);
  return (
    <Button
      aria-expanded={isOpen}
      aria-controls="side"
      {...ariaButtonProps(isAllowed && !isInLesson, isOpen ? close : perform)}
    >
      Write
    </Button>
  );
}
