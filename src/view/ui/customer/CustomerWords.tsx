import { useMemo } from "react";
import { isSame } from "../../../base/equality.ts";
import { comparingAnswers } from "../../words/steps.ts";
import { actionById } from "../actions.ts";
import { useServices } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { StageCounters } from "../notices/Counters.tsx";
import { performAction } from "../performAction.ts";
import { Steps, StorySteps } from "../steps/Steps.tsx";
import { useCustomer } from "./useCustomer.ts";
import { useCustomerStory } from "./useCustomerStory.ts";

function AllServers() {
  const services = useServices();
  return (
    <p className="steps-note">
      or <LinkButton onPress={() => performAction(actionById("answers"), services)}>see all servers</LinkButton>
    </p>
  );
}

/** The story about the answer in the window of a shop, in place of the story of the run. */
export function CustomerWords() {
  const story = useCustomerStory();
  const below = useMemo(() => <AllServers />, []);
  if (story === undefined) return <Steps />;
  // The link to all answers is left out if the button of the story opens them too.
  return <StorySteps story={story} below={isSame(story.step, comparingAnswers()) ? null : below} />;
}

/** The counters of the run. The first one also says when the customer sees a wrong answer. */
export function CustomerCounters() {
  return <StageCounters isWrong={useCustomer()?.answer?.isWrong === true} />;
}
