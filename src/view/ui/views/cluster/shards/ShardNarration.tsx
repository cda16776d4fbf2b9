/** The narration for a sharded cluster, beside the grid or a single shard. */
import { selectShardedStory } from "../../../../narration/shardedStories.ts";
import { isShardOverview } from "../../../../store/shardSelection.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useEqualView, useServices, useView } from "../../../shared/hooks/appContext.ts";
import { StoryHeadline } from "../storyPanel/Headline.tsx";
import { StoryLayout, WhatNextLink } from "../storyPanel/StoryPanel.tsx";

/** Includes buttons for the suggested next steps. */
export function ShardNarration() {
  const story = useEqualView(selectShardedStory);
  const endsSteps = useView((state) => state.endsSteps && isShardOverview(state));
  if (story === undefined) return null;
  return <StoryLayout story={story} below={null} instead={endsSteps ? <WhatNextLink /> : undefined} />;
}

export function BackToShards() {
  const services = useServices();
  return <Button onClick={() => services.store.getState().showShard(undefined)}>Back to all shards</Button>;
}

/** The short form for embedded pages. */
export function ShardHeadline() {
  const story = useEqualView(selectShardedStory);
  if (story === undefined) return null;
  return <StoryHeadline story={story} />;
}
