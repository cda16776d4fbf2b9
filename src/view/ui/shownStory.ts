/** The story that a person reads now: that of the run, of a customer, or of a store of shards. */
import { useEffect } from "react";
import { isTaught } from "../store/course.ts";
import type { ShownStory, ViewState } from "../store/viewStore.ts";
import { storyOf } from "../words/story.ts";
import { useServices } from "./appContext.ts";

/** Tells the store that the page shows this story, while the component is there. */
export function useShownStory({ sentence, reason, question }: ShownStory): void {
  const { store } = useServices();
  useEffect(() => {
    store.setState({ shownStory: { sentence, reason, question } });
    return () => store.setState({ shownStory: undefined });
  }, [store, sentence, reason, question]);
}

/** The shown story, or that of a cluster whose picture leaves no room for words. A lesson has words of its own. */
export function storyToTell(state: ViewState): ShownStory | undefined {
  if (state.shownStory !== undefined) return state.shownStory;
  if (isTaught(state) || state.opensLesson !== undefined || state.store !== undefined) return undefined;
  const { sentence, reason } = storyOf(state);
  return { sentence, reason };
}
