/** The headline after a step, and while an item is followed. */
import type { ReactNode } from "react";
import { selectItemStory } from "../../../../narration/following/itemStory.ts";
import { selectStepStory } from "../../../../narration/steps/stepStory.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { useEqualViewState, useViewState } from "../../../shared/hooks/appContext.ts";
import { StoryLayout } from "./StoryPanel.tsx";

/** `children` is the cluster's own narration, for when there is nothing to say. */
export default function StepNarration({ children }: { readonly children: ReactNode }): ReactNode {
  const story = useEqualViewState((state) => selectStepStory(state) ?? selectItemStory(state));
  const hasHint = useViewState(
    (state) =>
      state.stepOutcome !== undefined &&
      state.layout.sidePanel === undefined &&
      state.view === "stage" &&
      !isShardOverview(state),
  );
  if (story === undefined) return children;
  const note = hasHint ? { note: "Select a message or a replica to inspect it." } : {};
  return <StoryLayout story={{ ...story, ...note }} footer={null} />;
}
