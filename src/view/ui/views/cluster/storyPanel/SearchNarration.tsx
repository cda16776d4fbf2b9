/** The narration that replaces the run's own while the search panel shows a preview. */
import type { ReactNode } from "react";
import { useSearchStory } from "../../../shared/hooks/useSearchStory.ts";
import { StoryLayout, StoryPanel } from "./StoryPanel.tsx";

export default function SearchNarration(): ReactNode {
  const story = useSearchStory();
  return story === undefined ? <StoryPanel /> : <StoryLayout story={story} footer={null} isOfSearch />;
}
