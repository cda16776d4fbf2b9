/** The story beside an unchanged run from the drill's table. */
import type { ReactNode } from "react";
import { withDrillResult } from "../../../../narration/drillStory.ts";
import { selectStory } from "../../../../narration/selectStory.ts";
import { selectShardedStory } from "../../../../narration/shardedStories.ts";
import { useRealRunView } from "../../../teaching/whatIf/useRealRunView.ts";
import { StoryLayout } from "./StoryPanel.tsx";

export default function DrillNarration(): ReactNode {
  const story = useRealRunView((state) => withDrillResult(selectShardedStory(state) ?? selectStory(state), state));
  return <StoryLayout story={story} below={null} />;
}
