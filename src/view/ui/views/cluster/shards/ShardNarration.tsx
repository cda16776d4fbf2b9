/** The narration for a sharded cluster, beside the grid or a single shard. */

import { showShard } from "../../../../controllers/viewNavigation.ts";
import { narrateSilentShards } from "../../../../narration/shards/shardedSearchText.ts";
import { selectShardedStory } from "../../../../narration/shards/shardedStories.ts";
import { narrateShardPreview } from "../../../../narration/shards/shardPreviewText.ts";
import { narrateShardResult } from "../../../../narration/shards/shardResultStory.ts";
import type { Story } from "../../../../narration/storyTypes.ts";
import { isSearchOpen } from "../../../../store/search/searchPanel.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { selectSentQuery } from "../../../../store/shards/shownSearch.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useEqualViewState, useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { StoryHeadline } from "../storyPanel/Headline.tsx";
import { StoryLayout, WhatNextLink } from "../storyPanel/StoryPanel.tsx";
import { selectListedPreview } from "./useDisplayedSearch.ts";

/** The story of the user's search, while the search panel shows its answer. */
function selectSearchStory(state: ViewState): Story | undefined {
  if (state.previewedChange !== undefined) return undefined;
  if (state.resultStory !== undefined) return narrateShardResult(state, state.resultStory);
  const preview = selectListedPreview(state);
  const story = preview && narrateShardPreview(preview);
  if (story !== undefined) return { ...selectShardedStory(state), outcome: undefined, ...story };
  const answer = isSearchOpen(state) && isShardOverview(state) ? selectSentQuery(state)?.answer : undefined;
  return answer !== undefined && answer.endedAt <= state.virtualNow ? narrateSilentShards(answer) : undefined;
}

/** Includes buttons for the suggested next steps. */
export function ShardNarration() {
  const story = useEqualViewState((state) => selectSearchStory(state) ?? selectShardedStory(state));
  const areSuggestionsDismissed = useViewState((state) => state.areSuggestionsDismissed && isShardOverview(state));
  const showsResultStory = useViewState((state) => state.resultStory !== undefined);
  if (story === undefined) return null;
  if (showsResultStory) return <StoryLayout story={story} footer={null} isOfSearch />;
  return <StoryLayout story={story} footer={null} fallback={areSuggestionsDismissed ? <WhatNextLink /> : undefined} />;
}

export function BackToShards() {
  const services = useServices();
  return <Button onClick={() => void showShard(services, undefined)}>Back to all shards</Button>;
}

/** The short form for embedded pages. */
export function ShardHeadline() {
  const story = useEqualViewState(selectShardedStory);
  if (story === undefined) return null;
  return <StoryHeadline story={story} />;
}
