/** Hands a diagram's story to the panel of a lesson's sandbox, which shows it in place of the cluster's story. */
import type { ShownStory } from "../../../../store/notices/noticeState.ts";
import { useCurrentStory } from "../../../shared/hooks/diagramLag.ts";
import { usePublishStory } from "../../../shared/hooks/shownStory.ts";

export function SandboxStory({ story: { headline, reason } }: { readonly story: ShownStory }): null {
  usePublishStory(useCurrentStory({ headline, reason }));
  return null;
}
