/** The narration and counters that replace the run's own while the customer window is open. */
import { useMemo } from "react";
import { deepEqual } from "../../../../../base/equality.ts";
import { createCompareAnswersButton } from "../../../../narration/storyButtons.ts";
import { actionById } from "../../../shared/actions/actions.ts";
import { performAction } from "../../../shared/actions/performAction.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { useCustomer } from "../../../shared/hooks/useCustomer.ts";
import { useCustomerStory } from "../../../shared/hooks/useCustomerStory.ts";
import { StageCounters } from "../storyPanel/StageCounters.tsx";
import { StoryLayout, StoryPanel } from "../storyPanel/StoryPanel.tsx";

function AllReplicasLink() {
  const services = useServices();
  return (
    <p className="steps-note">
      or{" "}
      <LinkButton onPress={() => performAction(actionById("answers"), services)}>compare replicas’ results</LinkButton>
    </p>
  );
}

export function CustomerNarration() {
  const story = useCustomerStory();
  const below = useMemo(() => <AllReplicasLink />, []);
  if (story === undefined) return <StoryPanel />;
  // The link to all answers is omitted if the button of the story opens them too.
  return <StoryLayout story={story} below={deepEqual(story.step, createCompareAnswersButton()) ? null : below} />;
}

/** The counters of the run. The first one also says when the customer sees a wrong answer. */
export function CustomerCounters() {
  return <StageCounters isWrong={useCustomer()?.answer?.isWrong === true} />;
}
