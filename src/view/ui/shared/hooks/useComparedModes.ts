import type { ModeResult } from "../../../../model/protocol/writes/modeCounts.ts";
import { hasOpenQuestion } from "../../../store/lessons/lessonProgress.ts";
import { selectComparedModes } from "../../../store/writes/modeResults.ts";
import { useEqualViewState } from "./appContext.ts";

/** The modes to show side by side. Empty while a lesson asks a question, whose answer they could give away. */
export function useComparedModes(): readonly ModeResult[] {
  return useEqualViewState((state) => (hasOpenQuestion(state) ? [] : selectComparedModes(state)));
}
