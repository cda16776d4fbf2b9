import type { ModeResult } from "../../../../model/protocol/writes/modeCounts.ts";
import { hasOpenQuestion } from "../../../store/lessons/lessonProgress.ts";
import type { ModeFacts } from "../../../store/writes/modeResults.ts";
import { useEqualViewState } from "./appContext.ts";

/** The results that `select` chooses. Empty while a lesson asks a question, whose answer they could give away. */
export function useComparedModes(select: (facts: ModeFacts) => readonly ModeResult[]): readonly ModeResult[] {
  return useEqualViewState((state) => (hasOpenQuestion(state) ? [] : select(state)));
}
