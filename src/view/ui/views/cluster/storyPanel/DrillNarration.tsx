/** The story beside an unchanged run from the drill's table. */
import type { ReactNode } from "react";
import { withDrillResult } from "../../../../narration/drillStory.ts";
import { selectStory } from "../../../../narration/selectStory.ts";
import { selectShardedStory } from "../../../../narration/shards/shardedStories.ts";
import { isPreviewShown } from "../../../../store/search/searchPanel.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { useSearchStory } from "../../../shared/hooks/useSearchStory.ts";
import { useRealRunView } from "../../../teaching/whatIf/useRealRunView.ts";
import { StoryLayout } from "./StoryPanel.tsx";

export default function DrillNarration(): ReactNode {
  const isAboutSearch = useViewState((state) => isPreviewShown(state) && state.view === "stage");
  const searchStory = useSearchStory();
  const story = useRealRunView((state) =>
    withDrillResult(searchStory ?? selectShardedStory(state) ?? selectStory(state), state),
  );
  return <StoryLayout story={story} footer={null} isOfSearch={isAboutSearch} />;
}
