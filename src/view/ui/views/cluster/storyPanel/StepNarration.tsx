/** The headline after a step, and while an item is followed. */
import type { ReactNode } from "react";
import { selectItemStory } from "../../../../narration/following/itemStory.ts";
import { selectStepStory } from "../../../../narration/steps/stepStory.ts";
import { useEqualView, useView } from "../../../shared/hooks/appContext.ts";
import { StepControls } from "../../parts/itemSteps/StepControls.tsx";
import { StoryLayout } from "./StoryPanel.tsx";

/** `children` is the cluster's own narration, for when there is nothing to say. */
export default function StepNarration({ children }: { readonly children: ReactNode }): ReactNode {
  const story = useEqualView((state) => selectStepStory(state) ?? selectItemStory(state));
  const hasControls = useView(({ stepped, sheetOpen }) => stepped !== undefined && !sheetOpen);
  return story === undefined ? children : <StoryLayout story={story} below={hasControls ? <StepControls /> : null} />;
}
