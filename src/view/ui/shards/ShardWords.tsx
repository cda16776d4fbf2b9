/** The story beside the picture of all shards, or beside a single shard on the stage. */
import { showShard } from "../../page/shards.ts";
import { showsShards } from "../../store/shownShard.ts";
import { storyInStore } from "../../words/storeStory.ts";
import { useEqualView, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { StoryHeadline } from "../notices/Headline.tsx";
import { StorySteps, WhatNext } from "../steps/Steps.tsx";

/** The story of the store, with the buttons for the next steps. */
export function ShardWords() {
  const story = useEqualView(storyInStore);
  const endsSteps = useView((state) => state.endsSteps && showsShards(state));
  if (story === undefined) return null;
  return <StorySteps story={story} below={null} instead={endsSteps ? <WhatNext /> : undefined} />;
}

/** The button that returns from a single shard to the picture of all shards. */
export function BackToShards() {
  const services = useServices();
  return <Button onClick={() => void showShard(services, undefined)}>Back to all shards</Button>;
}

/** The story of the store for a page that another site embeds. */
export function ShardHeadline() {
  const story = useEqualView(storyInStore);
  if (story === undefined) return null;
  return <StoryHeadline story={story} />;
}
