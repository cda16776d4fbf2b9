/** Narrates the search panel's preview. */
import { narrateSearch } from "../../../narration/search/searchHeadline.ts";
import { createStoryContext } from "../../../narration/storyContext.ts";
import type { Story } from "../../../narration/storyTypes.ts";
import { useEqualView } from "./appContext.ts";
import { useSearchPreview } from "./useSearchPreview.ts";

/** Returns undefined without a preview, and inside a shard. The object is stable until its text changes. */
export function useSearchStory(): Story | undefined {
  const watching = useSearchPreview();
  return useEqualView((state) => {
    const { config } = state;
    if (watching === undefined || config === undefined || state.sharded !== undefined) return undefined;
    return narrateSearch(createStoryContext(state, config), watching);
  });
}
