/** Narrates the search panel's preview, or a result's page. */
import { narrateResult, narrateSearch } from "../../../narration/search/searchHeadline.ts";
import { createStoryContext } from "../../../narration/storyContext.ts";
import type { Story } from "../../../narration/storyTypes.ts";
import { useEqualViewState } from "./appContext.ts";
import { useSearchPreview } from "./useSearchPreview.ts";

/** Returns undefined without either, and inside a shard. The object is stable until its text changes. */
export function useSearchStory(): Story | undefined {
  const preview = useSearchPreview();
  return useEqualViewState((state) => {
    const { config, resultStory } = state;
    if (config === undefined || state.sharded !== undefined) return undefined;
    if (resultStory !== undefined) return narrateResult(createStoryContext(state, config), resultStory);
    return preview && narrateSearch(createStoryContext(state, config), preview);
  });
}
