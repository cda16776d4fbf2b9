/** The narration that replaces the run's own while the search panel shows a preview. */
import type { ReactNode } from "react";
import { useCustomerStory } from "../../../shared/hooks/useCustomerStory.ts";
import { StoryLayout, StoryPanel } from "./StoryPanel.tsx";

export default function CustomerNarration(): ReactNode {
  const story = useCustomerStory();
  return story === undefined ? <StoryPanel /> : <StoryLayout story={story} below={null} isOfSearch />;
}
