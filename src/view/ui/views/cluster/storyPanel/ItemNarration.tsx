/** The headline while an item is followed. */
import type { ReactNode } from "react";
import { selectItemStory } from "../../../../narration/following/itemStory.ts";
import { useEqualView } from "../../../shared/hooks/appContext.ts";
import { StoryLayout } from "./StoryPanel.tsx";

/** `children` is the cluster's own narration, for when there is nothing to say about the item. */
export default function ItemNarration({ children }: { readonly children: ReactNode }): ReactNode {
  const story = useEqualView(selectItemStory);
  return story === undefined ? children : <StoryLayout story={story} below={null} />;
}
